package io.pgbaton.adoption;

import static org.awaitility.Awaitility.await;

import io.pgbaton.fleet.postgres.PostgresBinaries;
import io.pgbaton.fleet.postgres.PostgresProcesses;
import io.pgbaton.fleet.process.DaemonCommand;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.fleet.process.OsUser;
import io.pgbaton.fleet.process.ProcessId;
import io.pgbaton.fleet.process.Signal;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A primary (1), a standby (2) and a witness (3), created with repmgr's own commands. Each node runs repmgrd.
final class RepmgrCluster implements AutoCloseable {

    static final int PRIMARY = 1;
    static final int STANDBY = 2;
    static final int WITNESS = 3;
    static final List<Integer> NODES = List.of(PRIMARY, STANDBY, WITNESS);

    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private final PostgresBinaries binaries = PostgresBinaries.find();
    private final OsUser user = OsUser.forServers();
    private final Map<Integer, ProcessId> daemons = new HashMap<>();
    private final Path directory;
    private final List<Integer> ports =
            IntStream.rangeClosed(0, 3).mapToObj(_ -> FreePort.next()).toList();

    RepmgrCluster() throws IOException {
        binaries.assumeRepmgr();
        // the servers' OS user may be unable to read the default temporary directory
        directory = Files.createTempDirectory(Path.of("/var/tmp"), "pgbaton-adopt-");
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        user.own(directory);
        for (int node : NODES) {
            write(conf(node), repmgrConf(node));
        }
    }

    void create() throws IOException {
        initdb(PRIMARY);
        start(PRIMARY);
        createRole(PRIMARY);
        repmgr(PRIMARY, "primary", "register");
        repmgr(
                STANDBY,
                "standby",
                "clone",
                "-c",
                "-h",
                "127.0.0.1",
                "-p",
                Integer.toString(port(PRIMARY)),
                "-U",
                "repmgr",
                "-d",
                "repmgr");
        start(STANDBY);
        repmgr(STANDBY, "standby", "register");
        initdb(WITNESS);
        start(WITNESS);
        createRole(WITNESS);
        repmgr(WITNESS, "witness", "register", "-h", "127.0.0.1", "-p", Integer.toString(port(PRIMARY)));
        NODES.forEach(this::startRepmgrd);
    }

    Path directory() {
        return directory;
    }

    OsUser user() {
        return user;
    }

    Path conf(int node) {
        return directory.resolve("repmgr" + node + ".conf");
    }

    Path data(int node) {
        return directory.resolve("n" + node);
    }

    int port(int node) {
        return ports.get(node);
    }

    String repmgr(int node, String... arguments) {
        List<String> command = new ArrayList<>(
                List.of(binaries.program("repmgr"), "-f", conf(node).toString()));
        command.addAll(List.of(arguments));
        return ExternalCommand.run(TIMEOUT, user.command(command));
    }

    /// Waits until the daemon monitors its upstream. Before that, it exits if the primary fails.
    void startRepmgrd(int node) {
        String starts = "SELECT count(*) FROM repmgr.events WHERE event = 'repmgrd_start' AND node_id = " + node;
        String before = query(PRIMARY, starts);
        DaemonCommand repmgrd = new DaemonCommand(
                List.of(binaries.program("repmgrd"), "-f", conf(node).toString(), "--daemonize=false"),
                Map.of(),
                directory.resolve("repmgrd.log"));
        daemons.put(node, repmgrd.start(user));
        await("repmgrd to start")
                .atMost(TIMEOUT)
                .until(() -> !query(PRIMARY, starts).equals(before));
    }

    boolean repmgrdRuns(int node) {
        return query(node, "SELECT coalesce(repmgr.repmgrd_is_running(), false)")
                .equals("t");
    }

    void stopRepmgrd(int node) {
        Optional.ofNullable(daemons.remove(node)).ifPresent(daemon -> Signal.TERM.sendTo(daemon.pid()));
        await("repmgrd to stop").atMost(TIMEOUT).until(() -> !repmgrdRuns(node));
    }

    /// Returns the start time of each node's postmaster.
    List<String> startTimes(List<Integer> nodes) {
        return nodes.stream()
                .map(node -> query(node, "SELECT pg_postmaster_start_time()"))
                .toList();
    }

