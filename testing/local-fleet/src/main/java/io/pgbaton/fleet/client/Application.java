package io.pgbaton.fleet.client;

import io.pgbaton.fleet.access.ServerClient;
import io.pgbaton.fleet.hosts.NetworkHost;
import io.pgbaton.fleet.plan.ClusterPlan;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/// A client that commits one row every 20 ms, and connects again after an error. Unlike [WriteClient], it knows
/// nothing about the cluster, and relies on its driver or a proxy to find the primary.
public final class Application implements AutoCloseable {

    private static final Duration PERIOD = Duration.ofMillis(20);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(40);
    private static final String READ_ONLY = "25006";

    private final String table;
    private final List<AcknowledgedRow> log = new ArrayList<>();
    private final List<SQLException> errors = new ArrayList<>();
    private final Thread thread;
    private volatile boolean stopped;

    private Application(String table, NetworkHost host, Supplier<SqlSession> sessions) {
        this.table = table;
        this.thread = host.namespace().thread(table, () -> write(sessions));
    }

    /// Re-creates `table` and starts writing to it from `host`.
    public static Application start(
            ClusterPlan cluster, ServerClient servers, String table, NetworkHost host, Supplier<SqlSession> sessions) {
        WriteClient.recreateTable(cluster, servers, table);
        Application application = new Application(table, host, sessions);
        application.thread.start();
        return application;
    }

    public synchronized List<AcknowledgedRow> log() {
        return List.copyOf(log);
    }

    public synchronized List<SQLException> errors() {
        return List.copyOf(errors);
    }

    /// Returns how many writes reached a read-only server.
    public long readOnlyErrors() {
        return errors().stream()
                .filter(error -> READ_ONLY.equals(error.getSQLState()))
                .count();
    }

    /// Whether a row that was sent after `nanos` has been acknowledged.
    public synchronized boolean hasWrittenSince(long nanos) {
        return !log.isEmpty() && log.getLast().sentNanos() - nanos > 0;
    }

    @Override
    public void close() {
        stopped = true;
        try {
            thread.join(STOP_TIMEOUT);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void write(Supplier<SqlSession> sessions) {
        try (SqlSession session = sessions.get()) {
            for (long id = 1; !stopped; id++) {
                long sent = System.nanoTime();
                try {
                    session.execute("INSERT INTO " + table + " (id) VALUES (" + id + ")");
                    synchronized (this) {
                        log.add(new AcknowledgedRow(id, sent, System.nanoTime(), table));
                    }
                } catch (SQLException e) {
                    session.disconnect();
                    synchronized (this) {
                        errors.add(e);
                    }
                }
                LockSupport.parkNanos(PERIOD.toNanos());
            }
        }
    }
}
