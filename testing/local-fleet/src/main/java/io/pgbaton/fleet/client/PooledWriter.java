package io.pgbaton.fleet.client;

import io.pgbaton.fleet.access.ServerClient;
import io.pgbaton.fleet.plan.ClusterPlan;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// A client that connects only through a pooler and inserts one row per transaction on each connection. It records
/// every error that an application without retries would show to its user.
public final class PooledWriter implements AutoCloseable {

    private static final int CONNECTIONS = 4;

    private final PgBouncer pooler;
    private final PacedInserts inserts;
    private final List<String> errors = new ArrayList<>();
    private final List<Thread> threads;

    /// The table to insert into, the number of client connections, and their total rate in rows per second.
    public record Load(String table, int connections, int perSecond) {}

    private PooledWriter(PgBouncer pooler, Load load) {
        this.pooler = pooler;
        this.inserts = new PacedInserts(load.table(), load.connections(), load.perSecond());
        this.threads = IntStream.range(0, load.connections())
                .mapToObj(number -> Thread.ofPlatform()
                        .daemon()
                        .name("pooled writer")
                        .unstarted(() -> write("pgbouncer connection " + number)))
                .toList();
    }

    /// Re-creates the table `writes` and starts inserting about `perSecond` rows per second on four
    /// connections.
    public static PooledWriter start(ClusterPlan cluster, ServerClient servers, PgBouncer pooler, int perSecond) {
        return start(cluster, servers, pooler, new Load(WriteClient.TABLE, CONNECTIONS, perSecond));
    }

    /// Re-creates the table and starts inserting.
    public static PooledWriter start(ClusterPlan cluster, ServerClient servers, PgBouncer pooler, Load load) {
        WriteClient.recreateTable(cluster, servers, load.table());
        PooledWriter writer = new PooledWriter(pooler, load);
        writer.threads.forEach(Thread::start);
        return writer;
    }

    /// Returns all acknowledged rows in order. A row's `node` identifies the connection.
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

    private void write(String name) {
        while (!inserts.isStopped()) {
            try (Connection connection = pooler.connect()) {
                inserts.insertOver(connection, name);
            } catch (SQLException e) {
                synchronized (errors) {
                    errors.add(String.valueOf(e.getMessage()));
                }
                inserts.pause();
            }
        }
    }
}
