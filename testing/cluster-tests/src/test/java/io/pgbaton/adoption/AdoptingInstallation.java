package io.pgbaton.adoption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.process.DaemonCommand;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.ExternalCommand.Result;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.fleet.process.OsUser;
import io.pgbaton.fleet.process.ProcessId;
import io.pgbaton.fleet.run.Installation;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/// An unpacked distribution on the single host of a cluster. It runs two services and one agent per node.
final class AdoptingInstallation implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final Path directory;
    private final IntFunction<Path> sources;
    private final OsUser user = OsUser.forServers();
    private final KafkaBroker broker;
    private final PostgresServer history = PostgresServer.running();
    private final Path home;
    private final int failover = FreePort.next();
    private final int monitor = FreePort.next();
    private final List<Integer> agents =
            Stream.generate(FreePort::nextPair).limit(4).toList();

    AdoptingInstallation(Path directory, IntFunction<Path> sources, KafkaBroker broker) {
        this.directory = directory;
        this.sources = sources;
        this.broker = broker;
        this.home = directory.resolve("pgbaton");
        // the servers' OS user may be unable to read the repository, and the AOT caches need the timestamps
        ExternalCommand.run(
                TIMEOUT,
                List.of(
                        "cp",
                        "-r",
                        "--preserve=timestamps",
                        Installation.find().distribution().toString(),
                        home.toString()));
    }

    void startServices() throws IOException {
        String common =
                "pgbaton.bus=" + broker.bootstrapServers() + "\npgbaton.http.hosts=services\nquarkus.http.port=";
        service("failover", common + failover + "\n");
        service(
                "monitor",
                common + monitor + "\nquarkus.datasource.jdbc.url=" + history.createDatabase("pgbaton") + "\n");
        awaitOk("http://127.0.0.1:" + failover + "/q/health/ready");
        awaitOk("http://127.0.0.1:" + monitor + "/q/health/ready");
    }

    private void service(String name, String properties) throws IOException {
        Path file = directory.resolve(name + ".properties");
        Files.writeString(file, properties);
        run(name, List.of(program("pgbaton-" + name), "-f", file.toString()));
    }

    Path agentConf(int node) {
        return directory.resolve("agent" + node + ".conf");
    }

    Result adopt(int node, String... options) {
        List<String> arguments =
                new ArrayList<>(List.of("adopt", "-f", sources.apply(node).toString()));
        arguments.addAll(List.of("--output", agentConf(node).toString()));
        arguments.addAll(List.of(options));
        return pgbaton(arguments.toArray(String[]::new));
    }

    /// Runs `adopt` as an operator would on the node's host.
    Result prepare(int node, String... options) {
        List<String> arguments = new ArrayList<>(List.of("--cluster", "orders", "--bus", broker.bootstrapServers()));
        arguments.addAll(List.of("--http-listen", "127.0.0.1:" + agents.get(node)));
        arguments.addAll(List.of(options));
        return adopt(node, arguments.toArray(String[]::new));
    }

    Result pgbaton(String... arguments) {
        List<String> command = new ArrayList<>(environment());
        command.addAll(List.of(program("pgbaton")));
        command.addAll(List.of(arguments));
        command.addAll(List.of(
                "--failover-url", "http://127.0.0.1:" + failover, "--monitor-url", "http://127.0.0.1:" + monitor));
        return ExternalCommand.tryToRun(TIMEOUT, user.command(command));
    }

    /// Runs a command whose arguments are separated by spaces, and returns its output.
    String succeeds(String command) {
        Result result = pgbaton(command.split(" ", -1));
        assertThat(result.status()).as(result.output()).isZero();
        return result.output();
    }

    /// Agents that share a host need separate state directories.
    void setStateDirectory(int node) throws IOException {
        Files.writeString(agentConf(node), "state_directory='" + state(node) + "'\n", StandardOpenOption.APPEND);
    }

    String monitorUrl() {
        return "http://127.0.0.1:" + monitor;
    }

    int agentPort(int node) {
        return agents.get(node);
    }

    Path state(int node) {
        return directory.resolve("state" + node);
    }

    Result tryToStartAgent(int node) {
        List<String> command = new ArrayList<>(environment());
        command.addAll(List.of(program("pgbaton-agent"), "-f", agentConf(node).toString()));
        return ExternalCommand.tryToRun(TIMEOUT, user.command(command));
    }

    ProcessId startAgent(int node) {
        ProcessId guard = run(
                "agent" + node,
                List.of(program("pgbaton-agent"), "-f", agentConf(node).toString()));
        awaitOk("http://127.0.0.1:" + agents.get(node) + "/liveness");
        return guard;
    }

    private ProcessId run(String name, List<String> arguments) {
        List<String> command = new ArrayList<>(environment());
        command.addAll(arguments);
        return new DaemonCommand(command, Map.of(), directory.resolve(name + ".log")).start(user);
    }

    private static List<String> environment() {
        return List.of("env", "JAVA_HOME=" + System.getProperty("java.home"));
    }

    private String program(String name) {
        return home.resolve("bin").resolve(name).toString();
    }

    private static void awaitOk(String url) {
        await(url).atMost(TIMEOUT).ignoreExceptions().until(() -> {
            HttpURLConnection http = (HttpURLConnection) URI.create(url).toURL().openConnection();
            http.setConnectTimeout(2_000);
            http.setReadTimeout(2_000);
            return http.getResponseCode() == 200;
        });
    }

    /// The services and agents are killed when the cluster is closed.
    @Override
    public void close() {
        history.close();
    }
}
