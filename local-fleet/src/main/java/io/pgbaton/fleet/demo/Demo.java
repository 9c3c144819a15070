package io.pgbaton.fleet.demo;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.ask.FailoverApi;
import io.pgbaton.fleet.client.Median;
import io.pgbaton.fleet.client.ServerProbe;
import io.pgbaton.fleet.client.WritablePeriods;
import io.pgbaton.fleet.client.Writer;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.plan.NodePlan;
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
import java.util.function.Consumer;

/// Runs the demo. While a client writes, it kills the primary's postmaster one or more times, then kills a whole
/// host and brings it back. Finally, it checks pgbaton's guarantees.
public final class Demo {

    private static final long CRASH_GAP_MILLIS = 1_000;
    /// The lease (3 s) plus the failover that follows.
    private static final long HOST_GAP_MILLIS = 4_000;

    private static final long REJOIN_MILLIS = 15_000;
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Fleet fleet;
    private final ClusterPlan cluster;
    private final HistoryAudit history;
    private final Consumer<FailureReport> audience;

    /// Creates the demo. `listener` receives the report of each failure after the recovery.
    public Demo(Fleet fleet, ClusterPlan cluster, Consumer<FailureReport> audience) {
        this.fleet = fleet;
        this.cluster = cluster;
        this.history = new HistoryAudit(fleet, cluster.name());
        this.audience = audience;
    }

    /// With `HistoryDatabase.STOPPED`, the history database is down while the first postmaster is killed.
    public enum HistoryDatabase {
        RUNNING,
        STOPPED
    }

    public DemoReport perform(int rounds, HistoryDatabase database) {
        requireWhole();
        Instant began = Clock.systemUTC().instant();
        Writer writer = Writer.start(cluster, fleet.servers());
        List<ServerProbe> probes = List.of();
        Played played;
        try (writer) {
            awaitFirstWrites(writer);
            probes = probes();
            played = play(new DemoFailures(fleet, cluster, writer, Clock.systemUTC()), rounds, database);
        } finally {
            probes.forEach(ServerProbe::close);
        }
        WritablePeriods periods = WritablePeriods.of(
                probes.stream().flatMap(probe -> probe.beats().stream()).toList());
        new FailoverApi(fleet.login()).rearm(cluster);
        List<FailureReport> acts = played.acts();
        DemoReport.Rows rows = new LostRows(fleet, cluster, writer.log()).after(played.blows());
        List<DemoCheck> checks = new ArrayList<>(gapChecks(acts));
        checks.addAll(rowChecks(rows));
        checks.add(DemoCheck.none("writes accepted by two primaries at once", conflicts(periods, writer)));
        checks.addAll(newsChecks(began));
        return new DemoReport(DemoCheck.allHold(checks), rows, acts, medians(acts), checks);
    }

    /// Starts a write probe on each server.
    private List<ServerProbe> probes() {
        NodePlan primary = fleet.servers().requirePrimary(cluster);
        ServerProbe.prepare(primary, fleet.servers());
        return cluster.nodes().stream()
                .map(node -> ServerProbe.start(
                        node,
                        fleet.servers(),
                        Thread.ofPlatform().daemon().name("probe of " + node.label())::unstarted))
                .toList();
    }

    private static long conflicts(WritablePeriods periods, Writer writer) {
        return periods.conflicts()
                + writer.log().stream()
                        .filter(row -> periods.contradicts(row.node(), row.sentNanos(), row.atNanos()))
                        .count();
    }

    /// `killTimes` are on the monotonic clock. The last kill is the host loss.
    private record Played(List<FailureReport> acts, List<Long> blows) {}

    private Played play(DemoFailures failures, int rounds, HistoryDatabase database) {
        List<FailureReport> acts = new ArrayList<>();
        List<Long> blows = new ArrayList<>();
        for (int round = 1; round <= rounds; round++) {
            blows.add(System.nanoTime());
            acts.add(shown(round == 1 ? withHistory(database, failures) : failures.crashedServer()));
        }
        blows.add(System.nanoTime());
        acts.add(shown(failures.lostHost()));
        acts.add(shown(failures.comesBack(failures.deadNode())));
        return new Played(acts, blows);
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

    private FailureReport shown(FailureReport failure) {
        audience.accept(failure);
        return failure;
    }

    private void requireWhole() {
        if (!Deadline.in(PATIENCE).await(() -> fleet.servers().isWhole(cluster))) {
            throw new FleetException("Cluster " + cluster.name()
                    + " needs a primary with every standby streaming. Check ./sandbox status.");
        }
    }

    private static void awaitFirstWrites(Writer writer) {
        if (!Deadline.in(PATIENCE).await(() -> writer.acknowledged() > 100)) {
            throw new FleetException("The client cannot write");
        }
    }

    private static List<Long> gapsOf(List<FailureReport> acts, String words) {
        return acts.stream()
                .filter(failure -> failure.title().contains(words))
                .map(FailureReport::gapMillis)
                .toList();
    }

    private static Map<String, Long> medians(List<FailureReport> acts) {
        return Map.of(
                "postmasterKilled", Median.of(gapsOf(acts, "postmaster")), "hostLost", Median.of(gapsOf(acts, "host")));
    }

    private static List<DemoCheck> gapChecks(List<FailureReport> acts) {
        return List.of(
                DemoCheck.told(
                        "longest write gap, postmaster killed (median)",
                        Median.of(gapsOf(acts, "postmaster")),
                        CRASH_GAP_MILLIS,
                        "ms"),
                DemoCheck.told("longest write gap, host lost", Median.of(gapsOf(acts, "host")), HOST_GAP_MILLIS, "ms"),
                DemoCheck.told("rejoin time of the old primary", acts.getLast().wholeMillis(), REJOIN_MILLIS, "ms"));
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

    private List<DemoCheck> newsChecks(Instant began) {
        SinkInbox inbox = new SinkInbox(fleet.folder().inbox());
        Deadline.in(PATIENCE)
                .await(() -> received(inbox, began, ReceivedMessage.Kind.MAIL) > 0
                        && received(inbox, began, ReceivedMessage.Kind.WEBHOOK) > 0);
        Deadline.in(PATIENCE).await(() -> history.missing().isEmpty());
        return List.of(
                DemoCheck.atLeastOne("mails received", received(inbox, began, ReceivedMessage.Kind.MAIL)),
                DemoCheck.atLeastOne("webhooks received", received(inbox, began, ReceivedMessage.Kind.WEBHOOK)),
                DemoCheck.none("webhooks with an invalid signature", unverified(inbox, began)),
                DemoCheck.atLeastOne(
                        "events in the history database", history.inDatabase().size()),
                DemoCheck.none("events missing from the history database", history.missing().size()),
                DemoCheck.counted("replication samples stored during the demo", history.samplesSince(began)));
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
