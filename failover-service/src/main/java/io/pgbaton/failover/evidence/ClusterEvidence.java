package io.pgbaton.failover.evidence;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.Boot;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Marker;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.PrimaryPosition;
import io.pgbaton.contracts.report.Report;
import io.pgbaton.contracts.report.ViewOffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The reports from one cluster's nodes.
///
/// `nodes` is sorted by ID, so that every process reaches the same decision. `earlierPositions` are the WAL
/// positions from before this instance took over.
public record ClusterEvidence(
        List<NodeEvidence> nodes,
        Barrier barrier,
        Renewal renewal,
        ClusterTraffic traffic,
        Map<NodeId, EarlierPosition> earlierPositions,
        StoredViews storedViews) {

    /// A WAL position and the agent that reported it. `replayed` includes the agent's earlier processes, because a
    /// host that is reverted to a snapshot starts a new one.
    public record EarlierPosition(String boot, Heartbeat.Wal wal, LastHeartbeat.@Nullable Replayed replayed) {}

    public ClusterEvidence {
        nodes = List.copyOf(nodes);
        earlierPositions = Map.copyOf(earlierPositions);
    }

    public static ClusterEvidence none(MonotonicTime renewed) {
        return new ClusterEvidence(
                List.of(),
                new Barrier.None(),
                Renewal.at(renewed),
                new ClusterTraffic(renewed, false),
                Map.of(),
                StoredViews.NONE);
    }

    /// Restarts the silence of every node.
    public ClusterEvidence renewed(MonotonicTime now) {
        return renewed(Renewal.at(now), now);
    }

    /// Restarts the silence of every node at the times of `next`.
    public ClusterEvidence renewed(Renewal next, MonotonicTime now) {
        return new ClusterEvidence(
                nodes, new Barrier.None(), next, new ClusterTraffic(now, false), earlierPositions, storedViews);
    }

    public ClusterEvidence with(Report report, MonotonicTime now) {
        return switch (report) {
            case Heartbeat heartbeat -> withHeartbeat(heartbeat, now);
            case NodeDescribed described -> changed(described.node(), node -> node.with(described, now));
            case FreezeAnswer answer -> changed(answer.node(), node -> node.with(answer, now));
            case Marker marker -> with(marker, now);
            case ViewOffer offer -> with(storedViews.with(offer));
        };
    }

    public ClusterEvidence with(StoredViews views) {
        return new ClusterEvidence(nodes, barrier, renewal, traffic, earlierPositions, views);
    }

    /// Records only the WAL position of a heartbeat from before this instance took over.
    public ClusterEvidence withEarlierPosition(Heartbeat heartbeat) {
        Heartbeat.Wal wal = heartbeat.server().wal();
        if (wal == null) {
            return this;
        }
        String boot = heartbeat.beat().boot();
        LastHeartbeat.Replayed known = Optional.ofNullable(earlierPositions.get(heartbeat.node()))
                .filter(earlier -> installation(earlier.boot()).equals(installation(boot)))
                .map(EarlierPosition::replayed)
                .orElse(null);
        Map<NodeId, EarlierPosition> more = new HashMap<>(earlierPositions);
        more.put(heartbeat.node(), new EarlierPosition(boot, wal, LastHeartbeat.Replayed.after(known, heartbeat)));
        return new ClusterEvidence(nodes, barrier, renewal, traffic, more, storedViews);
    }

    private static Optional<String> installation(String boot) {
        return Boot.of(boot).map(Boot::installation);
    }

    /// Returns the last WAL position of `node` that this service has read.
    public Optional<Heartbeat.Wal> lastWal(NodeId node) {
        return of(node).lastHeartbeat()
                .map(LastHeartbeat::wal)
                .or(() -> Optional.ofNullable(earlierPositions.get(node)).map(EarlierPosition::wal));
    }

    /// Returns the positions that `node` is known to have replayed, before and since this instance took over.
    public Stream<PrimaryPosition> replayed(NodeId node) {
        return Stream.concat(
                        Optional.ofNullable(earlierPositions.get(node)).map(EarlierPosition::replayed).stream(),
                        of(node).lastHeartbeat().map(LastHeartbeat::replayed).stream())
                .map(LastHeartbeat.Replayed::position);
    }

    /// Only a heartbeat from the current agent process shows that the node is alive (rule D2).
    private ClusterEvidence withHeartbeat(Heartbeat heartbeat, MonotonicTime now) {
        NodeId node = heartbeat.node();
        ClusterEvidence known = afterStall(now);
        ClusterEvidence next = known.changed(node, evidence -> evidence.with(heartbeat, now));
        boolean withSecondAgent =
                !Objects.equals(known.of(node).secondAgent(), next.of(node).secondAgent());
        return withSecondAgent ? next.read(now) : next.reported(node, now);
    }

    /// Applies the last of a node's unchanged heartbeats, which arrived without a stall. The final `onTime` of them
    /// were punctual.
    public ClusterEvidence withRepeated(Heartbeat heartbeat, long onTime, MonotonicTime at) {
        return changed(heartbeat.node(), node -> node.withRepeated(heartbeat, onTime, at))
                .reported(heartbeat.node(), MonotonicTime.later(traffic.last(), at));
    }

    /// Records a report from an agent that is not registered for its node. It only shows that Kafka is working.
    public ClusterEvidence withSecondAgent(Report report, MonotonicTime now) {
        ClusterEvidence known = afterStall(now);
        return switch (report) {
            case Heartbeat heartbeat ->
                known.changed(heartbeat.node(), node -> node.withSecondAgent(heartbeat, now))
                        .read(now);
            case NodeDescribed described ->
                known.changed(described.node(), node -> node.withSecondAgent(described, now))
                        .read(now);
            case FreezeAnswer _, Marker _, ViewOffer _ -> known;
        };
    }

    /// Applies a view that registers a new agent for `node`.
    public ClusterEvidence replaced(NodeId node, MonotonicTime now) {
        return changed(node, evidence -> evidence.replaced(now));
    }

    /// Discards the reports of `node`. Leases count as renewed, because its silence is then unknown.
    public ClusterEvidence discarding(NodeId node, MonotonicTime now) {
        return changed(node, _ -> NodeEvidence.none(node)).renewed(now);
    }

    /// Keeps only the earlier positions from agents that `view` registers.
    public ClusterEvidence withPositionsAdmittedBy(ClusterView view) {
        Map<NodeId, EarlierPosition> kept = new HashMap<>(earlierPositions);
        kept.entrySet()
                .removeIf(entry -> !view.admits(entry.getKey(), entry.getValue().boot()));
        return new ClusterEvidence(nodes, barrier, renewal, traffic, kept, storedViews);
    }

    private ClusterEvidence read(MonotonicTime now) {
        return new ClusterEvidence(nodes, barrier, renewal, traffic.read(now), earlierPositions, storedViews);
    }

    /// A claim is treated as a heartbeat (rule L1c): it restarts the silence and voids its proof.
    public ClusterEvidence claimed(NodeId node, MonotonicTime now) {
        ClusterEvidence known = changed(node, evidence -> evidence.withClaim(now));
        return new ClusterEvidence(
                known.nodes, barrier.afterHeartbeat(node), renewal, traffic, earlierPositions, storedViews);
    }

    /// Simulates a proven silence of `node` since `last`. For what-if analysis only.
    public ClusterEvidence silentSince(NodeId node, MonotonicTime last) {
        ClusterEvidence silent = changed(node, known -> known.silentSince(last));
        return new ClusterEvidence(
                silent.nodes, new Barrier.Passed(node), Renewal.at(last), traffic, earlierPositions, storedViews);
    }

    /// Prepares for a heartbeat or marker that is read `lag` late, so that the delay does not count as a stall.
    public ClusterEvidence excusing(Duration lag, MonotonicTime now) {
        return traffic.wasStalled(now)
                ? new ClusterEvidence(nodes, barrier, renewal, traffic.excusing(lag), earlierPositions, storedViews)
                : this;
    }

    private ClusterEvidence afterStall(MonotonicTime now) {
        return traffic.wasStalled(now) ? renewed(renewal.afterStall(now), now) : this;
    }

    /// The service's own marker ends a stall only once. If the next marker also arrives with no other record, Kafka
    /// is working and the nodes are down.
    private ClusterEvidence with(Marker marker, MonotonicTime now) {
        if (!barrier.awaits(marker)) {
            return this;
        }
        if (traffic.wasStalled(now) && !traffic.ownMarker()) {
            return new ClusterEvidence(
                    nodes,
                    new Barrier.None(),
                    renewal.afterStall(now),
                    traffic.readMarker(now),
                    earlierPositions,
                    storedViews);
        }
        return new ClusterEvidence(
                nodes, barrier.passed(), renewal, traffic.readMarker(now), earlierPositions, storedViews);
    }

    private ClusterEvidence reported(NodeId node, MonotonicTime now) {
        return new ClusterEvidence(
                nodes, barrier.afterHeartbeat(node), renewal, traffic.read(now), earlierPositions, storedViews);
    }

    public ClusterEvidence barrierSent(NodeId silent, Marker marker, MonotonicTime now) {
        return new ClusterEvidence(
                nodes, barrier.sent(silent, marker, now), renewal, traffic, earlierPositions, storedViews);
    }

    private ClusterEvidence changed(NodeId node, UnaryOperator<NodeEvidence> change) {
        List<NodeEvidence> all = new ArrayList<>(nodes);
        int index = indexOf(node);
        if (index >= 0) {
            all.set(index, change.apply(nodes.get(index)));
        } else {
            all.add(change.apply(NodeEvidence.none(node)));
            all.sort(Comparator.comparing(NodeEvidence::node));
        }
        return new ClusterEvidence(all, barrier, renewal, traffic, earlierPositions, storedViews);
    }

    public NodeEvidence of(NodeId node) {
        int index = indexOf(node);
        return index < 0 ? NodeEvidence.none(node) : nodes.get(index);
    }

    private int indexOf(NodeId node) {
        for (int index = 0; index < nodes.size(); index++) {
            if (nodes.get(index).node().equals(node)) {
                return index;
            }
        }
        return -1;
    }

    /// How long ago the last record of this node was read, or the last Kafka stall ended.
    public Duration silence(NodeId node, MonotonicTime now) {
        return now.since(of(node).lastActivity()
                .map(activity -> MonotonicTime.later(activity, renewal.assumed()))
                .orElse(renewal.assumed()));
    }

    /// As [#silence], but a Kafka stall is no excuse. Valid only for the primary.
    public Duration silenceAcrossStalls(NodeId primary, Duration lease, MonotonicTime now) {
        return now.since(of(primary).lastPossibleRenewal(renewal.possible(), lease));
    }

    /// Whether `node` has been silent for `atLeast` while heartbeats of other nodes kept arriving.
    public boolean isOnlySilent(NodeId node, Duration atLeast, MonotonicTime now) {
        return silence(node, now).compareTo(atLeast) >= 0 && !traffic.wasStalled(now) && !traffic.ownMarker();
    }

    /// The time after which the absence of further records counts as a stall.
    public MonotonicTime trafficUntil() {
        return traffic.stalledFrom();
    }

    public boolean isSilenceProven(NodeId node) {
        return barrier instanceof Barrier.Passed(NodeId silent) && silent.equals(node);
    }

    /// The highest term that any node has promised or fenced.
    public Term highestPromise() {
        return nodes.stream()
                .flatMap(node -> node.heartbeat().stream())
                .map(Heartbeat::standing)
                .map(standing -> Term.highest(standing.promised(), standing.fenced()))
                .reduce(Term.NONE, Term::highest);
    }
}
