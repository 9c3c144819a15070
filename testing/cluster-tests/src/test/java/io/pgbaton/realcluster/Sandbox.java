package io.pgbaton.realcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.access.FailoverApi;
import io.pgbaton.fleet.access.ServerClient;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.plan.FleetDirectory;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.plan.Secrets;
import io.pgbaton.fleet.postgres.PostgresBinaries;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.fleet.process.TestDirectories;
import io.pgbaton.fleet.run.Fleet;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// A JUnit extension that provides one fleet for a test class. It runs the program behind `./sandbox` with the real
/// distribution, in a dedicated directory and port range.
final class Sandbox implements BeforeAllCallback, AfterAllCallback {

    private static final Path REPOSITORY = Path.of("../..").toAbsolutePath().normalize();
    private static final Duration TIMEOUT = Duration.ofMinutes(8);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final List<String> options;
    private final HttpClient http = HttpClient.newHttpClient();
    private Map<String, String> environment = Map.of();
    private Path directory = Path.of("");
    private int basePort;

    private Sandbox(List<String> options) {
        this.options = options;
    }

    /// The exit status and output of a command.
    record Result(int status, String output, String errors) {

        JsonNode json() throws IOException {
            return JSON.readTree(output);
        }
    }

    /// Takes the options of `./sandbox up`.
    static Sandbox with(String... options) {

        return new Sandbox(List.of(options));
    }

    /// Adds variables to the environment of `./sandbox up`, and so to that of every component.
    Sandbox withEnvironment(Map<String, String> variables) {
        environment = variables;
        return this;
    }

    /// Gives the clusters these major versions in turn. Keeps the default version if `./verify --postgres` selects
    /// one, or if one of the versions is missing.
    Sandbox preferring(List<Integer> majors) {
        if (!System.getenv().getOrDefault("PG_BINDIR", "").isBlank()
                || majors.stream()
                        .anyMatch(major -> PostgresBinaries.ofVersion(major).isEmpty())) {
            return this;
        }
        return new Sandbox(Stream.concat(options.stream(), majors.stream().map(major -> "--postgres=" + major))
                .toList());
    }

