package io.pgbaton.failover.decide;

import io.pgbaton.assessment.Candidate;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Explanation;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.fleet.WhatIf;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.Defect;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.failover.decide.request.DetachRequests;
import io.pgbaton.failover.decide.state.ClusterState;
import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.Milestone;
import io.pgbaton.failover.decide.state.ServiceMemory;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.evidence.ClusterEvidence;
import io.pgbaton.failover.evidence.MonotonicTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Predicts what would happen if a node and its host failed now. It builds a hypothetical state and runs the real
/// decision code on it.
record WhatIfAnalysis(Situation live) {

    WhatIf ifFailed(NodeId node) {
        if (live.view().policy().detached() != null) {
            return noPrediction(node, Reason.CLUSTER_DETACHED, DetachRequests.IS_DETACHED);
        }
        return switch (live.view().phase()) {
            case Phase.Steady _ -> live.view().isPrimary(node) ? primaryFailed(node) : standbyFailed(node);
            case Phase.Unregistered _ -> noPrediction(node, Reason.NO_CANDIDATE, "the cluster has no primary yet");
            case Phase.Stopping _ -> noPrediction(node, Reason.SWITCHOVER_REQUESTED, "a switchover is in progress");
            case Phase.Freezing freezing -> noPrediction(node, freezing.cause(), "an election is already open");
            case Phase.Promoting promoting -> noPrediction(node, promoting.cause(), "a promotion is in progress");
            case Phase.Halted halted ->
                noPrediction(node, halted.reason(), "the cluster is halted: " + halted.advice());
        };
    }

    private WhatIf noPrediction(NodeId node, Reason reason, String blocker) {
        NodeId primary = live.view().reign().primary();
        String summary = "No prediction is possible: " + blocker;
        return new WhatIf(
                live.view().cluster(),
                node,
                new WhatIf.Outcome(false, primary, reason, null, summary),
                List.of(),
                List.of(blocker));
    }

    private WhatIf primaryFailed(NodeId node) {
        Situation simulated = without(live, node);
        Optional<FailoverHold> hold = FailoverHold.of(simulated);
        Explanation election = election(simulated);
        Explanation.Change change = election.decided().change();
        NodeId chosen = change.chosen();
        List<String> blockers = new ArrayList<>();
        hold.ifPresent(one -> blockers.add(one.details() + ". "
                + new Remedies(simulated).of(one.reason(), one.details()).advice()));
        if (chosen == null) {
            blockers.add(election.decided().reason().meaning());
            live.view().members().stream()
                    .map(ClusterView.Member::node)
                    .filter(standby -> !standby.equals(node))
                    .forEach(standby -> live.of(standby)
                            .promotionBlocker()
                            .ifPresent(why -> blockers.add(live.name(standby) + " cannot be promoted: " + why)));
        }
        Reason reason = hold.map(FailoverHold::reason).orElse(election.decided().reason());
        boolean failsOver = blockers.isEmpty();
        Optional<String> unfit = Optional.ofNullable(chosen).flatMap(live.fitness()::obstacleToPromotion);
        unfit.ifPresent(blockers::add);
        live.view().servers().stream()
                .flatMap(member -> live.fitness()
                        .describe(member.node(), defect -> defect.check().equals(Defect.FOREIGN_SENDER)))
                .forEach(blockers::add);
        String summary = failsOver && chosen != null
                ? live.name(chosen) + " would take over from " + live.name(node)
                        + (unfit.isPresent() ? ", but is not fit to be the primary" : "")
                : "No standby would take over from " + live.name(node);
        return new WhatIf(
                live.view().cluster(),
                node,
                new WhatIf.Outcome(
                        failsOver, failsOver ? chosen : null, reason, failsOver ? change.gapBytes() : null, summary),
                election.candidates(),
                blockers,
                warnings(election, blockers));
    }

    /// The loss of a standby causes no failover, but leaves one candidate fewer for the next one.
    private WhatIf standbyFailed(NodeId node) {
        Explanation next = election(without(without(live, node), live.primary()));
        boolean isElectable =
                live.view().member(node).filter(ClusterView.Member::electable).isPresent();
        long electable = live.view().members().stream()
                .filter(ClusterView.Member::electable)
                .filter(member -> !live.view().isPrimary(member.node()))
                .count();
        String lost = isElectable
                ? "; " + (electable - 1) + " of " + electable + " electable standbys would remain"
                : ", which is not electable at the moment";
        List<String> blockers = next.decided().change().chosen() == null
                ? List.of("no remaining standby could take over from " + live.primaryName() + ": "
                        + next.decided().reason().meaning())
                : List.of();
        return new WhatIf(
                live.view().cluster(),
                node,
                new WhatIf.Outcome(
                        false,
                        live.primary(),
                        Reason.NODE_NOT_ELECTABLE,
                        null,
                        live.primaryName() + " would stay primary without " + live.name(node) + lost),
                next.candidates(),
                blockers,
                warnings(next, blockers));
    }

