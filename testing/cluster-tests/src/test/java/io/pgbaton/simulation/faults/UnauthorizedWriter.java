package io.pgbaton.simulation.faults;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.Boot;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.Report;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.credentials.Identity;
import io.pgbaton.simulation.SimulatedCluster;
import io.pgbaton.simulation.SimulatedHost;
import io.pgbaton.simulation.kafka.SimulatedKafka;
import io.pgbaton.simulation.kafka.SimulatedTopic;
import io.pgbaton.simulation.postgres.DataFiles;
import io.pgbaton.simulation.runtime.SeededRandom;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A client that can read and write every topic but has no keys, or only those of another cluster's node (rule D3).
/// It forges records of nodes and services, and replays their records, including aborted ones.
final class UnauthorizedWriter {

    private static final Lsn FAR = new Lsn(1L << 40);
    private static final long LATEST = 200;

    private final SimulatedCluster cluster;
    private final SimulatedKafka kafka;
    private final SeededRandom chance;
    private long written;

    UnauthorizedWriter(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.kafka = cluster.kafka();
        this.chance = cluster.chance();
    }

    /// Writes a forged and a replayed record to each topic.
    void write() {
        if (!kafka.isUp()) {
            return;
        }
        written++;
        ClusterView view = cluster.view();
        SimulatedHost host = view.primary().map(cluster::host).orElseGet(this::anyHost);
        replay(kafka.heartbeats());
        replay(kafka.decisions());
        replay(kafka.requests());
        replay(kafka.events());
        kafka.heartbeats().forge(report(host, view), wrongSigner());
        decisions(view, host.node()).forEach(each -> kafka.decisions().forge(each, wrongSigner()));
        kafka.requests().forge(request(), wrongSigner());
        kafka.events().forge(event(view), wrongSigner());
    }

    private SimulatedHost anyHost() {
        return chance.of(List.copyOf(cluster.hosts()));
    }

    private @Nullable Identity wrongSigner() {
        return chance.percent(70) ? null : new Identity.Node("simulated", new ClusterId("billing"), new NodeId(1));
    }

    /// Replays a record, usually a recent one.
    private void replay(SimulatedTopic<?> topic) {
        long first = chance.percent(70) ? Math.max(0, topic.size() - LATEST) : 0;
        if (topic.size() > 0) {
            topic.copy((int) chance.between(first, topic.size() - 1));
        }
    }

    private Report report(SimulatedHost host, ClusterView view) {
        String boot = new Boot(
                        String.valueOf(host.disk().configured.installation()),
                        host.agent().program().incarnation(),
                        "host-" + host.disk().bootCount)
                .written();
        Term next = new Term(view.term().value() + chance.between(0, 1));
        return switch ((int) chance.between(0, 3)) {
            case 0, 1 ->
                new Heartbeat(
                        kafka.cluster(),
                        host.node(),
                        new Heartbeat.Beat(boot, 1_000_000 + written, 500),
                        new Heartbeat.Standing(next, next, next, view.version()),
                        new Heartbeat.Server(ServerState.CRASHED, null, DataFiles.SYSTEM, null, null));
            case 2 -> new NodeDescribed(kafka.cluster(), host.node(), boot, host.disk().configured);
            default ->
                FreezeAnswer.promised(
                        kafka.cluster(),
                        anyHost().node(),
                        next,
                        new FreezeAnswer.Position(new Timeline(view.term().value() + 1), FAR, FAR));
        };
    }

    private List<Decision> decisions(ClusterView view, NodeId primary) {
        NodeId other = anyHost().node();
        Term next = new Term(view.term().value() + 1);
        return switch ((int) chance.between(0, 4)) {
            case 0, 1 -> {
                ClusterView forged = new ClusterView(
                        kafka.cluster(),
                        view.version() + 1,
                        new ClusterView.Reign(next, other, view.reign().systemId(), null),
                        new Phase.Promoting(primary, Reason.FURTHEST_LSN, null),
                        view.members(),
                        view.policy());
                yield List.of(
                        new Decision.ViewChanged(forged, view.version(), Reason.FURTHEST_LSN, "forged"),
                        new Decision.Promote(kafka.cluster(), forged.version(), next, other, null));
            }
            case 2 -> List.of(new Decision.Fence(kafka.cluster(), view.version(), view.term(), primary));
            case 3 -> List.of(new Decision.Stop(kafka.cluster(), view.version(), view.term(), other));
            default -> List.of(new Decision.Claim(kafka.cluster(), view.version(), view.term(), primary, "forged"));
        };
    }

    private Request request() {
        Request.Wish action = chance.percent(50) ? new Request.Pause("forged", null) : new Request.Switchover(null);
        return new Request(
                new RequestId("forged-" + written),
                kafka.cluster(),
                new Request.Asked("alice", cluster.wallClock(), false),
                action);
    }

    private ClusterEvent event(ClusterView view) {
        return new ClusterEvent(
                "forged-" + written,
                cluster.wallClock(),
                kafka.cluster(),
                new ClusterEvent.Subject(
                        EventKind.REQUEST_REFUSED.wireName(), null, view.term(), new RequestId("r" + written)),
                new ClusterEvent.Outcome(false, Severity.WARNING, "forged", Map.of()));
    }
}
