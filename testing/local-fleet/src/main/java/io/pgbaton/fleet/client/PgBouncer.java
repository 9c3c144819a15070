package io.pgbaton.fleet.client;

import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.plan.FleetDirectory;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.plan.Secrets;
import io.pgbaton.fleet.process.DaemonCommand;
import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.fleet.process.ProcessId;
import io.pgbaton.fleet.process.Signal;
import io.pgbaton.fleet.run.AgentConfTemplate;
import io.pgbaton.fleet.run.Fleet;
import io.pgbaton.fleet.run.Host;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/// A PgBouncer with a pool size of 10, managed by the agent of one node of a running fleet, as described in
/// docs/installation/load-balancers.md. `close` stops it and restores the agent's configuration.
public final class PgBouncer implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String PROGRAM = "pgbouncer";

    private final Fleet fleet;
    private final NodePlan node;
    private final Path directory;
    private final String originalConf;

    private PgBouncer(Fleet fleet, NodePlan node) {
        this.fleet = fleet;
        this.node = node;
        this.directory = fleet.folder().root().resolve(PROGRAM);
        this.originalConf = read(fleet.folder().agentConf(node));
    }

    /// Returns the path of the PgBouncer executable, if it is installed.
    public static Optional<Path> program() {
        String path = Optional.ofNullable(System.getenv("PATH")).orElse("");
        return Stream.concat(Stream.of(path.split(":")), Stream.of("/usr/sbin", "/usr/local/sbin"))
                .map(directory -> Path.of(directory, PROGRAM))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /// Starts PgBouncer on the host of the standby `node`, and reloads that node's agent to manage it. This causes
    /// no failover. Returns when clients can reach the primary through the pool.
    public static PgBouncer startOn(Fleet fleet, NodePlan node) {
        return startOn(fleet, node, "pool_mode = transaction\nserver_login_retry = 1\n");
    }

    /// Starts PgBouncer with the given lines for `pgbouncer.ini` instead of the recommended pooling settings.
    public static PgBouncer startOn(Fleet fleet, NodePlan node, String settings) {
        Path program = program()
                .orElseThrow(() -> new FleetException(
                        "PgBouncer was not found on the PATH or in /usr/sbin. Install the pgbouncer package."));
        PgBouncer pooler = new PgBouncer(fleet, node);
        try {
            pooler.configure(settings);
            fleet.start(
                    pooler.componentName(),
                    new DaemonCommand(
                            List.of(
                                    program.toString(),
                                    pooler.directory.resolve("pgbouncer.ini").toString()),
                            Map.of(),
                            pooler.directory.resolve("pgbouncer.log")));
            pooler.reloadAgentWith(pooler.originalConf + pooler.agentLines());
            if (!Deadline.in(TIMEOUT).await(pooler::reachesPrimary)) {
                throw new FleetException("Clients cannot reach the primary through PgBouncer. See "
                        + pooler.directory.resolve("pgbouncer.log") + " and "
                        + fleet.folder().agentLog(node));
            }
            return pooler;
        } catch (RuntimeException e) {
            pooler.close();
            throw e;
        }
    }

    /// Connects through the pool as `app`, with timeouts long enough to outlast a pause.
    public Connection connect() throws SQLException {
        Properties properties = fleet.login().postgres(Secrets.APP);
        properties.setProperty("socketTimeout", Long.toString(TIMEOUT.toSeconds()));
        properties.setProperty("loginTimeout", Long.toString(TIMEOUT.toSeconds()));
        // A prepared statement exists only on the server connection that prepared it.
        properties.setProperty("prepareThreshold", "0");
        return DriverManager.getConnection(
                "jdbc:postgresql://" + node.host() + ":" + fleet.plan().poolerPort() + "/" + Secrets.APP, properties);
    }

    /// Kills PgBouncer, which drops its client connections.
    public void kill() {
        send(Signal.KILL);
    }

    /// Freezes PgBouncer. Its connections stay open but get no response.
    public void hang() {
        send(Signal.STOP);
    }

    @Override
    public void close() {
        kill();
        reloadAgentWith(originalConf);
    }

    private void send(Signal signal) {
        fleet.process(componentName()).map(ProcessId::pid).ifPresent(pid -> signal.sendTo(List.of(pid)));
    }

    /// The name includes the node, so that PgBouncer runs on that node's host.
    private String componentName() {
        return PROGRAM + " " + node.label();
    }

    private void configure(String settings) {
        FleetDirectory files = fleet.folder();
        try {
            Files.createDirectories(directory);
            write("databases.ini", "[databases]\n");
            write(
                    "userlist.txt",
                    user(Secrets.APP, scramSecret(Secrets.APP))
                            + user(Secrets.SUPERUSER, fleet.secrets().superuser()));
            Files.setPosixFilePermissions(
                    directory.resolve("userlist.txt"), PosixFilePermissions.fromString("rw-------"));
            write("pgbouncer.ini", """
                    %%include %s
                    [pgbouncer]
                    listen_addr = %s
                    listen_port = %d
                    unix_socket_dir =
                    auth_type = scram-sha-256
                    auth_file = %s
                    admin_users = %s
                    default_pool_size = 10
                    ignore_startup_parameters = extra_float_digits
                    %s""".formatted(
                            databases(),
                            node.host(),
                            fleet.plan().poolerPort(),
                            directory.resolve("userlist.txt"),
                            Secrets.SUPERUSER,
                            settings + tls()));
            fleet.own(directory);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot configure PgBouncer in " + files.root(), e);
        }
    }

    /// Returns TLS settings that use the node's certificate and verify the servers.
    private String tls() {
        CredentialsDirectory files = new CredentialsDirectory(fleet.folder().credentials(node));
        return fleet.plan().secured() ? """
                client_tls_sslmode = require
                client_tls_key_file = %s
                client_tls_cert_file = %s
                client_tls_ca_file = %3$s
                server_tls_sslmode = verify-full
                server_tls_ca_file = %3$s
                """.formatted(files.key(), files.certificate(), files.authorities()) : "";
    }

    private Path databases() {
        return directory.resolve("databases.ini");
    }

    private String agentLines() {
        return """
                pgbouncer = 'host=%s port=%d user=%s dbname=pgbouncer%s'
                pgbouncer_database_file = '%s'
                pgbouncer_databases = '%s'
                """.formatted(
                        node.host(),
                        fleet.plan().poolerPort(),
                        Secrets.SUPERUSER,
                        AgentConfTemplate.tls(fleet.plan(), fleet.folder().credentials(node)),
                        databases(),
                        Secrets.APP);
    }

    /// Writes the configuration and reloads the agent, which keeps its lease if the node has become the primary.
    private void reloadAgentWith(String conf) {
        try {
            Files.writeString(fleet.folder().agentConf(node), conf);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot write the configuration of " + node.label(), e);
        }
        Host host = fleet.host(node);
        if (host.isAgentRunning()) {
            Optional<ProcessId> old = host.agent();
            host.reload();
            if (!Deadline.in(TIMEOUT)
                    .await(() -> host.isAgentRunning() && !host.agent().equals(old))) {
                throw new FleetException("The agent of " + node.label() + " was not reloaded. See "
                        + fleet.folder().agentLog(node));
            }
        }
    }

    private boolean reachesPrimary() {
        try (Connection connection = connect();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT pg_is_in_recovery()")) {
            return row.next() && !row.getBoolean(1);
        } catch (SQLException e) {
            return false;
        }
    }

    /// With a plain password in its user list, PgBouncer derives the SCRAM keys again for every login.
    private String scramSecret(String role) {
        try (Connection connection = fleet.servers().connect(node, Secrets.SUPERUSER, "postgres");
                PreparedStatement query =
                        connection.prepareStatement("SELECT rolpassword FROM pg_authid WHERE rolname = ?")) {
            query.setString(1, role);
            try (ResultSet row = query.executeQuery()) {
                row.next();
                return row.getString(1);
            }
        } catch (SQLException e) {
            throw new FleetException(
                    "Cannot read the password of " + role + " on " + node.label() + ": " + e.getMessage(), e);
        }
    }

    private static String user(String name, String password) {
        return "\"" + name + "\" \"" + password + "\"\n";
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(directory.resolve(name), text);
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + file, e);
        }
    }
}