    /// Rejoins a killed primary as a standby of `primary`, following repmgr's manual.
    void rejoin(int node, int primary) {
        repmgr(
                node,
                "node",
                "rejoin",
                "-d",
                "host=127.0.0.1 port=" + port(primary) + " user=repmgr dbname=repmgr",
                "--force-rewind");
    }

    void kill(int node) {
        Signal.KILL.sendTo(new PostgresProcesses(data(node)).all());
    }

    void start(int node) {
        pgCtl(
                "start",
                "-D",
                data(node).toString(),
                "-w",
                "-l",
                directory.resolve("n" + node + ".log").toString(),
                "-o",
                "-p " + port(node) + " -k " + directory);
    }

    private void pgCtl(String... arguments) {
        List<String> command = new ArrayList<>(List.of(binaries.program("pg_ctl")));
        command.addAll(List.of(arguments));
        ExternalCommand.run(TIMEOUT, user.command(command));
    }

    String query(int node, String sql) {
        String url = "jdbc:postgresql://127.0.0.1:" + port(node) + "/repmgr?user=repmgr&connectTimeout=5";
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            row.next();
            return String.valueOf(row.getString(1));
        } catch (SQLException e) {
            throw new IllegalStateException(sql + " on node " + node + ": " + e.getMessage(), e);
        }
    }

    private void createRole(int node) {
        ExternalCommand.run(
                TIMEOUT,
                user.command(List.of(
                        binaries.program("createuser"),
                        "-h",
                        "127.0.0.1",
                        "-p",
                        Integer.toString(port(node)),
                        "-U",
                        "postgres",
                        "--superuser",
                        "--replication",
                        "repmgr")));
        ExternalCommand.run(
                TIMEOUT,
                user.command(List.of(
                        binaries.program("createdb"),
                        "-h",
                        "127.0.0.1",
                        "-p",
                        Integer.toString(port(node)),
                        "-U",
                        "postgres",
                        "-O",
                        "repmgr",
                        "repmgr")));
    }

    private void initdb(int node) throws IOException {
        ExternalCommand.run(
                TIMEOUT,
                user.command(List.of(
                        binaries.program("initdb"),
                        "-D",
                        data(node).toString(),
                        "-U",
                        "postgres",
                        "-A",
                        "trust",
                        "--no-sync")));
        Files.writeString(
                data(node).resolve("postgresql.conf"), """
                listen_addresses = '127.0.0.1'
                shared_preload_libraries = 'repmgr'
                shared_buffers = '16MB'
                port = %d
                unix_socket_directories = '%s'
                wal_log_hints = on
                wal_keep_size = '128MB'
                """.formatted(port(node), directory), StandardOpenOption.APPEND);
    }

    private String repmgrConf(int node) {
        return """
                node_id=%1$d
                node_name='n%1$d'
                conninfo='host=127.0.0.1 port=%2$d user=repmgr dbname=repmgr connect_timeout=2'
                data_directory='%3$s'
                pg_bindir='%4$s'
                priority=%5$d
                failover=automatic
                promote_command='%4$s/repmgr standby promote -f %6$s'
                follow_command='%4$s/repmgr standby follow -f %6$s --upstream-node-id=%%n'
                monitor_interval_secs=1
                reconnect_attempts=3
                reconnect_interval=1
                witness_sync_interval=1
                repmgrd_pid_file='%7$s/repmgrd%1$d.pid'
                """.formatted(node, port(node), data(node), binaries.directory(), 100 + node, conf(node), directory);
    }

    private void write(Path file, String text) throws IOException {
        Files.writeString(file, text);
        user.own(file);
    }

    /// Kills all processes and deletes all files, in any state.
    @Override
    public void close() {
        await("all processes to exit").atMost(TIMEOUT).until(() -> {
            Signal.KILL.sendTo(processes());
            NODES.forEach(this::kill);
            return processes().isEmpty()
                    && NODES.stream()
                            .allMatch(node ->
                                    new PostgresProcesses(data(node)).all().isEmpty());
        });
        TestDirectories.delete(directory);
    }

    /// Returns the processes whose command line contains the directory: repmgrd, guards, agents and services.
    /// `arguments()` would miss the services, because it is empty if the command line is longer than a memory page.
    private List<Long> processes() {
        return ProcessHandle.allProcesses()
                .filter(process -> process.info().commandLine().orElse("").contains(directory.toString()))
                .map(ProcessHandle::pid)
                .filter(pid -> pid != ProcessHandle.current().pid())
                .collect(Collectors.toList());
    }
}
