package io.pgbaton.fleet.chaos.scenario;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.chaos.Expectation;
import io.pgbaton.fleet.chaos.Scenario;
import io.pgbaton.fleet.chaos.Testbed;
import io.pgbaton.fleet.client.AcknowledgedRow;
import io.pgbaton.fleet.client.PgBouncer;
import io.pgbaton.fleet.client.PooledWriter;
import io.pgbaton.fleet.plan.NodePlan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Scenarios with a PgBouncer whose timeouts and retry delays have their default values.
final class PoolerScenarios {

    private static final PooledWriter.Load BUSY = new PooledWriter.Load("pooled_writes", 30, 600);
    private static final long RESUME_TARGET_MILLIS = 1_000;

    private PoolerScenarios() {}

    static List<Scenario> all() {
        return List.of(
                new Scenario(
                        2,
                        "pooler-host-gone",
                        "the primary's host loses power, with 30 clients behind PgBouncer",
                        Expectation.failover(Expectation.Loss.UNRECEIVED, Duration.ZERO),
                        PoolerScenarios::loseHost),
                new Scenario(
                        0,
                        "switchover-pooler-idle-session",
                        "a client of a session pool is idle during a switchover",
                        Expectation.failover(Expectation.Loss.NONE, Duration.ZERO),
                        PoolerScenarios::switchOverWithIdleSession));
    }

    private static void loseHost(Testbed testbed) {
        NodePlan node = SwitchoverStep.sibling(testbed);
        try (PgBouncer pooler = PgBouncer.startOn(testbed.fleet(), node, "pool_mode = transaction\n");
                PooledWriter writer =
                        PooledWriter.start(testbed.cluster(), testbed.fleet().servers(), pooler, BUSY)) {
            awaitAllClients(testbed, writer, System.nanoTime());
            // The agent that manages PgBouncer has just restarted, and is still warming up.
            testbed.hold(Duration.ofSeconds(4));
            testbed.powerOff(testbed.primary());
            long promoted = promotionNanos(testbed, testbed.awaitSuccessorOf(testbed.primary()));
            LongSummaryStatistics resumed = awaitAllClients(testbed, writer, promoted);
            testbed.note("writes through PgBouncer resumed " + resumed.getMin() + " ms after the promotion, on all "
                    + resumed.getCount() + " clients after " + resumed.getMax() + " ms");
            if (resumed.getMin() > RESUME_TARGET_MILLIS) {
                testbed.missTarget("expected writes within " + RESUME_TARGET_MILLIS + " ms of the promotion");
            }
        }
    }

    /// Returns the milliseconds from `sinceNanos` until each client's first acknowledged write.
    private static LongSummaryStatistics awaitAllClients(Testbed testbed, PooledWriter writer, long sinceNanos) {
        testbed.poll(
                "writes of every client through PgBouncer",
                () -> firstWrites(writer, sinceNanos).getCount() == BUSY.connections());
        return firstWrites(writer, sinceNanos);
    }

    private static LongSummaryStatistics firstWrites(PooledWriter writer, long sinceNanos) {
        return writer.log().stream()
                .filter(row -> row.atNanos() - sinceNanos > 0)
                .collect(Collectors.toMap(AcknowledgedRow::node, AcknowledgedRow::atNanos, (first, _) -> first))
                .values()
                .stream()
                .mapToLong(at -> (at - sinceNanos) / 1_000_000)
                .summaryStatistics();
    }

    /// Returns when `primary` wrote its timeline history file, which it does just before it accepts writes.
    private static long promotionNanos(Testbed testbed, NodePlan primary) {
        try (Stream<Path> files =
                Files.list(testbed.fleet().folder().dataDirectory(primary).resolve("pg_wal"))) {
            Path history = files.filter(file -> file.toString().endsWith(".history"))
                    .max(Comparator.naturalOrder())
                    .orElseThrow(() -> new FleetException(primary.label() + " has no timeline history file"));
            Instant written = Files.getLastModifiedTime(history).toInstant();
            return System.nanoTime() - Duration.between(written, Instant.now()).toNanos();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot list the WAL of " + primary.label(), e);
        }
    }

    private static void switchOverWithIdleSession(Testbed testbed) {
        try (PgBouncer pooler = PgBouncer.startOn(testbed.fleet(), SwitchoverStep.sibling(testbed), "");
                Connection idle = pooler.connect()) {
            write(idle);
            SwitchoverScenarios.checkExitStatus(testbed, SwitchoverScenarios.startSwitchover(testbed));
            try (Connection next = pooler.connect()) {
                write(next);
            }
        } catch (SQLException e) {
            throw new FleetException("A client cannot write through PgBouncer: " + e.getMessage(), e);
        }
    }

    private static void write(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("SELECT txid_current()");
        }
    }
}
