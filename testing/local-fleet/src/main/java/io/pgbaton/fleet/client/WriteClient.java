package io.pgbaton.fleet.client;

import io.pgbaton.fleet.access.ServerClient;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.plan.Secrets;
import io.pgbaton.fleet.process.Deadline;
import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// A typical application client that is unaware of pgbaton. It inserts about 500 rows per second on two
/// connections, one row per transaction. When a connection fails, it tries the cluster's hosts in turn until one is
/// not in recovery.
///
/// The client is tuned so that it measures the failover and not its own delays. Like a pool, it connects to every
/// host at the start and keeps its connections to standbys, because a login costs 10 ms of CPU time. An
/// unresponsive host delays only the first connection. The second skips that host for a while, as multi-host
/// drivers do.
public final class WriteClient implements AutoCloseable {

    static final String TABLE = "writes";

    private static final int CONNECTIONS = 2;
    public static final int DEFAULT_RATE = 500;
    private static final Duration RETRY_PAUSE = Duration.ofMillis(10);
    /// The PostgreSQL JDBC driver's `hostRecheckSeconds`.
    private static final Duration RECHECK = Duration.ofSeconds(10);

    private final ClusterPlan cluster;
    private final ServerClient servers;
    private final PacedInserts inserts;
    private final List<Thread> threads;

    private WriteClient(ClusterPlan cluster, ServerClient servers, int perSecond, Function<Runnable, Thread> threads) {
        this.cluster = cluster;
        this.servers = servers;
        this.inserts = new PacedInserts(TABLE, CONNECTIONS, perSecond);
        this.threads = IntStream.range(0, CONNECTIONS)
                .mapToObj(connection -> threads.apply(() -> write(connection > 0 ? RECHECK : Duration.ZERO)))
                .toList();
    }

    /// Re-creates the table `writes` and starts inserting at the default rate.
    public static WriteClient start(ClusterPlan cluster, ServerClient servers) {
        return start(cluster, servers, DEFAULT_RATE);
    }

    /// Re-creates the table and starts inserting about `perSecond` rows per second.
    public static WriteClient start(ClusterPlan cluster, ServerClient servers, int perSecond) {
        return start(cluster, servers, perSecond, Thread.ofPlatform().daemon().name("writer")::unstarted);
    }

    /// Starts the client on another host. `threads` creates a thread on that host.
    public static WriteClient start(
            ClusterPlan cluster, ServerClient servers, int perSecond, Function<Runnable, Thread> threads) {
        recreateTable(cluster, servers, TABLE);
        WriteClient writer = new WriteClient(cluster, servers, perSecond, threads);
        writer.threads.forEach(Thread::start);
        return writer;
    }

    static void recreateTable(ClusterPlan cluster, ServerClient servers, String table) {
        NodePlan primary = servers.requirePrimary(cluster);
        servers.execute(
                primary,
                Secrets.APP,
                List.of(
                        "DROP TABLE IF EXISTS " + table,
                        "CREATE TABLE " + table
                                + " (id bigint PRIMARY KEY, at timestamptz NOT NULL DEFAULT clock_timestamp())",
                        "ALTER TABLE " + table + " OWNER TO " + Secrets.APP));
    }

    /// Returns all acknowledged rows in order.
    public List<AcknowledgedRow> log() {
        return inserts.log();
    }

    public int acknowledged() {
        return inserts.acknowledged();
    }

    @Override
    public void close() {
        inserts.stop(threads, Duration.ofSeconds(10));
    }

    /// Writes until stopped. An unresponsive host is retried after `recheck`.
    private void write(Duration recheck) {
        Map<NodePlan, Connection> open = new HashMap<>();
        Map<NodePlan, Deadline> unresponsive = new HashMap<>();
        cluster.nodes().forEach(node -> prepare(node, open));
        while (!inserts.isStopped()) {
            for (NodePlan node : cluster.nodes()) {
                if (!unresponsive.containsKey(node) || unresponsive.get(node).isExpired()) {
                    if (!writeTo(node, open)) {
                        unresponsive.put(node, Deadline.in(recheck));
                    }
                }
                LockSupport.parkNanos(RETRY_PAUSE.toNanos());
            }
        }
        open.values().forEach(WriteClient::close);
    }

    /// Writes until the connection fails. Returns false if the host timed out.
    private boolean writeTo(NodePlan node, Map<NodePlan, Connection> open) {
        try {
            Connection connection = connectionTo(node, open);
            if (!isInRecovery(connection)) {
                inserts.insertOver(connection, node.name());
            }
            return true;
        } catch (SQLException e) {
            // Try the next host.
            close(open.remove(node));
            return !(e.getCause() instanceof SocketTimeoutException);
        }
    }

    private void prepare(NodePlan node, Map<NodePlan, Connection> open) {
        try {
            connectionTo(node, open);
        } catch (SQLException e) {
            // The write loop retries this host.
        }
    }

    private Connection connectionTo(NodePlan node, Map<NodePlan, Connection> open) throws SQLException {
        Connection cached = open.get(node);
        if (cached != null) {
            return cached;
        }
        Connection connection = servers.connect(node, Secrets.APP, Secrets.APP);
        open.put(node, connection);
        return connection;
    }

    private static void close(@Nullable Connection connection) {
        if (connection != null) {
            try {
                connection.close();
            } catch (SQLException e) {
                // The connection is already broken.
            }
        }
    }

    private static boolean isInRecovery(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT pg_is_in_recovery()")) {
            return row.next() && row.getBoolean(1);
        }
    }
}
