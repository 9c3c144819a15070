package io.pgbaton.failover.evidence;

import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Marker;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.Report;
import io.pgbaton.contracts.report.ViewOffer;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/// The reports from one cluster's nodes.
///
/// `renewed` is when this service caught up with Kafka. Every lease is treated as renewed at that time, because
/// earlier heartbeats may have been missed (rule O1). `nodes` is sorted by ID, so that every process reaches the
/// same decision. `earlierPositions` are the WAL positions from before this instance took over.
public record ClusterEvidence(
        Map<NodeId, NodeEvidence> nodes,
        Barrier barrier,
        MonotonicTime renewed,
        BusActivity busActivity,
        Map<NodeId, Heartbeat.Wal> earlier,
        StoredViews storedViews) {

    public ClusterEvidence {
        nodes = Collections.unmodifiableMap(new TreeMap<>(nodes));
        earlier = Map.copyOf(earlier);
    }

    public static ClusterEvidence none(MonotonicTime renewed) {
        return new ClusterEvidence(
                Map.of(), new Barrier.None(), renewed, new BusActivity(renewed, false), Map.of(), StoredViews.NONE);
    }

    /// Restarts the silence of every node.
    public ClusterEvidence renewed(MonotonicTime now) {
        return new ClusterEvidence(nodes, new Barrier.None(), now, new BusActivity(now, false), earlier, storedViews);
    }

    /// Every heartbeat sent after `since` has been read, so a silence can have started then.
    public ClusterEvidence readSince(MonotonicTime since) {
        return new ClusterEvidence(nodes, barrier, since, busActivity, earlier, storedViews);
    }

    public ClusterEvidence with(Report report, MonotonicTime now) {
        return switch (report) {
            case Heartbeat heartbeat -> beaten(heartbeat, now);
            case NodeDescribed described -> changed(described.node(), node -> node.with(described, now));
            case FreezeAnswer answer -> changed(answer.node(), node -> node.with(answer, now));
            case Marker marker -> with(marker, now);
            case ViewOffer offer -> with(storedViews.with(offer));
        };
    }

    public ClusterEvidence with(StoredViews views) {
        return new ClusterEvidence(nodes, barrier, renewed, busActivity, earlier, views);
    }

    /// Records only the WAL position of a heartbeat from before this instance took over.
    public ClusterEvidence saidBefore(Heartbeat heartbeat) {
        Heartbeat.Wal wal = heartbeat.server().wal();
        if (wal == null) {
            return this;
        }
        Map<NodeId, Heartbeat.Wal> more = new HashMap<>(earlier);
        more.put(heartbeat.node(), wal);
        return new ClusterEvidence(nodes, barrier, renewed, busActivity, more, storedViews);
    }

    /// Returns the last WAL position of `node` that this service has read.
    public Optional<Heartbeat.Wal> lastWal(NodeId node) {
        return of(node).heard().map(LastHeartbeat::wal).or(() -> Optional.ofNullable(earlier.get(node)));
    }

    /// Only a heartbeat from the current agent process shows that the node is alive (rule D2).
    private ClusterEvidence beaten(Heartbeat heartbeat, MonotonicTime now) {
        NodeId node = heartbeat.node();
        ClusterEvidence known = afterStillness(now);
        ClusterEvidence next = known.changed(node, evidence -> evidence.with(heartbeat, now));
        boolean withSecondAgent =
                !Objects.equals(known.of(node).secondAgent(), next.of(node).secondAgent());
        return withSecondAgent ? next.read(now) : next.spoken(node, now);
    }

    /// Records a report from an agent that is not registered for its node. It only shows that Kafka is working.
    public ClusterEvidence withSecondAgent(Report report, MonotonicTime now) {
        ClusterEvidence known = afterStillness(now);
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

    private ClusterEvidence read(MonotonicTime now) {
        return new ClusterEvidence(nodes, barrier, renewed, busActivity.read(now), earlier, storedViews);
    }

    /// A claim is treated as a heartbeat (rule L1c): it restarts the silence and voids its proof.
    public ClusterEvidence claimed(NodeId node, MonotonicTime now) {
        ClusterEvidence known = changed(node, evidence -> evidence.claiming(now));
        return new ClusterEvidence(known.nodes, barrier.heard(node), renewed, busActivity, earlier, storedViews);
    }

    /// Simulates a proven silence of `node` since `last`. For what-if analysis only.
    public ClusterEvidence silentSince(NodeId node, MonotonicTime last) {
        ClusterEvidence silent = changed(node, known -> known.silentSince(last));
        return new ClusterEvidence(silent.nodes, new Barrier.Passed(node), last, busActivity, earlier, storedViews);
    }

    private ClusterEvidence afterStillness(MonotonicTime now) {
        return busActivity.wasStill(now) ? renewed(now) : this;
    }

    /// The service's own marker ends a stall only once. If the next marker also arrives with no other record, Kafka
    /// is working and the nodes are down.
    private ClusterEvidence with(Marker marker, MonotonicTime now) {
        if (!barrier.awaits(marker)) {
            return this;
        }
        if (busActivity.wasStill(now) && !busActivity.ownMarker()) {
            return new ClusterEvidence(
                    nodes, new Barrier.None(), now, busActivity.readMarker(now), earlier, storedViews);
        }
        return new ClusterEvidence(nodes, barrier.passed(), renewed, busActivity.readMarker(now), earlier, storedViews);
    }

    private ClusterEvidence spoken(NodeId node, MonotonicTime now) {
        return new ClusterEvidence(nodes, barrier.heard(node), renewed, busActivity.read(now), earlier, storedViews);
    }

    public ClusterEvidence barrierSent(NodeId silent, Marker marker, MonotonicTime now) {
        return new ClusterEvidence(
                nodes, barrier.sent(silent, marker, now), renewed, busActivity, earlier, storedViews);
    }

    private ClusterEvidence changed(NodeId node, UnaryOperator<NodeEvidence> change) {
        Map<NodeId, NodeEvidence> all = new TreeMap<>(nodes);
        all.put(node, change.apply(of(node)));
        return new ClusterEvidence(all, barrier, renewed, busActivity, earlier, storedViews);
    }

    public NodeEvidence of(NodeId node) {
        NodeEvidence known = nodes.get(node);
        return known == null ? NodeEvidence.none(node) : known;
    }

    /// How long ago the last record of this node was read.
    public Duration silence(NodeId node, MonotonicTime now) {
        return now.since(of(node).lastSign()
                .map(sign -> MonotonicTime.later(sign, renewed))
                .orElse(renewed));
    }

    /// Whether `node` has been silent for `atLeast` while heartbeats of other nodes kept arriving.
    public boolean isOnlySilent(NodeId node, Duration atLeast, MonotonicTime now) {
        return silence(node, now).compareTo(atLeast) >= 0 && !busActivity.wasStill(now) && !busActivity.ownMarker();
    }

    public boolean isSilenceProven(NodeId node) {
        return barrier instanceof Barrier.Passed(NodeId silent) && silent.equals(node);
    }

    /// The highest term that any node has promised or fenced.
    public Term highestPromise() {
        return nodes.values().stream()
                .flatMap(node -> node.heartbeat().stream())
                .map(Heartbeat::standing)
                .map(standing -> Term.highest(standing.promised(), standing.fenced()))
                .reduce(Term.NONE, Term::highest);
    }
}