    @Override
    public void beforeAll(ExtensionContext context) throws IOException, InterruptedException {
        start();
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException, InterruptedException {
        close();
    }

    void start() throws IOException, InterruptedException {
        // outside the repository, because the servers' unprivileged OS user must be able to read it
        Path parent = Files.createTempDirectory(Path.of("/var/tmp"), "pgbaton-e2e-");
        Files.setPosixFilePermissions(parent, PosixFilePermissions.fromString("rwxr-xr-x"));
        directory = parent.resolve("fleet");
        basePort = FreePort.nextFleetRange();
        Result up = run(
                command(Stream.concat(Stream.of("up", "--base-port=" + basePort), options.stream())
                        .toArray(String[]::new)),
                environment);
        assertThat(up.status())
                .as("./sandbox up: %s%s", up.errors(), up.output())
                .isZero();
    }

    /// Returns the first cluster to the state in which a test starts: every node runs, n1 is the primary, and
    /// automatic failover is armed.
    void restore() throws IOException, InterruptedException {
        Fleet fleet = fleet();
        ClusterPlan orders = fleet.plan().clusters().getFirst();
        orders.nodes().forEach(node -> fleet.host(node).start());
        awaitArmed();
        if (!view().isPrimary(new NodeId(1))) {
            succeeds("standby switchover --cluster orders --to n1");
            awaitArmed();
            eventually(() -> succeeds("cluster show orders"));
        }
    }

    void awaitArmed() {
        Fleet fleet = fleet();
        ClusterPlan cluster = fleet.plan().clusters().getFirst();
        eventually(() -> assertThat(fleet.servers().isFullyStreaming(cluster))
                .as("all standbys stream")
                .isTrue());
        new FailoverApi(fleet.login()).rearm(cluster);
    }

    /// Returns the failover service's view of the cluster `orders`.
    ClusterView view() {
        return new FailoverApi(fleet().login()).view("orders");
    }

    /// Runs a query as the superuser, and returns the first column.
    List<String> query(NodePlan node, String sql) {
        ServerClient servers = new ServerClient(fleet().login(), Duration.ofSeconds(15));
        List<String> values = new ArrayList<>();
        try (Connection connection = servers.connect(node, Secrets.SUPERUSER, "postgres");
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            while (rows.next()) {
                values.add(rows.getString(1));
            }
        } catch (SQLException e) {
            throw new FleetException("Failed to query " + node.label() + ": " + e.getMessage(), e);
        }
        return values;
    }

    /// Moves a node of `orders` to a location, and waits until the failover service knows it.
    void locate(int number, String location) throws IOException {
        Fleet fleet = fleet();
        Files.writeString(agentConf(number), "location = " + location + "\n", StandardOpenOption.APPEND);
        fleet.host(fleet.plan().clusters().getFirst().nodes().get(number - 1)).reload();
        eventually(() -> assertThat(view().member(new NodeId(number))
                        .orElseThrow()
                        .profile()
                        .election()
                        .location())
                .isEqualTo(location));
    }

    /// Runs a CLI command that must succeed, and returns its output. Spaces separate the arguments.
    String succeeds(String command) throws IOException, InterruptedException {
        Result result = pgbaton(command.split(" ", -1));
        assertThat(result.status())
                .as("%s: %s%s", command, result.output(), result.errors())
                .isZero();
        return result.output();
    }

    /// Does not install an exception handler, which concurrent callers would share.
    static void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofMinutes(2))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .dontCatchUncaughtExceptions()
                .ignoreExceptions()
                .untilAsserted(assertion);
    }

    Result run(String... arguments) throws IOException, InterruptedException {
        return run(command(arguments));
    }

    /// Runs the program behind `./bench` against this fleet.
    Result bench(String... arguments) throws IOException, InterruptedException {
        return run(java("io.pgbaton.fleet.bench.Main", arguments));
    }

    /// Opens the running fleet, for direct access to its processes and servers.
    Fleet fleet() {
        return Fleet.open(new FleetDirectory(directory));
    }

    /// Returns a sandbox command line for use in a shell.
    List<String> command(String... arguments) throws IOException {
        return java("io.pgbaton.fleet.sandbox.Main", arguments);
    }

    private List<String> java(String program, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx192m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dpgbaton.cached=cli,agent,failover",
                "-Dpgbaton.repository=" + REPOSITORY,
                "-cp",
                classPath(),
                program));
        command.addAll(List.of(arguments));
        command.addAll(List.of("--dir", directory.toString()));
        return command;
    }

    /// Runs the CLI as an operator of this fleet.
    Result pgbaton(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(
                List.of(directory.resolve("bin").resolve("pgbaton").toString()));
        command.addAll(List.of(arguments));
        return run(command);
    }

    private static Result run(List<String> command) throws IOException, InterruptedException {
        return run(command, Map.of());
    }

    private static Result run(List<String> command, Map<String, String> variables)
            throws IOException, InterruptedException {
        Path output = Files.createTempFile("sandbox", ".out");
        Path errors = Files.createTempFile("sandbox", ".err");
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectOutput(output.toFile()).redirectError(errors.toFile());
        builder.environment().putAll(variables);
        Process process = builder.start();
        if (!process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
            process.destroyForcibly();
            throw new IllegalStateException(String.join(" ", command) + " timed out: " + Files.readString(errors));
        }
        Result result = new Result(process.exitValue(), Files.readString(output), Files.readString(errors));
        Files.delete(output);
        Files.delete(errors);
        return result;
    }

    /// Returns the administrator's token for the services.
    private String token() throws IOException {
        return Files.readString(directory.resolve("security").resolve("admin.token"))
                .strip();
    }

    /// Returns the URL that logs a browser in and redirects it to `path`.
    String loginUrl(String path) throws IOException {
        return monitorUrl("/login?to=" + path + "#token=" + token());
    }

    private HttpRequest.Builder request(String url) throws IOException {
        return HttpRequest.newBuilder(URI.create(url))
                .header("Authorization", "Bearer " + token())
                .timeout(Duration.ofSeconds(10));
    }

    String monitorUrl(String path) {
        return "http://127.0.0.1:" + (basePort + 42) + path;
    }

    /// Fetches `/metrics` from the service at this offset from the base port.
    HttpResponse<String> metrics(int service, String accept) throws IOException, InterruptedException {
        HttpRequest request = request("http://127.0.0.1:" + (basePort + service) + "/metrics")
                .header("Accept", accept)
                .build();
        return http.send(request, HttpResponse.BodyHandlers.ofString());
    }

    /// Sends the request that a browser would send for a page from `origin`, to the service at this port offset.
    HttpResponse<String> post(int service, String path, String origin, String json)
            throws IOException, InterruptedException {
        HttpRequest request = request("http://127.0.0.1:" + (basePort + service) + path)
                .header("Content-Type", "application/json")
                .header("Origin", origin)
                .POST(HttpRequest.BodyPublishers.ofString(json))
                .build();
        return http.send(request, HttpResponse.BodyHandlers.ofString());
    }

    JsonNode get(String url) throws IOException, InterruptedException {
        HttpResponse<String> response = http.send(request(url).build(), HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != 200) {
            throw new IllegalStateException(url + " returned " + response.statusCode() + ": " + response.body());
        }
        return JSON.readTree(response.body());
    }

    /// Returns the JDBC URL of the history database, for its owner.
    String historyUrl() {
        return "jdbc:postgresql://127.0.0.1:" + (basePort + 10) + "/pgbaton?user=pgbaton";
    }

    /// Returns the agent.conf of a node in the cluster `orders`.
    Path agentConf(int node) {
        return directory.resolve("orders").resolve("n" + node).resolve("agent.conf");
    }

    Path dataDirectory(int node) {
        return directory.resolve("orders").resolve("n" + node).resolve("data");
    }

    int serverPort(int node) {
        return basePort + 100 + node;
    }

    /// Returns a JDBC URL without a user name.
    String serverUrl(int node) {
        return "jdbc:postgresql://127.0.0.1:" + serverPort(node) + "/postgres";
    }

    /// Returns the state directory of the node's guard and agent.
    Path agentState(int node) {
        return directory.resolve("orders").resolve("n" + node).resolve("state");
    }

    Path passfile() {
        return directory.resolve("passfile");
    }

    /// Stops all processes and deletes all files.
    void close() throws IOException, InterruptedException {
        Path parent = directory.getParent();
        if (parent != null) {
            TestDirectories.keepLogs(parent);
            run("down", "--purge");
            Files.deleteIfExists(parent);
        }
    }

    private static String classPath() throws IOException {
        Path target = REPOSITORY.resolve("testing/local-fleet").resolve("target");
        try (var jars = Files.newDirectoryStream(target, "local-fleet-*.jar")) {
            return jars.iterator().next() + ":" + target.resolve("lib") + "/*";
        }
    }
}
