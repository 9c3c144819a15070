package io.pgbaton.failover.run;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.report.Marker;
import io.pgbaton.contracts.request.RequestStatus;
import io.pgbaton.failover.decide.FailoverPolicy;
import io.pgbaton.failover.decide.state.ClusterState;
import io.pgbaton.failover.decide.state.DecisionResult;
import io.pgbaton.failover.decide.state.DecisionTime;
import io.pgbaton.failover.decide.state.FailoverEvent;
import io.pgbaton.failover.decide.state.FailoverRules;
import io.pgbaton.failover.decide.state.MemoryUpdate;
import io.pgbaton.failover.decide.state.OperationIndex;
import io.pgbaton.failover.evidence.MonotonicTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Holds the state of all clusters and makes the decisions for those whose partition this instance owns. One thread
/// reads and decides; other threads may call [#stateOf].
public final class DecisionLoop {

    private static final Logger LOG = LoggerFactory.getLogger(DecisionLoop.class);

    /// Keeps a turn short when thousands of clusters are due at once, so that reading continues.
    private static final int DECISIONS_PER_TURN = 250;

    /// After a gap of this length between turns, records may have been missed, so every proof of silence is void.
    private static final Duration STALL_THRESHOLD = Duration.ofSeconds(1);

    private final FailoverPolicy policy;
    private final FailoverRules rules;
    private final Ports ports;
    private final ReadModels readModels;
    private final Map<ClusterId, ClusterRun> clusters = new ConcurrentHashMap<>();
    private final Map<Integer, PartitionTransactions> partitions = new TreeMap<>();
    private final Map<ClusterId, ClusterView> recalled = new HashMap<>();
    private final Map<Integer, List<ClusterRun>> byPartition = new TreeMap<>();
    private final Map<Integer, PartitionBarrier> barriers = new TreeMap<>();
    private final OperationIndex operations = new OperationIndex();
    private final DecisionSchedule schedule = new DecisionSchedule();
    private @Nullable MonotonicTime lastTurn;

    /// The loop's connections to Kafka and the metrics.
    public record Ports(RecordSource bus, Journal journal, MarkerSender markers, Meters meters) {}

    /// The request status and the explanations that the HTTP API serves.
    public record ReadModels(RequestLedger ledger, ExplanationStore explanations) {

        private void onEvent(ClusterEvent event) {
            ledger.onEvent(event);
            explanations.onEvent(event);
        }
    }

    public DecisionLoop(FailoverRules rules, Ports ports, ReadModels readModels) {
        this.policy = new FailoverPolicy(rules, operations);
        this.rules = rules;
        this.ports = ports;
        this.readModels = readModels;
    }

    public Optional<ClusterState> stateOf(ClusterId cluster) {
        return Optional.ofNullable(clusters.get(cluster)).map(ClusterRun::snapshot);
    }

    /// Reports a request as running until [#stateOf] shows its effect. The completing event is in another topic
    /// than the view, and can be read first. Thread-safe.
    public RequestStatus consistentWithView(RequestStatus status) {
        ClusterRun cluster = clusters.get(status.cluster());
        return cluster != null && cluster.isAnswering(status.id())
                ? new RequestStatus(status.id(), status.cluster(), RequestStatus.State.RUNNING, status.steps())
                : status;
    }

    public OperationIndex operations() {
        return operations;
    }

    /// Returns the current views in no particular order. Thread-safe.
    public Stream<ClusterView> currentViews() {
        return clusters.values().stream().map(ClusterRun::view);
    }

    /// The last known view of every cluster, for [#remember] of the next run.
    public List<ClusterView> views() {
        Stream<ClusterView> current = clusters.values().stream().flatMap(cluster -> cluster.lastKnownView().stream());
        return Stream.concat(current, recalled.values().stream()).toList();
    }

    /// Keeps the views of an earlier run in case the decision log has lost them (rule O6). Call it before the first
    /// record.
    public void remember(Collection<ClusterView> views) {
        views.forEach(view -> recalled.put(view.cluster(), view));
    }

