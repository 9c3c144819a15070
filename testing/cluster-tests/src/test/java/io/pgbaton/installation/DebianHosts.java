package io.pgbaton.installation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.fleet.hosts.Network;
import io.pgbaton.fleet.hosts.NetworkHost;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.TestDirectories;
import io.pgbaton.fleet.run.Installation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/// Containers on a private network, each with its own root file system and a booted systemd.
final class DebianHosts implements AutoCloseable {

    static final Path REPOSITORY = Installation.repository();
    private static final String SCRIPT =
            REPOSITORY.resolve("scripts/debian-host").toString();
    private static final Duration TIMEOUT = Duration.ofMinutes(15);

    private final Map<String, String> addresses;
    private final Network network;
    private final Path directory;
    private final Map<String, Process> booted = new HashMap<>();

    /// Each host is known by its name, and by that name in `example.org`.
    DebianHosts(Map<String, String> addresses) {
        ExternalCommand.run(TIMEOUT, List.of(SCRIPT, "prepare"));
        this.addresses = addresses;
        this.network = Network.of(addresses);
        this.directory = network.newDirectory();
    }

    /// Creates and boots a host that has the packages and the tarball in root's home directory.
    void create(String host) throws IOException {
        Path root = Files.createDirectory(directory.resolve(host));
        ExternalCommand.run(
                TIMEOUT,
                List.of(
                        "sh",
                        "-ec",
                        "cd \"$1\"; tar -C \"$2\" --numeric-owner -xf target/debian-root.tar; cp distribution/target/packages/*.deb distribution/target/*.tar.gz \"$2/root\"",
                        "sh",
                        REPOSITORY.toString(),
                        root.toString()));
        Files.writeString(
                root.resolve("etc/hosts"),
                addresses.entrySet().stream()
                        .map(entry -> "%s %s.example.org %2$s%n".formatted(entry.getValue(), entry.getKey()))
                        .collect(Collectors.joining("", "127.0.0.1 localhost\n", "")));
        boot(host);
    }

    /// Replaces a host that is powered off with a new one of the same name.
    void recreate(String host) throws IOException {
        TestDirectories.delete(directory.resolve(host));
        create(host);
    }

    /// Returns root's home directory.
    Path home(String host) {
        return directory.resolve(host).resolve("root");
    }

    /// Runs a script that must fail, and returns its output.
    String fails(String host, String script) {
        ExternalCommand.Result result = attempt(host, script);
        assertThat(result.status())
                .as(() -> host + "$ " + script + "\n" + result.output())
                .isNotZero();
        return result.output();
    }

    /// Runs a script outside the hosts, in the repository.
    static void locally(String script) {
        ExternalCommand.run(TIMEOUT, List.of("bash", "-ec", "cd \"$0\"; " + script, REPOSITORY.toString()));
    }

    void boot(String host) throws IOException {
        network.powerOn(network.host(host));
        booted.put(
                host,
                new ProcessBuilder(
                                SCRIPT,
                                "boot",
                                directory.resolve(host).toString(),
                                host,
                                network.host(host).namespace().file().toString())
                        .redirectErrorStream(true)
                        .redirectOutput(REPOSITORY
                                .resolve("target/console-" + host + ".log")
                                .toFile())
                        .start());
        eventually(host, "systemctl is-active multi-user.target");
    }

    void powerOff(String host) {
        network.powerOff(network.host(host));
        Process container = Objects.requireNonNull(booted.remove(host));
        await().atMost(TIMEOUT).until(() -> !container.isAlive());
    }

    /// Shuts the host down through systemd.
    void shutDown(String host) {
        attempt(host, "systemctl poweroff --no-block");
        Process container = Objects.requireNonNull(booted.get(host));
        await().atMost(TIMEOUT).until(() -> !container.isAlive());
        powerOff(host);
    }

    NetworkHost networkOf(String host) {
        return network.host(host);
    }

    ExternalCommand.Result attempt(String host, String script) {
        long init = Objects.requireNonNull(booted.get(host))
                .children()
                .flatMap(ProcessHandle::children)
                .filter(process -> process.info().command().orElse("").endsWith("/systemd"))
                .findFirst()
                .orElseThrow()
                .pid();
        return ExternalCommand.tryToRun(
                TIMEOUT,
                List.of(
                        "nsenter",
                        "--all",
                        "--target",
                        Long.toString(init),
                        "env",
                        "-i",
                        "HOME=/root",
                        "DEBIAN_FRONTEND=noninteractive",
                        "PATH=/usr/local/bin:/usr/sbin:/usr/bin",
                        "bash",
                        "-ec",
                        "cd; " + script));
    }

    /// Runs a script as root, and returns its output.
    String run(String host, String script) {
        ExternalCommand.Result result = attempt(host, script);
        assertThat(result.status())
                .as(() -> host + "$ " + script + "\n" + result.output()
                        + attempt(host, "journalctl -n 60 -u 'pgbaton*'").output())
                .isZero();
        return result.output().strip();
    }

    void eventually(String host, String script) {
        await().atMost(Duration.ofMinutes(4))
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptions()
                .untilAsserted(() -> run(host, script));
    }

    @Override
    public void close() {
        try (network) {
            List.copyOf(booted.keySet()).forEach(this::powerOff);
        } finally {
            TestDirectories.delete(directory);
        }
    }
}
