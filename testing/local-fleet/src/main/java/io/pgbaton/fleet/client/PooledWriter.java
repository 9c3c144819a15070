package io.pgbaton.fleet.client;

import io.pgbaton.fleet.access.ServerClient;
import io.pgbaton.fleet.plan.ClusterPlan;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// A client that connects only through a pooler and inserts one row per transaction on four connections. It records
/// every error that an application without retries would show to its user.
public final class PooledWriter implements AutoCloseable {

    private static final int CONNECTIONS = 4;
    private static final String DESTINATION = "pgbouncer";

    private final PgBouncer pooler;
    private final PacedInserts inserts;
    private final List<String> errors = new ArrayList<>();
    private final List<Thread> threads;

    private PooledWriter(PgBouncer pooler, int perSecond) {
        this.pooler = pooler;
        this.inserts = new PacedInserts(CONNECTIONS, perSecond);
        this.threads = IntStream.range(0, CONNECTIONS)
                .mapToObj(
                        _ -> Thread.ofPlatform().daemon().name("pooled writer").unstarted(this::write))
                .toList();
    }

    /// Re-creates the table `writes` and starts inserting about `perSecond` rows per second.
    public static PooledWriter start(ClusterPlan cluster, ServerClient servers, PgBouncer pooler, int perSecond) {
        WriteClient.recreateTable(cluster, servers);
        PooledWriter writer = new PooledWriter(pooler, perSecond);
        writer.threads.forEach(Thread::start);
        return writer;
    }

    /// Returns all acknowledged rows in order.
    public List<AcknowledgedRow> log() {
        return inserts.log();
    }

    /// Returns the driver's message for each failed statement or connection attempt.
    public List<String> errors() {
        synchronized (errors) {
            return List.copyOf(errors);
        }
    }

    @Override
    public void close() {
        inserts.stop(threads, Duration.ofSeconds(70));
    }

    private void write() {
        while (!inserts.isStopped()) {
            try (Connection connection = pooler.connect()) {
                inserts.insertOver(connection, DESTINATION);
            } catch (SQLException e) {
                synchronized (errors) {
                    errors.add(String.valueOf(e.getMessage()));
                }
                inserts.pause();
            }
        }
    }
}