    /// The number of clusters whose agents are bound to a view that the decision log does not have. Thread-safe.
    public int awaitingRestore() {
        return (int)
                clusters.values().stream().filter(ClusterRun::awaitsRestore).count();
    }

    /// Whether any decision is being written or read back.
    public boolean isWriting() {
        return partitions.values().stream().anyMatch(PartitionTransactions::isWriting);
    }

    /// Whether the last turn left decisions for the next one.
    public boolean hasDueDecisions() {
        return lastTurn != null && schedule.hasDue(lastTurn);
    }

    /// The number of clusters, without the removed ones.
    public int size() {
        return (int) clusters.values().stream()
                .filter(cluster -> !cluster.view().wasRemoved())
                .count();
    }

    /// Applies one record. An exception affects only that record.
    public void read(Inbound inbound, MonotonicTime now) {
        try {
            apply(inbound, now);
        } catch (RuntimeException e) {
            ports.meters().unreadable();
            LOG.warn("Skipped an invalid record {}: {}", inbound, e.toString());
        }
    }

    private void apply(Inbound inbound, MonotonicTime now) {
        switch (inbound) {
            case Inbound.ReportIn(int partition, Marker marker) ->
                barrier(partition).read(marker, now);
            case Inbound.ReportIn(int partition, var report) ->
                contextOf(report.cluster(), partition, now).read(new FailoverEvent.ReportRead(report), now);
            case Inbound.PositionIn(int partition, var heartbeat) ->
                contextOf(heartbeat.cluster(), partition, now).read(new FailoverEvent.PositionRead(heartbeat), now);
            case Inbound.DecisionIn(int partition, Decision.ViewChanged change, var at) -> {
                if (contextOf(change.cluster(), partition, now).read(change, at, now)) {
                    operations.onView(change.view());
                } else {
                    ports.meters().refused();
                }
            }
            case Inbound.DecisionIn(int partition, var decision, var _) ->
                contextOf(decision.cluster(), partition, now).read(new FailoverEvent.DecisionRead(decision), now);
            case Inbound.RequestIn(int partition, var request) -> {
                operations.onRequest(request);
                if (readModels.ledger().onRequest(request)) {
                    contextOf(request.cluster(), partition, now).read(new FailoverEvent.RequestRead(request), now);
                }
            }
            case Inbound.EventIn(var event) -> {
                readModels.onEvent(event);
                operations.onEvent(event);
                ClusterRun known = clusters.get(event.cluster());
                RequestId answered = event.subject().request();
                if (known != null && answered != null) {
                    known.read(new FailoverEvent.RequestAnswered(answered), now);
                }
            }
        }
    }

    private ClusterRun contextOf(ClusterId cluster, int partition, MonotonicTime now) {
        return clusters.computeIfAbsent(cluster, name -> {
            ClusterState unknown = ClusterState.unknown(name, now);
            ClusterView earlier = recalled.remove(name);
            ClusterRun created = new ClusterRun(
                    partition, earlier == null ? unknown : unknown.recalling(earlier), schedule, ports.bus());
            of(partition).add(created);
            return created;
        });
    }

    /// Runs one iteration. Call it after all polled records have been applied.
    public void turn(DecisionTime now) {
        changeOwner(now.moment());
        if (lastTurn != null && now.moment().since(lastTurn).compareTo(STALL_THRESHOLD) >= 0) {
            renewAll(now.moment());
        }
        lastTurn = now.moment();
        settle(now.moment());
        for (ClusterId affected : operations.takeAffected()) {
            Optional.ofNullable(clusters.get(affected))
                    .ifPresent(run -> run.timer().changed(now.moment()));
        }
        if (ports.bus().hasLostViews()) {
            clusters.values().forEach(ClusterRun::requestRewrite);
        }
        for (ClusterRun cluster : schedule.takeDue(now.moment(), DECISIONS_PER_TURN)) {
            DecisionTime lagging = now.withLag(ports.bus().lag(cluster.partition()));
            if (isOwned(cluster) && !cluster.timer().postpone(cluster.rules(rules), lagging)) {
                DecisionTime time = now.withLag(lagging.lag().plus(schedule.congestion()));
                if (cluster.timer().isDue(cluster.rules(rules), time)) {
                    decideSafely(cluster, time);
                }
                rewriteView(cluster, time);
                cluster.timer().scheduleNext(cluster.rules(rules), time);
            }
        }
        barriers.values().forEach(barrier -> barrier.flush(now.moment()));
        partitions.values().forEach(partition -> partition.flush(ports.journal()));
    }

