package io.pgbaton.fleet.demo;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.chaos.ScenarioResult;
import io.pgbaton.fleet.client.Median;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.fleet.run.Fleet;
import io.pgbaton.fleet.sink.ReceivedMessage;
import io.pgbaton.fleet.sink.SinkInbox;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Runs the demo. While a client writes, it kills the primary's postmaster one or more times, then kills a whole
/// host and brings it back. Finally, it checks pgbaton's guarantees.
public final class Demo {

    private static final long CRASH_GAP_MILLIS = 1_000;
    /// The lease (3 s) plus the failover that follows.
    private static final long HOST_GAP_MILLIS = 4_000;

    private static final long REJOIN_MILLIS = 15_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Fleet fleet;
    private final ClusterPlan cluster;
    private final HistoryAudit history;
    private final Consumer<FailureReport> listener;

    /// Creates the demo. `listener` receives the report of each failure after the recovery.
    public Demo(Fleet fleet, Consumer<FailureReport> listener) {
        this.fleet = fleet;
        this.cluster = fleet.plan().clusters().getFirst();
        this.history = new HistoryAudit(fleet, cluster.name());
        this.listener = listener;
    }

    /// With `HistoryDatabase.STOPPED`, the history database is down while the first postmaster is killed.
    public enum HistoryDatabase {
        RUNNING,
        STOPPED
    }

    public DemoReport run(int rounds, HistoryDatabase database) {
        requireHealthy();
        Instant start = Clock.systemUTC().instant();
        List<FailureReport> reports = new ArrayList<>();
        AtomicReference<@Nullable DemoFailures> completed = new AtomicReference<>();
        ScenarioResult result = DemoFailures.runOn(fleet, failures -> {
            for (int round = 1; round <= rounds; round++) {
                reports.add(publish(round == 1 ? withHistory(database, failures) : failures.crashedServer()));
            }
            reports.add(publish(failures.lostHost()));
            reports.add(publish(failures.rejoin(failures.deadNode())));
            completed.set(failures);
        });
        DemoFailures failures = completed.get();
        long conflicts = result.figures().conflicts();
        // A split-brain is reported as a failed check.
        if (failures == null || (conflicts == 0 && !result.broken().isEmpty())) {
            throw new FleetException(String.join("; ", result.broken()));
        }
        DemoReport.Rows rows = failures.rows();
        List<DemoCheck> checks = new ArrayList<>(gapChecks(reports));
        checks.addAll(rowChecks(rows));
        checks.add(DemoCheck.none("writes accepted by two primaries at once", conflicts));
        checks.addAll(notificationChecks(start));
        return new DemoReport(DemoCheck.allPassed(checks), rows, reports, medians(reports), checks);
    }

    private FailureReport withHistory(HistoryDatabase database, DemoFailures failures) {
        if (database == HistoryDatabase.RUNNING) {
            return failures.crashedServer();
        }
        history.stopDatabase();
        try {
            return failures.crashedServer();
        } finally {
            history.startDatabase();
        }
    }

    private FailureReport publish(FailureReport failure) {
        listener.accept(failure);
        return failure;
    }

    private void requireHealthy() {
        if (!Deadline.in(TIMEOUT).await(() -> fleet.servers().isFullyStreaming(cluster))) {
            throw new FleetException("Cluster " + cluster.name()
                    + " needs a primary with every standby streaming. Check ./sandbox status.");
        }
    }

    private static List<Long> gapsOf(List<FailureReport> reports, String keyword) {
        return reports.stream()
                .filter(failure -> failure.title().contains(keyword))
                .map(FailureReport::gapMillis)
                .toList();
    }

    private static Map<String, Long> medians(List<FailureReport> reports) {
        return Map.of(
                "postmasterKilled",
                Median.of(gapsOf(reports, "postmaster")),
                "hostLost",
                Median.of(gapsOf(reports, "host")));
    }

    private static List<DemoCheck> gapChecks(List<FailureReport> reports) {
        return List.of(
                DemoCheck.timing(
                        "longest write gap, postmaster killed (median)",
                        Median.of(gapsOf(reports, "postmaster")),
                        CRASH_GAP_MILLIS,
                        "ms"),
                DemoCheck.timing(
                        "longest write gap, host lost", Median.of(gapsOf(reports, "host")), HOST_GAP_MILLIS, "ms"),
                DemoCheck.timing(
                        "rejoin time of the old primary", reports.getLast().wholeMillis(), REJOIN_MILLIS, "ms"));
    }

    private static List<DemoCheck> rowChecks(DemoReport.Rows rows) {
        return List.of(
                DemoCheck.none("acknowledged rows lost when a postmaster was killed", rows.lostInCrash()),
                // With asynchronous replication, the last commits are lost with the host if no standby received
                // them.
                DemoCheck.none(
                        "rows lost with the host that a standby had time to receive",
                        rows.lostWithHost().receivable()));
    }

    private List<DemoCheck> notificationChecks(Instant start) {
        SinkInbox inbox = new SinkInbox(fleet.folder().inbox());
        Deadline.in(TIMEOUT)
                .await(() -> received(inbox, start, ReceivedMessage.Kind.MAIL) > 0
                        && received(inbox, start, ReceivedMessage.Kind.WEBHOOK) > 0);
        Deadline.in(TIMEOUT).await(() -> history.missing().isEmpty());
        return List.of(
                DemoCheck.atLeastOne("mails received", received(inbox, start, ReceivedMessage.Kind.MAIL)),
                DemoCheck.atLeastOne("webhooks received", received(inbox, start, ReceivedMessage.Kind.WEBHOOK)),
                DemoCheck.none("webhooks with an invalid signature", unverified(inbox, start)),
                DemoCheck.atLeastOne(
                        "events in the history database", history.inDatabase().size()),
                DemoCheck.none(
                        "events missing from the history database",
                        history.missing().size()),
                DemoCheck.informational("replication samples stored during the demo", history.samplesSince(start)));
    }

    private long received(SinkInbox inbox, Instant since, ReceivedMessage.Kind kind) {
        return inbox.messages().stream()
                .filter(message -> message.kind() == kind && !message.at().isBefore(since))
                .filter(message -> (message.envelope().title() + message.body()).contains(cluster.name()))
                .count();
    }

    private static long unverified(SinkInbox inbox, Instant since) {
        return inbox.messages().stream()
                .filter(message -> !message.at().isBefore(since))
                .filter(message ->
                        message.kind() == ReceivedMessage.Kind.WEBHOOK && !Boolean.TRUE.equals(message.verified()))
                .count();
    }
}