    /// Covers every candidate, because any of them may have the most WAL at the time of a failure.
    private List<String> warnings(Explanation election, List<String> blockers) {
        return Stream.concat(
                        live.fitness().describe(live.primary(), _ -> true),
                        election.candidates().stream()
                                .flatMap(candidate -> live.fitness().warnings(candidate.node())))
                .filter(warning -> !blockers.contains(warning))
                .toList();
    }

    /// Returns the same cluster with `node` silent for longer than a lease and the silence proven by a marker.
    private static Situation without(Situation situation, NodeId node) {
        MonotonicTime last = situation
                .moment()
                .plus(situation.rules().silenceTimeout().plusMillis(1).negated());
        ClusterState state = situation.state();
        ClusterEvidence evidence = state.evidence().silentSince(node, last);
        return new Situation(
                new ClusterState(state.view(), state.leaseHistory(), evidence, state.memory()),
                situation.defaults(),
                situation.now(),
                situation.operations());
    }

    /// Simulates the election after the loss of the primary, at the point where every reporting node has promised
    /// and all timeouts have expired.
    private static Explanation election(Situation simulated) {
        Phase.Freezing freezing = new Phase.Freezing(simulated.nextTerm(), Reason.PRIMARY_SILENT, false, null);
        ClusterView view = simulated.view();
        ClusterView frozen = new ClusterView(
                view.cluster(), view.version() + 1, view.reign(), freezing, view.members(), view.policy());
        Duration election = simulated.rules().timeouts().election();
        Duration lease = simulated.rules().lease();
        // the election also waits one lease for a primary that is alone on its timeline
        MonotonicTime opened = simulated.moment().plus((election.compareTo(lease) > 0 ? election : lease).negated());
        // a grace period only delays the outcome
        MonotonicTime longAgo = simulated.moment().plus(Duration.ofDays(-1));
        Map<Milestone, MonotonicTime> marks = new HashMap<>(Map.of(
                Milestone.of(Milestone.Kind.FIRST_PROMISE),
                opened,
                Milestone.of(Milestone.Kind.PEER_ROUTE_ENDED),
                longAgo));
        view.members().stream()
                .map(ClusterView.Member::node)
                .filter(simulated::isProgressing)
                .forEach(node -> marks.put(Milestone.of(Milestone.Kind.RECOVERING, node), longAgo));
        ServiceMemory memory = new ServiceMemory(opened, marks, Map.of(), List.of(), null);
        ClusterState state = new ClusterState(
                frozen,
                simulated.state().leaseHistory().entered(view, frozen, freezing.cause()),
                promised(simulated, freezing),
                memory);
        Situation situation = new Situation(state, simulated.defaults(), simulated.now(), simulated.operations());
        DecisionBuilder draft = new DecisionBuilder(situation);
        new WhileFreezing(situation, freezing, draft).decide();
        return Optional.ofNullable(draft.explained())
                .or(() -> draft.blockage()
                        .flatMap(blockage -> blockage.explanation().get()))
                .orElseThrow(() -> new IllegalStateException(
                        "an election whose timeouts have expired must end in a choice or a refusal"));
    }

    private static ClusterEvidence promised(Situation simulated, Phase.Freezing freezing) {
        ClusterEvidence evidence = simulated.evidence();
        for (ClusterView.Member member : simulated.view().members()) {
            Optional<FreezeAnswer> answer =
                    simulated.isReporting(member.node()) && !simulated.view().isPrimary(member.node())
                            ? promise(simulated, member.node(), freezing.next())
                            : Optional.empty();
            if (answer.isPresent()) {
                evidence = evidence.with(answer.get(), simulated.moment());
            }
        }
        return evidence;
    }

    private static Optional<FreezeAnswer> promise(Situation simulated, NodeId node, Term next) {
        return simulated
                .of(node)
                .heartbeat()
                .flatMap(Candidate::positionIn)
                .map(position -> simulated
                        .of(node)
                        .promotionBlocker()
                        .map(why -> FreezeAnswer.refused(simulated.view().cluster(), node, next, position, why))
                        .orElseGet(() -> FreezeAnswer.promised(simulated.view().cluster(), node, next, position)));
    }
}