    /// Discards the pending work of lost partitions, and starts gained partitions as after a restart (rule O1).
    private void changeOwner(MonotonicTime now) {
        for (int partition : byPartition.keySet()) {
            PartitionTransactions before = partitions.get(partition);
            OptionalLong ownershipEpoch = ports.bus().ownershipEpoch(partition);
            boolean same = before == null
                    ? ownershipEpoch.isEmpty()
                    : ownershipEpoch.equals(OptionalLong.of(before.ownershipEpoch()));
            if (!same) {
                changeOwner(partition, ownershipEpoch, now);
            }
        }
    }

    private void changeOwner(int partition, OptionalLong ownershipEpoch, MonotonicTime now) {
        if (partitions.remove(partition) != null) {
            of(partition).forEach(cluster -> cluster.released(now));
        }
        ownershipEpoch.ifPresent(number -> {
            partitions.put(partition, new PartitionTransactions(partition, number));
            of(partition).forEach(cluster -> cluster.takenOver(cluster.rules(rules), now));
        });
    }

    private List<ClusterRun> of(int partition) {
        return byPartition.computeIfAbsent(partition, _ -> new ArrayList<>());
    }

    private boolean isOwned(ClusterRun cluster) {
        return partitions.containsKey(cluster.partition());
    }

    private void rewriteView(ClusterRun cluster, DecisionTime now) {
        cluster.viewToRewrite(now.instant())
                .map(view -> new DecisionResult(List.of(view), List.of(), MemoryUpdate.NONE, Optional.empty()))
                .ifPresent(result -> partition(cluster.partition()).add(cluster, result, now.moment()));
    }

    private void renewAll(MonotonicTime now) {
        clusters.values().forEach(cluster -> cluster.read(new FailoverEvent.CaughtUp(), now));
    }

    private void settle(MonotonicTime now) {
        Optional<Journal.Outcome> next = ports.journal().outcome();
        while (next.isPresent()) {
            Journal.Outcome outcome = next.get();
            PartitionTransactions partition = partitions.get(outcome.partition());
            if (partition != null) {
                partition.settle(outcome, ports.bus(), ports.meters(), now);
            }
            next = ports.journal().outcome();
        }
        partitions.values().forEach(partition -> partition.release(ports.bus(), now));
    }

    /// A failure in one cluster must not block decisions for the others.
    private void decideSafely(ClusterRun cluster, DecisionTime now) {
        try {
            decide(cluster, now);
        } catch (RuntimeException e) {
            cluster.failed(e, now.moment());
        }
    }

    private void decide(ClusterRun cluster, DecisionTime now) {
        DecisionResult result = policy.decide(cluster.state(), now);
        MonotonicTime since = cluster.timer().changedSince(now.moment());
        cluster.timer().decided(now.moment());
        result.barrier().ifPresent(silent -> barrier(cluster.partition()).join(cluster, silent, now.moment()));
        if (result.isEmpty()) {
            cluster.applyMemoryUpdate(result);
        } else {
            partition(cluster.partition()).add(cluster, result, since);
        }
    }

    private PartitionBarrier barrier(int partition) {
        return barriers.computeIfAbsent(partition, _ -> new PartitionBarrier(partition, ports.markers()));
    }

    private PartitionTransactions partition(int number) {
        return Objects.requireNonNull(partitions.get(number), "the partition is not owned");
    }
}
