package io.pgbaton.fleet.chaos.soak;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.chaos.PgbenchDatabase;
import io.pgbaton.fleet.chaos.soak.SoakHistory.Append;
import io.pgbaton.fleet.chaos.soak.SoakHistory.Read;
import io.pgbaton.fleet.chaos.soak.SoakHistory.Result;
import io.pgbaton.fleet.hosts.NetworkHost;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.plan.Secrets;
import io.pgbaton.fleet.process.Deadline;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/// The soak's workload: clients that append and read unique values, and a throttled bulk load.
final class SoakClients implements AutoCloseable {

    private static final int CLIENTS = 4;
    private static final int READ_EVERY = 10;
    private static final int READ_VALUES = 50;
    private static final int BATCHES_PER_TRUNCATE = 100;
    private static final int RESPONSE_TIMEOUT_MILLIS = 3_000;
    private static final Duration CLIENT_PAUSE = Duration.ofMillis(40);
    private static final Duration BULK_PAUSE = Duration.ofMillis(500);
    private static final Duration RETRY_PAUSE = Duration.ofMillis(300);

    private static final String SYNCHRONOUS = "SELECT 1 WHERE current_setting('synchronous_standby_names') <> ''";
    private static final String TIMELINE = """
            SELECT ('x' || substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8))::bit(32)::int
             WHERE NOT pg_is_in_recovery()
            """;

    /// About 1.3 MB of WAL. The updates change pages all over the database, which a rewind must then restore.
    private static final String BATCH = """
            INSERT INTO soak_bulk SELECT repeat(md5(random()::text), 32) FROM generate_series(1, 1000);
            UPDATE pgbench_accounts SET abalance = abalance + 1 WHERE aid = ANY (ARRAY(
                SELECT (random() * (SELECT max(aid) FROM pgbench_accounts))::int FROM generate_series(1, 10)))
            """;

    private final PgbenchDatabase database;
    private final Queue<Append> appends = new ConcurrentLinkedQueue<>();
    private final Queue<Read> reads = new ConcurrentLinkedQueue<>();
    private final AtomicLong lastValue = new AtomicLong();
    private final AtomicLong batches = new AtomicLong();
    private final List<Thread> threads = new ArrayList<>();
    private volatile NodePlan latestPrimary;
    private volatile boolean stopped;

    private interface Work {
        void run(Statement statement, NodePlan node, int timeline) throws SQLException;
    }

    SoakClients(PgbenchDatabase database) {
        this.database = database;
        this.latestPrimary = database.fleet().servers().requirePrimary(database.cluster());
    }

    /// Creates the tables and starts the clients on `host`.
    void start(NetworkHost host) {
        database.execute(
                latestPrimary,
                "CREATE EXTENSION amcheck",
                "SET ROLE " + Secrets.APP,
                "CREATE TABLE soak_values (value bigint PRIMARY KEY)",
                "CREATE TABLE soak_bulk (filler text)");
        for (int client = 0; client < CLIENTS; client++) {
            threads.add(host.namespace().thread("soak client", () -> repeat(this::appendAndRead, CLIENT_PAUSE)));
        }
        threads.add(host.namespace()
                .thread("bulk load", () -> repeat((statement, _, _) -> load(statement), BULK_PAUSE)));
        threads.forEach(Thread::start);
    }

    SoakHistory history() {
        return new SoakHistory(List.copyOf(appends), List.copyOf(reads));
    }

    /// Returns the node that acknowledged the latest append.
    NodePlan latestPrimary() {
        return latestPrimary;
    }

    long batches() {
        return batches.get();
    }

    Set<Long> valuesOn(NodePlan node) {
        return database.query(node, "SELECT value FROM soak_values").stream()
                .map(Long::valueOf)
                .collect(Collectors.toSet());
    }

    @Override
    public void close() {
        stopped = true;
        if (!Deadline.in(Duration.ofMinutes(1)).await(() -> threads.stream().noneMatch(Thread::isAlive))) {
            throw new FleetException("The soak's clients did not stop within a minute");
        }
    }

    private void repeat(Work work, Duration pause) {
        List<NodePlan> nodes = database.cluster().nodes();
        for (int attempt = 0; !stopped; attempt++) {
            NodePlan node = nodes.get(attempt % nodes.size());
            try (Connection connection = database.fleet().servers().connect(node, Secrets.APP, Secrets.APP);
                    Statement statement = connection.createStatement()) {
                connection.setNetworkTimeout(Runnable::run, RESPONSE_TIMEOUT_MILLIS);
                Optional<Long> timeline = numbers(statement, TIMELINE).stream().findFirst();
                while (timeline.isPresent() && !stopped) {
                    work.run(statement, node, timeline.get().intValue());
                    LockSupport.parkNanos(pause.toNanos());
                }
            } catch (SQLException e) {
                // The operation is already in the history. Try the next node.
            }
            LockSupport.parkNanos(RETRY_PAUSE.toNanos());
        }
    }

    private void appendAndRead(Statement statement, NodePlan node, int timeline) throws SQLException {
        long value = lastValue.incrementAndGet();
        Result result = Result.FAILED;
        boolean synchronous = false;
        try {
            statement.execute("BEGIN; INSERT INTO soak_values VALUES (" + value + ")");
            boolean synchronousBefore = !numbers(statement, SYNCHRONOUS).isEmpty();
            result = Result.UNKNOWN;
            // A canceled synchronous wait also returns success. Only pgbaton could cancel it here, and it must not.
            statement.execute("COMMIT");
            result = Result.ACKNOWLEDGED;
            latestPrimary = node;
            synchronous = synchronousBefore && !numbers(statement, SYNCHRONOUS).isEmpty();
        } finally {
            appends.add(new Append(value, result, node.number(), timeline, System.nanoTime(), synchronous));
        }
        if (value % READ_EVERY == 0) {
            read(statement, value - READ_VALUES, value);
        }
    }

    private void read(Statement statement, long from, long to) throws SQLException {
        long start = System.nanoTime();
        try {
            Set<Long> values =
                    numbers(statement, "SELECT value FROM soak_values WHERE value BETWEEN " + from + " AND " + to);
            reads.add(new Read(from, to, Result.ACKNOWLEDGED, values, start));
        } catch (SQLException e) {
            reads.add(new Read(from, to, Result.FAILED, Set.of(), start));
            throw e;
        }
    }

    private void load(Statement statement) throws SQLException {
        if (batches.get() % BATCHES_PER_TRUNCATE == 0) {
            statement.execute("TRUNCATE soak_bulk");
        }
        statement.execute(BATCH);
        batches.incrementAndGet();
    }

    private static Set<Long> numbers(Statement statement, String sql) throws SQLException {
        List<Long> values = new ArrayList<>();
        try (ResultSet rows = statement.executeQuery(sql)) {
            while (rows.next()) {
                values.add(rows.getLong(1));
            }
        }
        return Set.copyOf(values);
    }
}
