package io.pgbaton.installation;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.fleet.hosts.Network;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.TestDirectories;
import io.pgbaton.fleet.run.Installation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Hosts on a private network, each with its own `/etc`, `/var`, `/run` and `/tmp` and the built distribution.
/// Unlike [DebianHosts], they share this machine's programs, and a script takes the place of systemd.
final class NamespaceHosts implements AutoCloseable {
    private static final String SCRIPT = Installation.repository()
            .resolve("testing/cluster-tests/src/test/resources/namespace-host/host")
            .toString();
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final Installation installation = Installation.find();
    private final Network network;
    private final Path directory;

    NamespaceHosts(Map<String, String> addresses) {
        this.network = Network.of(addresses);
        this.directory = network.newDirectory();
    }

    /// Creates the files of a host, which knows every host by its name.
    void create(String host) throws IOException {
        Path root = Files.createDirectory(directory.resolve(host));
        ExternalCommand.run(TIMEOUT, List.of(SCRIPT, "create", root.toString()));
        Files.writeString(
                root.resolve("etc/hosts"),
                network.hosts().stream()
                        .map(each -> each.address() + " " + each.name() + "\n")
                        .collect(Collectors.joining("", "127.0.0.1 localhost\n", "")));
    }

    /// Runs a script as root, and returns its output.
    String run(String host, String script) {
        ExternalCommand.Result result = attempt(host, script);
        assertThat(result.status())
                .as(() -> host + "$ " + script + "\n" + result.output()
                        + attempt(host, "tail -n 20 /var/log/*.log").output())
                .isZero();
        return result.output().strip();
    }

    private ExternalCommand.Result attempt(String host, String script) {
        List<String> command = new ArrayList<>(network.host(host).namespace().commandPrefix());
        command.addAll(List.of(
                "env",
                "JAVA_HOME=" + installation.javaHome(),
                SCRIPT,
                "run",
                directory.resolve(host).toString(),
                installation.distribution().toAbsolutePath().toString(),
                script));
        return ExternalCommand.tryToRun(TIMEOUT, command);
    }

    @Override
    public void close() {
        network.close();
        TestDirectories.delete(directory);
    }
}
