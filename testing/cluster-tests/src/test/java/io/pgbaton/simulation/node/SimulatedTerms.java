package io.pgbaton.simulation.node;

import io.pgbaton.agent.decide.DecisionLog;
import io.pgbaton.agent.decide.OfflineRules;
import io.pgbaton.agent.decide.ProvisionalViews;
import io.pgbaton.agent.decide.TermConsent;
import io.pgbaton.agent.lease.Grants;
import io.pgbaton.agent.lease.LeaseClock;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.AgentReport;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.simulation.faults.Mutation;
import io.pgbaton.simulation.runtime.Network;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A thin shell around [ProvisionalViews] and [TermConsent] (rules T1, T2). It lasts for one run of the agent.
public final class SimulatedTerms {

    private static final long ROUND = 500_000_000L;

    private final AgentEnvironment env;
    private final SimulatedAgent agent;
    private final NodeDisk disk;
    private final NodeId self;
    private final long startedAt;
    private @Nullable ClusterView provisional;
    private long acknowledgedAt;
    private long waitingSince;
    private boolean listening;
    private Map<Term, Set<NodeId>> confirmedStopped = Map.of();

    SimulatedTerms(AgentEnvironment env, SimulatedAgent agent) {
        this.env = env;
        this.agent = agent;
        this.disk = env.host().disk();
        this.self = env.self().node();
        this.startedAt = agent.lease().now();
        this.acknowledgedAt = startedAt;
        this.waitingSince = startedAt;
        this.provisional = disk.view != null && disk.view.policy().provisional() != null ? disk.view : null;
    }

    void start() {
        listening = !disk.earlierRelease;
        if (listening) {
            round();
        }
    }

    DecisionLog effective(DecisionLog read) {
        if (provisional != null && read.view().term().isAtLeast(provisional.term())) {
            provisional = null;
        }
        return provisional == null ? read : read.under(provisional);
    }

    @Nullable
    ClusterView offlineView() {
        return listening
                        && !has(Mutation.NO_OFFLINE_START)
                        && agent.lease().now() - startedAt >= OfflineRules.KAFKA_TIMEOUT_MILLIS
                ? disk.view
                : null;
    }

    @Nullable
    AgentReport report() {
        return disk.earlierRelease && !has(Mutation.REPLAY_POSITION_TRUSTED)
                ? null
                : new AgentReport(
                        env.self().rules().heartbeat(),
                        agent.isStopping() && !has(Mutation.SHUTDOWN_NOT_ANNOUNCED),
                        agent.lease().isExcused(),
                        disk.detached,
                        env.host().server().files().target != null,
                        disk.view == null
                                ? List.of()
                                : disk.view.members().stream()
                                        .map(ClusterView.Member::node)
                                        .toList(),
                        0,
                        null,
                        null,
                        disk.earlierRelease ? null : Boolean.TRUE);
    }

    public boolean holdsLease() {
        return agent.lease().clock().begun();
    }

    public boolean isExcused() {
        return agent.lease().isExcused();
    }

    void acknowledged(long sentAt) {
        acknowledgedAt = Math.max(acknowledgedAt, sentAt);
    }

    /// Promotes this node in an emergency. The administrator confirms that the nodes in `stopped` are down.
    public void force(Set<NodeId> stopped) {
        List<NodeId> standbys =
                others(known()).stream().filter(node -> !stopped.contains(node)).toList();
        ClusterView view =
                ProvisionalViews.forced(known(), self, agent.standing().promised(), "root", standbys);
        confirmedStopped = Map.of(view.term(), stopped);
        askPeers(view, false, () -> respond(view, true, () -> {}));
    }

