package io.pgbaton.fleet.load;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.report.PrimaryPosition;
import io.pgbaton.credentials.signing.RecordSigner;
import io.pgbaton.fleet.FleetException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Three simulated agents in three zones, at default settings. The primary fails at most once. One standby is
/// ahead of the other, so that a wrong choice is detected.
final class LoadCluster {

    static final Duration LEASE = Duration.ofSeconds(3);
    static final Duration HEARTBEAT = Duration.ofMillis(500);

    private static final int NODES = 3;
    private static final int BEATS_PER_DESCRIPTION = 20;
    private static final long WAL_PER_BEAT = 8192;
    private static final long BEATS_PER_POSITION_CLAIM = PrimaryPosition.PRECISION_BYTES / WAL_PER_BEAT;

    private final LoadProducer kafka;
    private final NodeId inFailingZone;
    private final NodeId best;
    private final List<LoadAgent> agents = new ArrayList<>();
    private ClusterView view;
    private long beats;
    private long written = 0x1000_0000L;
    private long outages;
    private long nextPositionClaim = Long.MAX_VALUE;
    private @Nullable Long failedAt;
    private @Nullable Term deferredElection;
    private @Nullable Duration decidedAfter;
    private boolean wrongPromotion;
    private boolean needlessElection;
    private int moves;

    LoadCluster(int number, LoadSigners signers, LoadProducer kafka) {
        ClusterId id = new ClusterId("load-%06d".formatted(number));
        this.kafka = kafka;
        this.beats = Math.floorMod(id.hashCode(), BEATS_PER_DESCRIPTION);
        this.inFailingZone = new NodeId(1 + number % NODES);
        this.best = new NodeId(inFailingZone.value() == NODES ? 2 : NODES);
        for (int each = 1; each <= NODES; each++) {
            NodeId node = new NodeId(each);
            RecordSigner signer = signers.agent(id, node);
            agents.add(new LoadAgent(id, node, HEARTBEAT, (topic, value) -> kafka.publish(signer, topic, id, value)));
        }
        this.view = LoadAgent.firstView(agents);
    }

    synchronized ClusterId id() {
        return view.cluster();
    }

    /// Writes the current view, as a failover service does once a day (rule O5).
    synchronized void writeView(RecordSigner service) {
        kafka.publish(
                service,
                Topic.DECISIONS,
                id(),
                JsonCodec.write(
                        new Decision.ViewChanged(view, view.version() - 1, Reason.VIEW_REPEATED, "Simulated cluster")));
        kafka.publish(service, Topic.VIEWS, id(), JsonCodec.write(view));
    }

    /// Called once per heartbeat interval.
    synchronized void beat() {
        beats++;
        written += failedAt == null ? WAL_PER_BEAT : 0;
        for (LoadAgent agent : agents) {
            agent.advanceTo(agent.isWritable() || agent.node().equals(best) ? written : written - WAL_PER_BEAT);
            agent.tick(beats, failedAt == null || decidedAfter != null);
            if (beats % BEATS_PER_DESCRIPTION == 0) {
                agent.describe();
            }
            if (agent.isWritable() && (isPositionDue() || outages != kafka.outages())) {
                nextPositionClaim = Math.max(nextPositionClaim, beats + BEATS_PER_POSITION_CLAIM);
                outages = kafka.outages();
                agent.claim(view.term());
            }
        }
        if (deferredElection != null && haveGrantsExpired()) {
            promise(deferredElection);
        }
    }

    /// A primary publishes its position in claims for as long as a lost standby is electable (rule F5b).
    private boolean isPositionDue() {
        return beats >= nextPositionClaim
                && view.member(inFailingZone)
                        .filter(ClusterView.Member::electable)
                        .isPresent();
    }

