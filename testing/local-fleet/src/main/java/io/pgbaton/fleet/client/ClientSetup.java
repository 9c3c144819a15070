package io.pgbaton.fleet.client;

import io.pgbaton.fleet.plan.Secrets;
import io.pgbaton.fleet.process.DaemonCommand;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.ProcessId;
import io.pgbaton.fleet.run.Fleet;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// What an operator sets up for the applications of a secured fleet's first cluster.
public record ClientSetup(Fleet fleet) {

    /// HAProxy's address for the primary, on the client's host.
    public static final String HAPROXY = "host=127.0.0.1 port=5000";

    /// Whether HAProxy and Consul are installed.
    public static boolean hasRouters() {
        return ExternalCommand.tryToRun(
                                Duration.ofMinutes(1),
                                List.of("sh", "-c", "command -v /usr/sbin/haproxy && command -v consul"))
                        .status()
                == 0;
    }

    /// Returns the output of `pgbaton cluster connect-info` in one format.
    public String connectInfo(String format) {
        return ExternalCommand.run(
                        Duration.ofMinutes(1),
                        List.of(
                                fleet.folder().cli().toString(),
                                "cluster",
                                "connect-info",
                                fleet.plan().clusters().getFirst().name(),
                                "--format=" + format,
                                "--database=" + Secrets.APP,
                                "--ca-file=" + authorities()))
                .strip();
    }

    /// Returns the CA certificates, in a file that the servers' OS user can read.
    public Path authorities() {
        return fleet.folder().credentials(fleet.plan().nodes().getFirst()).resolve("fleet.crt");
    }

    /// Adds the application's login to `address`. A proxy's address is not in the servers' certificates.
    public SqlSession libpq(String address) {
        return new LibpqSession(address + " dbname=" + Secrets.APP + " user=" + Secrets.APP + " password="
                + fleet.secrets().app() + " sslmode=verify-ca sslrootcert=" + authorities());
    }

    /// Starts HAProxy on the client's host.
    public ProcessId startHaproxy(String configuration) {
        return start("haproxy", Map.of(), "haproxy.cfg", configuration, "/usr/sbin/haproxy", "-db", "-f");
    }

    /// Starts a Consul server on the client's host, with the given service definitions.
    public ProcessId startConsul(String services) {
        return start(
                "consul",
                Map.of("SSL_CERT_FILE", authorities().toString()),
                "consul.json",
                services,
                "consul",
                "agent",
                "-dev",
                "-log-level=info",
                "-hcl=disable_update_check = true",
                "-config-file");
    }

    /// Runs `command` on the client's host, with the path of a configuration file as its last argument.
    private ProcessId start(
            String name, Map<String, String> environment, String file, String configuration, String... command) {
        Path root = fleet.folder().root();
        try {
            fleet.own(Files.writeString(root.resolve(file), configuration + "\n"));
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot configure " + name, e);
        }
        List<String> arguments = Stream.concat(
                        Stream.of(command), Stream.of(root.resolve(file).toString()))
                .toList();
        return fleet.start(name + " client", new DaemonCommand(arguments, environment, root.resolve(name + ".log")));
    }
}
