package io.pgbaton.failover.decide;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.fleet.WhatIf;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.operation.Operation;
import io.pgbaton.contracts.operation.OperationStatus;
import io.pgbaton.contracts.policy.EffectivePolicy;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.decide.membership.RefusedAgents;
import io.pgbaton.failover.decide.operation.OperationCoordinator;
import io.pgbaton.failover.decide.operation.TaskPlan;
import io.pgbaton.failover.decide.request.Feasibility;
import io.pgbaton.failover.decide.request.FreshFacts;
import io.pgbaton.failover.decide.request.PolicyRequests;
import io.pgbaton.failover.decide.request.RequestCheck;
import io.pgbaton.failover.decide.request.RequestDispatcher;
import io.pgbaton.failover.decide.state.ClusterState;
import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.DecisionResult;
import io.pgbaton.failover.decide.state.DecisionTime;
import io.pgbaton.failover.decide.state.EffectiveRules;
import io.pgbaton.failover.decide.state.FailoverRules;
import io.pgbaton.failover.decide.state.OperationIndex;
import io.pgbaton.failover.decide.state.Situation;
import java.util.List;

/// Decides the next step for one cluster. The decision depends only on the current state, never on the last event.
/// A lost or late event therefore only delays it, and a restarted service can resume from any phase (rule O2).
public final class FailoverPolicy {

    private final FailoverRules rules;
    private final OperationIndex operations;

    public FailoverPolicy(FailoverRules rules) {
        this(rules, new OperationIndex());
    }

    public FailoverPolicy(FailoverRules rules, OperationIndex operations) {
        this.rules = rules;
        this.operations = operations;
    }

    public DecisionResult decide(ClusterState state, DecisionTime now) {
        Situation situation = new Situation(state, rules, now, operations);
        DecisionBuilder draft = new DecisionBuilder(situation);
        PolicyRequests.endExpiredPause(situation, draft);
        if (draft.hasChange() || new TermAdoption(situation, draft).decide()) {
            return draft.result();
        }
        new RefusedAgents(situation, draft).check();
        switch (state.view().phase()) {
            case Phase.Unregistered _ -> new WhileUnregistered(situation, draft).decide();
            case Phase.Steady _ -> new WhileSteady(situation, draft).decide();
            case Phase.Stopping stopping -> {
                new WhileStopping(situation, stopping, draft).decide();
                handleRequestsDuringChange(situation, draft);
            }
            case Phase.Freezing freezing -> {
                new WhileFreezing(situation, freezing, draft).decide();
                handleRequestsDuringChange(situation, draft);
            }
            case Phase.Promoting promoting -> {
                new WhilePromoting(situation, promoting, draft).decide();
                handleRequestsDuringChange(situation, draft);
            }
            case Phase.Halted halted -> new WhileHalted(situation, halted, draft).decide();
        }
        new OperationCoordinator(situation, draft).decide();
        new ObstacleReport(situation, draft).update();
        return draft.result();
    }

    /// Requests wait while the primary changes, and are refused if that takes too long.
    private static void handleRequestsDuringChange(Situation situation, DecisionBuilder draft) {
        if (!draft.hasChange()) {
            RequestDispatcher.process(situation, draft);
        }
    }

    /// Returns the nodes whose response to an inspection is outstanding.
    public List<NodeId> awaitedInspections(ClusterState state, String token, DecisionTime now) {
        return FreshFacts.awaited(new Situation(state, rules, now, operations), token);
    }

    public EffectivePolicy describe(ClusterView view) {
        return EffectiveRules.describe(rules, view);
    }

    /// Predicts what would happen if the member `node` failed now. Changes nothing.
    public WhatIf whatIf(ClusterState state, NodeId node, DecisionTime now) {
        return new WhatIfAnalysis(new Situation(state, rules, now, operations)).ifFailed(node);
    }

    /// Checks whether a request could be executed now. Changes nothing.
    public Feasibility check(ClusterState state, Request.Wish wish, DecisionTime now) {
        return new RequestCheck(new Situation(state, rules, now, operations)).checkWhenDescribed(wish);
    }

    /// Describes what an operation would do to a cluster. Readiness is checked only if this instance `owns` it,
    /// because others have no heartbeats.
    public OperationStatus.ClusterProgress preview(
            ClusterState state, Operation operation, boolean owns, DecisionTime now) {
        return new TaskPlan(new Situation(state, rules, now, operations), operation).preview(owns);
    }
}
