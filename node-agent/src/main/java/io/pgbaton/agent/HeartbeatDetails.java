package io.pgbaton.agent;

import io.pgbaton.agent.control.StandbyCluster;
import io.pgbaton.agent.fitness.FitnessWatch;
import io.pgbaton.agent.health.Observer;
import io.pgbaton.agent.parameters.ParameterSync;
import io.pgbaton.agent.patroni.PatroniHandover;
import io.pgbaton.agent.peer.ActiveAgentCheck;
import io.pgbaton.agent.peer.PrimaryWatch;
import io.pgbaton.agent.pooler.PgBouncerControl;
import io.pgbaton.agent.readiness.ReadinessWatch;
import io.pgbaton.agent.report.HeartbeatPublisher;
import io.pgbaton.agent.state.LeaseState;
import io.pgbaton.agent.state.StateDirectory;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.report.AgentReport;
import io.pgbaton.contracts.report.Fitness;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.ParameterReport;
import io.pgbaton.contracts.report.Readiness;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The details that the agent of a server adds to its heartbeats and node descriptions.
record HeartbeatDetails(
        Observer serverObserver,
        ReadinessWatch readinessWatch,
        ParameterSync parameterSync,
        FitnessWatch fitnessWatch,
        Optional<PgBouncerControl> pgBouncer,
        ActiveAgentCheck activeAgent,
        PrimaryWatch primaryWatch,
        LeaseState leases,
        StateDirectory state,
        StandbyCluster standbyCluster,
        PatroniHandover patroni,
        Supplier<NodeDescribed.@Nullable Condition> currentCondition)
        implements HeartbeatPublisher.Details {

    @Override
    public Heartbeat.@Nullable Sight sight() {
        return primaryWatch.sight();
    }

    @Override
    public @Nullable Readiness readiness() {
        return readinessWatch.readiness();
    }

    @Override
    public @Nullable ParameterReport parameters() {
        return parameterSync.report();
    }

    @Override
    public NodeDescribed.@Nullable Pooler pooler() {
        return pgBouncer.map(PgBouncerControl::described).orElse(null);
    }

    @Override
    public NodeDescribed.@Nullable Condition condition() {
        return currentCondition.get();
    }

    @Override
    public Fitness fitness() {
        return fitnessWatch.report();
    }

    @Override
    public boolean mayTakeOver() {
        return activeAgent.mayTakeOver();
    }

    @Override
    public Optional<Observer> observer() {
        return Optional.of(serverObserver);
    }

    @Override
    public AgentReport agent() {
        return new AgentReport(
                leases.rules().heartbeat(),
                leases.isStopping(),
                leases.isExcused(),
                state.isDetached(),
                serverObserver.isRestoring(),
                leases.facts().view().stream()
                        .flatMap(view -> view.members().stream())
                        .map(ClusterView.Member::node)
                        .toList(),
                leases.margins().closeCalls(leases.now()),
                standbyCluster.role(),
                patroni.otherManager(),
                true);
    }
}
