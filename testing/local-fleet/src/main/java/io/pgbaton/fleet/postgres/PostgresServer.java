package io.pgbaton.fleet.postgres;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.fleet.process.OsUser;
import io.pgbaton.fleet.process.Signal;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// A real PostgreSQL server for tests, with its data directory and server log in a dedicated directory. It uses
/// `trust` authentication, and the superuser and the database are named `postgres`. It can be replicated, rewound
/// and killed.
public final class PostgresServer implements AutoCloseable {

    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(90);

    /// `fsync` stays on, because tests check what survives a crash.
    private static final String SETTINGS = """
            listen_addresses = '127.0.0.1'
            wal_level = replica
            hot_standby = on
            wal_log_hints = on
            max_wal_senders = 10
            max_replication_slots = 10
            wal_keep_size = '128MB'
            shared_buffers = '16MB'
            wal_receiver_status_interval = '1s'
            wal_retrieve_retry_interval = '200ms'
            restart_after_crash = off
            log_line_prefix = '%m [%p] '
            """;

    private final PostgresBinaries binaries;
    private final OsUser user;
    private final Path directory;
    private final int port;

    private PostgresServer(PostgresBinaries binaries, OsUser user, Path directory, int port) {
        this.binaries = binaries;
        this.user = user;
        this.directory = directory;
        this.port = port;
    }

    /// Returns a server in `directory` on a free port. It is neither initialized nor started.
    public static PostgresServer in(Path directory) {
        return in(directory, FreePort.next());
    }

    public static PostgresServer in(Path directory, int port) {
        return in(directory, port, PostgresBinaries.find());
    }

    public static PostgresServer in(Path directory, int port, PostgresBinaries binaries) {
        OsUser user = OsUser.forServers();
        TestDirectories.create(directory);
        user.own(directory);
        return new PostgresServer(binaries, user, realPathOf(directory), port);
    }

    /// Initializes and starts a server in a temporary directory, which `close` deletes. `settings` are lines for
    /// `postgresql.conf`.
    public static PostgresServer running(String... settings) {
        PostgresServer server = in(TestDirectories.temporary("postgres"));
        try {
            server.initdb(settings);
            server.start();
            return server;
        } catch (RuntimeException e) {
            server.close();
            throw e;
        }
    }

    /// Initializes the data directory without starting the server. `settings` are lines for `postgresql.conf`.
    public void initdb(String... settings) {
        data().run(List.of(
                "initdb",
                "-D",
                dataDirectory().toString(),
                "--no-sync",
                "-A",
                "trust",
                "-U",
                "postgres",
                "-E",
                "UTF8",
                "--locale=C"));
        List<String> lines = new ArrayList<>(SETTINGS.lines().toList());
        lines.addAll(Arrays.asList(settings));
        try {
            Files.write(dataDirectory().resolve("postgresql.conf"), lines, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot configure " + dataDirectory(), e);
        }
    }

    /// Fills the data directory with a base backup of `upstream`, from which it will stream once started.
    public void cloneFrom(PostgresServer upstream) {
        data().run(List.of(
                "pg_basebackup",
                "-D",
                dataDirectory().toString(),
                "-d",
                upstream.conninfo(),
                "-X",
                "stream",
                "-c",
                "fast",
                "-R",
                "--no-sync"));
    }

    /// Starts it and waits until it accepts connections (a standby: until it is consistent).
    public void start() {
        data().start(postgresOptions(), log());
    }

    /// Returns the server's command-line options. The port and the socket directory are not in `postgresql.conf`,
    /// so that a clone can run on the same host as the original.
    public String postgresOptions() {
        return "-p " + port + " -k " + directory;
    }

    public void stop(StopMode mode) {
        data().stop(mode);
    }

    /// Sends SIGKILL to the postmaster only. Its backends detect that and exit.
    public void killPostmaster() {
        processes().postmaster().ifPresent(Signal.KILL::sendTo);
    }

    /// Sends SIGKILL to all processes of the server, and waits until they have exited.
    public void killAll() {
        boolean gone = Deadline.in(KILL_TIMEOUT).await(() -> {
            processes().signalAll(Signal.KILL);
            return processes().all().isEmpty();
        });
        if (!gone) {
            throw new FleetException("The processes of " + dataDirectory() + " did not exit");
        }
    }

    /// Sends SIGSTOP to all processes. Connections stay open but get no response.
    public void pause() {
        processes().signalAll(Signal.STOP);
    }

    public void resume() {
        processes().signalAll(Signal.CONT);
    }

    public boolean isRunning() {
        return processes().postmaster().isPresent();
    }

    public PostgresProcesses processes() {
        return data().processes();
    }

    public PostgresBinaries binaries() {
        return binaries;
    }

    public OsUser user() {
        return user;
    }

    public Path dataDirectory() {
        return directory.resolve("data");
    }

    public Path log() {
        return directory.resolve("postgres.log");
    }

    public int port() {
        return port;
    }

    public String jdbcUrl() {
        return jdbcUrl("postgres");
    }

    public String jdbcUrl(String database) {
        return "jdbc:postgresql://127.0.0.1:" + port + "/" + database + "?user=postgres";
    }

    public String conninfo() {
        return "host=127.0.0.1 port=" + port + " user=postgres dbname=postgres connect_timeout=2";
    }

    /// Creates an empty database and returns its JDBC URL.
    public String createDatabase(String name) {
        execute("CREATE DATABASE " + name);
        return jdbcUrl(name);
    }

    public void execute(String sql) {
        try (Connection connection = DriverManager.getConnection(jdbcUrl());
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        } catch (SQLException e) {
            throw new FleetException("\"" + sql + "\" failed: " + e.getMessage(), e);
        }
    }

    /// Returns the first column of the first row as text, or an empty string for no row or NULL.
    public String query(String sql) {
        try (Connection connection = DriverManager.getConnection(jdbcUrl());
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            String value = rows.next() ? rows.getString(1) : null;
            return value == null ? "" : value;
        } catch (SQLException e) {
            throw new FleetException("\"" + sql + "\" failed: " + e.getMessage(), e);
        }
    }

    /// Kills the server and deletes its directory.
    @Override
    public void close() {
        killAll();
        TestDirectories.delete(directory);
    }

    /// Runs a PostgreSQL executable as the server's OS user.
    public void run(String... command) {
        data().run(List.of(command));
    }

    private SandboxDataDirectory data() {
        return new SandboxDataDirectory(binaries, user, dataDirectory());
    }

    private static Path realPathOf(Path directory) {
        try {
            return directory.toRealPath();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot resolve " + directory, e);
        }
    }
}
