package io.pgbaton.fleet.demo;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.access.MonitorApi;
import io.pgbaton.fleet.access.ServerSnapshot;
import io.pgbaton.fleet.client.AcknowledgedRow;
import io.pgbaton.fleet.client.WriteClient;
import io.pgbaton.fleet.client.WriteGap;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.fleet.run.Fleet;
import io.pgbaton.fleet.run.Host;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Records the timeline of one failure until the cluster has recovered: observations of the servers and the client,
/// and pgbaton's events.
public final class FailureRecorder {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /// Events that add no information to the timeline.
    private static final List<String> OMITTED_EVENTS =
            List.of(EventKind.CHILD_NODE_DISCONNECT.wireName(), EventKind.REQUEST_ACCEPTED.wireName());

    private final Fleet fleet;
    private final ClusterPlan cluster;
    private final WriteClient writer;
    private final Clock clock;
    private final List<TimedNote> notes = new ArrayList<>();
    private final Instant startedAt;
    private final long startNanos;

    public FailureRecorder(Fleet fleet, ClusterPlan cluster, WriteClient writer, Clock clock) {
        this.fleet = fleet;
        this.cluster = cluster;
        this.writer = writer;
        this.clock = clock;
        this.startedAt = clock.instant();
        this.startNanos = System.nanoTime();
    }

    public Instant startedAt() {
        return startedAt;
    }

    public long startNanos() {
        return startNanos;
    }

    /// Adds an observation at the current time.
    public void note(String source, String text) {
        notes.add(new TimedNote(millis(), source, text));
    }

    public long millis() {
        return (System.nanoTime() - startNanos) / 1_000_000;
    }

    public void await(String what, BooleanSupplier condition) {
        if (!Deadline.in(TIMEOUT).await(condition)) {
            throw timedOut(what);
        }
    }

    /// Waits until `look` returns a value.
    public <T> T awaitFound(String what, Supplier<Optional<T>> look) {
        return Deadline.in(TIMEOUT).awaitFound(look).orElseThrow(() -> timedOut(what));
    }

    private static FleetException timedOut(String what) {
        return new FleetException("Timed out after " + TIMEOUT.toSeconds() + " s waiting for " + what);
    }

    /// Waits for a primary other than `old`. Does not query the servers until the client has written to the new
    /// one, because new connections would take CPU time from the failover.
    public NodePlan awaitSuccessorOf(NodePlan old) {
        await("acknowledged writes on a server other than " + old.name(), () -> {
            List<AcknowledgedRow> log = writer.log();
            return !log.isEmpty()
                    && log.getLast().atNanos() > startNanos
                    && !log.getLast().node().equals(old.name());
        });
        return awaitFound("a primary of " + cluster.name() + " other than " + old.name(), () -> successorOf(old));
    }

    private Optional<NodePlan> successorOf(NodePlan old) {
        return cluster.nodes().stream()
                .filter(node -> !node.equals(old))
                .filter(node -> fleet.servers()
                        .snapshot(node)
                        .filter(ServerSnapshot::isPrimary)
                        .isPresent())
                .findFirst();
    }

    public void awaitHealthy() {
        await(
                "a primary of " + cluster.name() + " with every standby streaming",
                () -> fleet.servers().isFullyStreaming(cluster));
    }

    /// Waits for 20 consecutive writes on `node`, so that the write gap has an end.
    public void awaitWritesOn(NodePlan node) {
        await("acknowledged writes on " + node.label(), () -> {
            List<AcknowledgedRow> log = writer.log();
            return log.size() > 20
                    && log.subList(log.size() - 20, log.size()).stream()
                            .allMatch(row -> row.node().equals(node.name()));
        });
    }

    /// Returns the simulated host of `node`.
    public Host host(NodePlan node) {
        return fleet.host(node);
    }

    /// Returns the longest write gap since the failure started.
    public WriteGap gap() {
        return WriteGap.longest(writer.log(), startNanos, System.nanoTime())
                .orElseThrow(() -> new FleetException("The client wrote no rows"));
    }

    /// Returns the observations and pgbaton's events in chronological order.
    public List<TimedNote> timeline() {
        List<TimedNote> timeline = new ArrayList<>(notes);
        WriteGap gap = gap();
        timeline.add(new TimedNote(
                since(gap.before()),
                "client",
                "last acknowledged write, on " + gap.before().node()));
        timeline.add(new TimedNote(
                since(gap.after()),
                "client",
                "first acknowledged write on " + gap.after().node() + ", after a gap of " + gap.millis() + " ms"));
        for (ClusterEvent event : new MonitorApi(fleet.login()).events(cluster.name(), 200)) {
            if (!event.at().isBefore(startedAt)
                    && !OMITTED_EVENTS.contains(event.subject().kind())) {
                timeline.add(new TimedNote(
                        Duration.between(startedAt, event.at()).toMillis(),
                        event.subject().kind(),
                        event.outcome().details()));
            }
        }
        timeline.sort(Comparator.comparingLong(TimedNote::millis));
        return timeline;
    }

    public Instant now() {
        return clock.instant();
    }

    private long since(AcknowledgedRow row) {
        return (row.atNanos() - startNanos) / 1_000_000;
    }
}