    synchronized void read(Decision decision) {
        if (!(decision instanceof Decision.Claim) && decision.basedOn() != view.version()) {
            return;
        }
        switch (decision) {
            case Decision.ViewChanged changed -> {
                moves += changed.view().primary().equals(view.primary()) ? 0 : 1;
                view = changed.view();
                agents.forEach(agent -> agent.adopt(view.version()));
            }
            case Decision.Freeze freeze -> freeze(freeze);
            case Decision.Promote promote -> promote(promote);
            case Decision.Inspect _ -> {}
            case Decision.Claim claim -> {
                if (view.phase() instanceof Phase.Promoting
                        && view.isPrimary(claim.node())
                        && view.term().equals(claim.term())) {
                    agent(claim.node()).ifPresent(agent -> agent.lead(claim.term()));
                }
            }
            case Decision.Follow follow -> agent(follow.node()).ifPresent(agent -> agent.follow(view.reign()));
            case Decision.Rejoin rejoin -> agent(rejoin.node()).ifPresent(agent -> agent.follow(view.reign()));
            case Decision.Fence fence
            when view.isEvacuated(fence.node()) -> {
                failedAt = System.nanoTime();
                agent(fence.node()).ifPresent(LoadAgent::fence);
            }
            case Decision.Fence _, Decision.Clone _, Decision.Start _, Decision.Stop _, Decision.Serve _ ->
                throw new FleetException("Unexpected command without an operator request: " + decision);
        }
    }

    private void freeze(Decision.Freeze freeze) {
        if (!hasWriter() && (freeze.released() || haveGrantsExpired())) {
            promise(freeze.term());
            return;
        }
        needlessElection |= hasWriter();
        deferredElection = hasWriter() ? null : freeze.term();
        agents.forEach(agent -> agent.reportAlive(freeze.term()));
    }

    private void promise(Term term) {
        deferredElection = null;
        agents.forEach(agent -> agent.promise(term));
    }

    private void promote(Decision.Promote promote) {
        wrongPromotion |= !promote.node().equals(failedAt == null ? LoadAgent.FIRST_PRIMARY : best);
        if (failedAt != null && decidedAfter == null) {
            decidedAfter = Duration.ofNanos(System.nanoTime() - failedAt);
        }
        agent(promote.node()).ifPresent(agent -> agent.claim(promote.term()));
    }

    private boolean haveGrantsExpired() {
        return failedAt != null && System.nanoTime() - failedAt >= LEASE.toNanos();
    }

    private boolean hasWriter() {
        return agents.stream().anyMatch(LoadAgent::isWritable);
    }

    private Optional<LoadAgent> agent(NodeId node) {
        return agents.stream().filter(agent -> agent.node().equals(node)).findFirst();
    }

    boolean hasPrimaryInFailingZone() {
        return inFailingZone.equals(LoadAgent.FIRST_PRIMARY);
    }

    synchronized void crashPrimary() {
        failedAt = System.nanoTime();
        agents.getFirst().crash();
    }

    /// Silences one node.
    synchronized void loseZone() {
        agents.removeIf(agent -> agent.node().equals(inFailingZone));
        if (hasPrimaryInFailingZone()) {
            failedAt = System.nanoTime();
        } else {
            nextPositionClaim = beats + 2;
        }
    }

    /// The time from the primary's failure until its successor read the promote command.
    synchronized Optional<Duration> decidedAfter() {
        return Optional.ofNullable(decidedAfter);
    }

    /// Whether the cluster has a primary, and exactly the running nodes are electable.
    synchronized boolean isSettled() {
        return view.phase() instanceof Phase.Steady
                && hasWriter()
                && view.members().stream()
                        .allMatch(member -> member.electable()
                                == (agent(member.node()).isPresent() && !view.isEvacuated(member.node())));
    }

    synchronized ClusterView view() {
        return view;
    }

    /// How often the primary has changed.
    synchronized int moves() {
        return moves;
    }

    synchronized boolean hadWrongPromotion() {
        return wrongPromotion;
    }

    synchronized boolean hadNeedlessElection() {
        return needlessElection;
    }

    @Override
    public synchronized String toString() {
        return id() + " in " + view.phase() + " of term " + view.term() + ", primary "
                + view.reign().primary() + ", electable "
                + view.members().stream().map(ClusterView.Member::electable).toList();
    }
}
