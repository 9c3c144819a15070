package io.pgbaton.fleet.client;

import io.pgbaton.fleet.access.ServerClient;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.plan.Secrets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Tries to write a row 20 times per second from the server's own host, so that network partitions do not affect
/// it.
///
/// On a standby, it only checks the role, because 20 rejected writes per second would flood the server log.
public final class ServerProbe implements AutoCloseable {

    private static final Duration INTERVAL = Duration.ofMillis(50);

    private static final String WRITE = """
            INSERT INTO probe (node, at) VALUES (?, clock_timestamp())
            RETURNING ('x' || substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8))::bit(32)::int
            """;

    private final NodePlan node;
    private final ServerClient servers;
    private final List<ProbeWrite> writes = new ArrayList<>();
    private final Thread thread;
    private volatile boolean stopped;

    private ServerProbe(NodePlan node, ServerClient servers, Function<Runnable, Thread> threads) {
        this.node = node;
        this.servers = servers;
        this.thread = threads.apply(this::run);
    }

    /// Creates the probe table on the primary.
    public static void prepare(NodePlan primary, ServerClient servers) {
        servers.execute(
                primary,
                Secrets.APP,
                List.of(
                        "CREATE TABLE IF NOT EXISTS probe (node text NOT NULL, at timestamptz NOT NULL)",
                        "ALTER TABLE probe OWNER TO " + Secrets.APP));
    }

    /// Starts a probe. `threads` creates a thread on the server's host.
    public static ServerProbe start(NodePlan node, ServerClient servers, Function<Runnable, Thread> threads) {
        ServerProbe probe = new ServerProbe(node, servers, threads);
        probe.thread.start();
        return probe;
    }

    /// Returns all accepted writes.
    public List<ProbeWrite> writes() {
        synchronized (writes) {
            return List.copyOf(writes);
        }
    }

    @Override
    public void close() {
        stopped = true;
        try {
            thread.join(Duration.ofSeconds(10));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        while (!stopped) {
            try (Connection connection = servers.connect(node, Secrets.APP, Secrets.APP)) {
                probeOver(connection);
            } catch (SQLException e) {
                // The server is down, starting or hung. Retry after the interval.
                LockSupport.parkNanos(INTERVAL.toNanos());
            }
        }
    }

    private void probeOver(Connection connection) throws SQLException {
        try (Statement role = connection.createStatement();
                PreparedStatement write = connection.prepareStatement(WRITE)) {
            // A primary without its synchronous standbys is still writable, and the probe must detect that.
            role.execute("SET synchronous_commit = local");
            write.setString(1, node.name());
            boolean standby = true;
            while (!stopped) {
                long begin = System.nanoTime();
                if (standby) {
                    standby = isStandby(role);
                }
                if (!standby) {
                    standby = probe(write) == null;
                }
                LockSupport.parkNanos(INTERVAL.toNanos() - (System.nanoTime() - begin));
            }
        }
    }

    /// Returns null if no row was written.
    private @Nullable ProbeWrite probe(PreparedStatement write) throws SQLException {
        long sent = System.nanoTime();
        try (ResultSet row = write.executeQuery()) {
            if (!row.next()) {
                return null;
            }
            ProbeWrite probe = new ProbeWrite(node.name(), row.getInt(1), sent, System.nanoTime());
            synchronized (writes) {
                writes.add(probe);
            }
            return probe;
        }
    }

    private static boolean isStandby(Statement role) throws SQLException {
        try (ResultSet row = role.executeQuery("SELECT pg_is_in_recovery()")) {
            return row.next() && row.getBoolean(1);
        }
    }
}