    private void round() {
        agent.program().after(ROUND, this::round);
        long now = agent.lease().now();
        LeaseClock lease = agent.lease().clock();
        ClusterView known = known();
        Optional<ClusterView> next =
                lease.leads() || agent.isStopping() || !agent.observed().runsAs(Role.STANDBY)
                        ? Optional.empty()
                        : ProvisionalViews.resumed(known, self, agent.standing());
        if (next.isEmpty()) {
            waitingSince = now;
        } else if (OfflineRules.isControlPlaneAbsent(known, now - acknowledgedAt, now - waitingSince)) {
            askPeers(next.get(), false, () -> respond(next.get(), true, () -> {}));
        }
        if (provisional != null && provisional.isPrimary(self) && lease.term().equals(provisional.term())) {
            ClusterView view = ProvisionalViews.completed(provisional, agent.lastHeartbeat());
            respond(view, true, () -> askPeers(view, true, () -> agent.lease().consented(view.term(), now - 1)));
        }
    }

    /// Runs `consented` when every required server has consented.
    private void askPeers(ClusterView view, boolean binding, Runnable consented) {
        Set<NodeId> awaited = new HashSet<>(others(view));
        awaited.removeAll(confirmedStopped.getOrDefault(view.term(), Set.of()));
        if (awaited.isEmpty() || has(Mutation.RESUMES_WITHOUT_CONSENT)) {
            consented.run();
        }
        Network network = env.world().network();
        Heartbeat own = agent.lastHeartbeat();
        for (NodeId node : others(view)) {
            String address = env.world().peers().address(node);
            Runnable counted = agent.program().callback(() -> {
                if (awaited.remove(node) && awaited.isEmpty()) {
                    consented.run();
                }
            });
            network.sendOnce(
                    env.host().address(),
                    address,
                    () -> Optional.ofNullable(env.world().peers().agent(node))
                            .ifPresent(peer -> peer.program().then(() -> {
                                if (binding || !mayHaveMoreWal(view, peer.lastHeartbeat(), own)) {
                                    peer.terms()
                                            .respond(
                                                    view,
                                                    binding && !has(Mutation.CONSENT_NOT_BINDING),
                                                    () -> network.sendOnce(
                                                            address, env.host().address(), counted));
                                }
                            })));
        }
    }

    private boolean mayHaveMoreWal(ClusterView view, Heartbeat other, Heartbeat own) {
        if (view.phase() instanceof Phase.Promoting promoting && promoting.cause() == Reason.EMERGENCY_PROMOTION) {
            return !has(Mutation.EMERGENCY_IGNORES_WAL)
                    && (other.server().wal() == null || TermConsent.hasReceivedMore(other, own));
        }
        return TermConsent.preventsResumption(other, own);
    }

    private void respond(ClusterView view, boolean binding, Runnable consented) {
        LeaseDriver lease = agent.lease();
        TermConsent consent = new TermConsent(
                known(),
                agent.standing(),
                lease.clock(),
                agent.lastHeartbeat(),
                lease.grants().isActive(lease.now()),
                env.host().server().files().target != null);
        if (!listening
                || disk.full
                || lease.isPromising()
                || consent.objection(view).isPresent()) {
            return;
        }
        if (!binding) {
            consented.run();
            return;
        }
        if (consent.isNews(view)) {
            DecisionLog before = agent.log();
            provisional = consent.trusted(view);
            disk.view = provisional;
            env.world().observer().step(self, view);
            agent.interruptIfChanged(before);
        }
        agent.change(state -> state.promise(view.term()), () -> {
            if (!view.isPrimary(self)) {
                lease.abandonUnstartedLease();
            }
            if (view.isPrimary(self)
                    || lease.grant(
                            new Grants.Request(
                                    view.term(), view.version(), view.primary().orElseThrow()),
                            agent.standing())) {
                consented.run();
            }
        });
    }

    private ClusterView known() {
        return agent.log().latestView(Optional.ofNullable(disk.view));
    }

    private List<NodeId> others(ClusterView view) {
        return view.servers().stream()
                .map(ClusterView.Member::node)
                .filter(node -> !node.equals(self))
                .toList();
    }

    private boolean has(Mutation mutation) {
        return env.world().mutations().has(mutation);
    }
}
