package io.pgbaton.fleet.chaos;

import io.pgbaton.fleet.ConsoleOutput;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.access.ServerClient;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.plan.Secrets;
import io.pgbaton.fleet.postgres.PostgresBinaries;
import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.run.Fleet;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// The application database of a fleet's first cluster, filled with the tables of pgbench.
public record PgbenchDatabase(Fleet fleet) {

    public static final int DEFAULT_MEGABYTES = 1024;

    /// The limit for work that reads or writes the whole database.
    public static final Duration TIMEOUT = Duration.ofMinutes(30);

    /// The size of one unit of the scale factor, rounded down.
    private static final double MEGABYTES_PER_SCALE = 14.9;

    private static final Duration REPLAY_TIMEOUT = Duration.ofMinutes(2);

    /// Returns `spec` with PostgreSQL parameters for a load test. `pgbench_history` stores local times.
    public static FleetSpec tuned(FleetSpec spec) {
        return spec.withPostgres(
                PostgresBinaries.find(),
                "shared_buffers = '1GB'",
                "max_wal_size = '1GB'",
                "wal_keep_size = '1GB'",
                "timezone = 'UTC'");
    }

    public ClusterPlan cluster() {
        return fleet.plan().clusters().getFirst();
    }

    /// Loads at least `megabytes` of data, and waits until the standbys have replayed it.
    public void fill(int megabytes, ConsoleOutput console) {
        long begin = System.nanoTime();
        NodePlan primary = fleet.servers().requirePrimary(cluster());
        // The load is not throttled, so a standby may fall behind by all of it.
        execute(
                primary,
                "ALTER SYSTEM SET wal_keep_size = '" + (2L * megabytes + 256) + "MB'",
                "SELECT pg_reload_conf()");
        long scale = (long) Math.ceil(megabytes / MEGABYTES_PER_SCALE);
        ExternalCommand.run(
                TIMEOUT, command(primary, Secrets.APP, "pgbench", "--initialize", "--quiet", "--scale=" + scale));
        awaitReplay(primary);
        execute(primary, "ALTER SYSTEM RESET wal_keep_size", "SELECT pg_reload_conf()");
        checkpoint(primary);
        String size = query(primary, "SELECT pg_size_pretty(pg_database_size(current_database()))")
                .getFirst();
        console.done(size + " of data on every node", (System.nanoTime() - begin) / 1_000_000);
    }

    /// Runs a checkpoint on the primary, and then a restartpoint on each standby.
    public void checkpoint(NodePlan primary) {
        execute(primary, "CHECKPOINT");
        awaitReplay(primary);
        standbysOf(primary).forEach(standby -> execute(standby, "CHECKPOINT"));
    }

    /// Waits until the standbys have replayed the WAL that `primary` has flushed so far.
    public void awaitReplay(NodePlan primary) {
        String end = query(primary, "SELECT pg_current_wal_flush_lsn()").getFirst();
        for (NodePlan standby : standbysOf(primary)) {
            if (!Deadline.in(REPLAY_TIMEOUT)
                    .pollingEvery(Duration.ofMillis(250))
                    .await(() -> query(standby, "SELECT pg_last_wal_replay_lsn() >= '" + end + "'")
                            .contains("t"))) {
                throw new FleetException(standby.label() + " did not replay the WAL up to " + end + " within "
                        + REPLAY_TIMEOUT.toSeconds() + " s");
            }
        }
    }

    public List<NodePlan> standbysOf(NodePlan primary) {
        return cluster().nodes().stream().filter(node -> !node.equals(primary)).toList();
    }

    public void execute(NodePlan node, String... statements) {
        fleet.servers().execute(node, Secrets.APP, List.of(statements));
    }

    /// Returns the first column of every row as text.
    public List<String> query(NodePlan node, String sql) {
        ServerClient servers = new ServerClient(fleet.login(), Duration.ofSeconds(10));
        try (Connection connection = servers.connect(node, Secrets.SUPERUSER, Secrets.APP);
                Statement statement = connection.createStatement()) {
            connection.setNetworkTimeout(Runnable::run, (int) TIMEOUT.toMillis());
            List<String> values = new ArrayList<>();
            try (ResultSet rows = statement.executeQuery(sql)) {
                while (rows.next()) {
                    values.add(rows.getString(1));
                }
            }
            return values;
        } catch (SQLException e) {
            throw new FleetException(node.label() + " failed to run a query: " + e.getMessage(), e);
        }
    }

    /// Returns the command line of a PostgreSQL client program that connects to this database on `node`.
    public List<String> command(NodePlan node, String user, String program, String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                "env",
                "PGHOST=" + node.host(),
                "PGPORT=" + node.postgresPort(),
                "PGUSER=" + user,
                "PGDATABASE=" + Secrets.APP,
                "PGPASSFILE=" + fleet.folder().passfile()));
        if (fleet.plan().secured()) {
            command.addAll(List.of(
                    "PGSSLMODE=verify-full", "PGSSLROOTCERT=" + fleet.folder().caCertificate()));
        }
        command.add(Path.of(fleet.plan().postgresOf(node), program).toString());
        command.addAll(List.of(arguments));
        return command;
    }
}
