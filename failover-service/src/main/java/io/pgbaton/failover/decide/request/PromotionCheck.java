package io.pgbaton.failover.decide.request;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.failover.decide.candidate.FreezeAnswers;
import io.pgbaton.failover.decide.candidate.LeaseEndProof;
import io.pgbaton.failover.decide.state.LeaseExtension;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.evidence.NodeCondition;
import io.pgbaton.failover.evidence.NodeEvidence;
import io.pgbaton.failover.evidence.ReceivedAnswer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Checks an administrator's request to replace a lost primary with `to`, or with the best standby if that is null.
/// The election repeats these checks with the nodes' final positions.
record PromotionCheck(Situation situation, @Nullable NodeId to) {

    /// Checks `cluster accept-loss`, which can promote any running standby (rule P6).
    Feasibility acceptLoss(boolean stopConfirmed) {
        return checkPhase()
                .or(this::checkTarget)
                .or(() -> checkLease(stopConfirmed))
                .or(() -> new LifecycleRequests(situation)
                        .checkCannotResume(stopConfirmed)
                        .filter(_ -> !situation.primary().equals(to)
                                && standbys().findAny().isPresent()))
                .orElseGet(() -> plan("promote " + target() + ", even if acknowledged commits are lost"));
    }

    /// Checks `standby promote`, which overrides the lag limit, but discards no WAL that a voter has.
    Feasibility promote() {
        return checkPhase()
                .or(this::checkTarget)
                .or(() -> possibleLoss()
                        .map(why ->
                                Feasibility.refused(why + "; run " + acceptLossCommand() + " to promote it anyway")))
                .orElseGet(() -> plan("promote " + target() + "; WAL that it has not received is lost"));
    }

    boolean hasCandidate() {
        return servers().anyMatch(node -> checkNode(node).isEmpty());
    }

    private String target() {
        return to == null ? "the standby with the most WAL among those that respond" : situation.name(to);
    }

    String acceptLossCommand() {
        return "`pgbaton cluster accept-loss --cluster " + situation.view().cluster()
                + (to == null ? "" : " --to-node-id " + to) + (mayPrimaryRun() ? " --unreachable-stopped" : "") + "`";
    }

    private Optional<Feasibility> checkPhase() {
        if (to != null && !situation.isServer(to)) {
            return Optional.of(Feasibility.refused("node " + to + " is not a server of this cluster"));
        }
        return switch (situation.view().phase()) {
            case Phase.Unregistered _, Phase.Stopping _, Phase.Promoting _ ->
                Feasibility.checkPhase(situation.view().phase());
            case Phase.Halted _, Phase.Freezing _ -> Optional.empty();
            case Phase.Steady _ ->
                situation.lease().hasEnded()
                        ? Optional.empty()
                        : Optional.of(Feasibility.refused(
                                situation.primary().equals(to)
                                        ? target() + " is already the primary"
                                        : "primary " + situation.primaryName()
                                                + " is not down; to replace it, run `pgbaton standby switchover"
                                                + (to == null ? "" : " --to " + target()) + "`"));
        };
    }

    private Optional<Feasibility> checkTarget() {
        return to == null ? Optional.empty() : checkNode(to);
    }

    private Optional<Feasibility> checkNode(NodeId id) {
        String name = situation.name(id);
        NodeEvidence node = situation.of(id);
        if (situation.isWithdrawn(id)) {
            return Optional.of(Feasibility.refused(name
                    + (situation.orders().resting().contains(id)
                            ? " was stopped by an operator; start it with `pgbaton node service --action=start`"
                            : " was unregistered")));
        }
        if (!situation.isReporting(id)) {
            return Optional.of(Feasibility.notYet("no recent heartbeat from the agent of " + name));
        }
        if (!node.is(NodeCondition.STREAMING) && !node.is(NodeCondition.DETACHED) && !situation.isProgressing(id)) {
            return Optional.of(Feasibility.notYet("the server of " + name + " is not running as a standby"));
        }
        return node.promotionBlocker()
                .or(() -> distrust(node).map(Reason::meaning))
                .map(why -> Feasibility.refused(name + " cannot be promoted: " + why));
    }

    /// Returns why the election would get no position from this node, or would ignore it.
    private Optional<Reason> distrust(NodeEvidence node) {
        if (node.isDuplicate(situation.moment())) {
            return Optional.of(Reason.DUPLICATE_NODE);
        }
        return FreezeAnswers.isOfThisSystem(situation, node.node())
                ? node.trouble().filter(_ -> node.isRestoring())
                : Optional.of(Reason.SYSTEM_ID_MISMATCH);
    }

    private Optional<Feasibility> checkLease(boolean stopConfirmed) {
        if (stopConfirmed) {
            return dependsOnConfirmation() ? new LifecycleRequests(situation).checkStopped(true) : Optional.empty();
        }
        return mayPrimaryRun()
                ? Optional.of(new Feasibility.Refused(
                        Reason.PRIMARY_MAY_BE_RUNNING,
                        "the unreachable primary may still accept writes: make sure that " + situation.primaryName()
                                + " is stopped, then repeat the command with --unreachable-stopped"))
                : Optional.empty();
    }

    private boolean mayPrimaryRun() {
        return !hasLeaseEnded() && (new LeaseExtension(situation).mayRunStandalone() || isPeerRouteOutOfReach());
    }

    private boolean hasLeaseEnded() {
        return situation.lease().hasCertainlyEnded()
                || (situation.view().phase() instanceof Phase.Freezing open
                        && (open.released() || LeaseEndProof.hasCandidateSteppedDown(situation, open)));
    }

    /// Whether the primary needs a grant from none of the standbys that are available, or may have excused one. An
    /// excused agent blocks the election even while its server is down.
    private boolean isPeerRouteOutOfReach() {
        return servers()
                        .anyMatch(node -> situation.isReporting(node)
                                && situation.of(node).isExcused())
                || (standbys().findAny().isPresent() && !new LeaseExtension(situation).canEndPeerRoute());
    }

    /// Whether only the administrator's confirmation can end the lease (rule P6).
    boolean dependsOnConfirmation() {
        ClusterView view = situation.view();
        return (!hasLeaseEnded() && isPeerRouteOutOfReach())
                || (standbys().noneMatch(this::isVoter)
                        && servers().anyMatch(node -> view.isAtStandbySite(node) || view.isEvacuated(node)));
    }

    /// Returns why the promotion needs `accept-loss`.
    private Optional<String> possibleLoss() {
        if (to != null && (situation.view().isPrimary(to) || FreezeAnswers.wasPrimary(situation, situation.of(to)))) {
            return Optional.empty();
        }
        return Optional.ofNullable(to)
                .flatMap(this::missingWal)
                .or(this::missingQuorum)
                .or(() -> mayPrimaryRun()
                        ? Optional.of(situation.primaryName() + " may still accept writes")
                        : Optional.empty());
    }

    private Optional<String> missingWal(NodeId node) {
        String name = situation.name(node);
        boolean hasVoter = servers().anyMatch(other -> !situation.view().isPrimary(other) && isVoter(other));
        if (!isVoter(node) && !(hasVoter && FreezeAnswers.sharesHistory(situation, node))) {
            return Optional.of(name + " was down, detached or had priority 0 when " + situation.primaryName()
                    + " was lost, so it may lack acknowledged commits");
        }
        List<ClusterPolicy.Synchronous> sets = situation.synchronousSets();
        if (!sets.isEmpty() && sets.stream().noneMatch(set -> set.has(node))) {
            return Optional.of(name + " is not a synchronous standby, so it may lack acknowledged commits");
        }
        return standbys()
                .filter(this::isVoter)
                .flatMap(other -> lead(other, node).stream())
                .findFirst();
    }

    Optional<String> missingQuorum() {
        return !situation
                        .commitProof(standbys().filter(this::isVoter).collect(Collectors.toSet()))
                        .isMissing()
                ? Optional.empty()
                : Optional.of(
                        "too few synchronous standbys are available to prove that no acknowledged commit is lost");
    }

    private Feasibility plan(String promotion) {
        List<String> steps = new ArrayList<>(List.of(promotion));
        NodeId requested = to;
        standbys()
                .filter(node -> requested == null || node.equals(requested))
                .flatMap(situation.fitness()::warnings)
                .forEach(warning -> steps.add("warning: " + warning));
        if (requested != null) {
            standbys()
                    .flatMap(other -> lead(other, requested).stream())
                    .forEach(lead -> steps.add("warning: " + lead + ", which is discarded"));
        }
        servers()
                .filter(node -> !node.equals(requested)
                        && situation.isProgressing(node)
                        && situation.of(node).is(NodeCondition.BUSY))
                .forEach(node ->
                        steps.add("warning: " + situation.name(node) + " is still recovering and may have more WAL"));
        return new Feasibility.Possible(steps);
    }

    /// Describes the WAL that `other` has beyond the position of `node`.
    private Optional<String> lead(NodeId other, NodeId node) {
        return end(other)
                .flatMap(ahead -> end(node).map(ahead::bytesAheadOf))
                .filter(bytes -> bytes > 0)
                .map(bytes -> situation.name(other) + " has " + bytes + " bytes more WAL than " + situation.name(node));
    }

    /// The heartbeat of a restarted standby shows only its replay position, so its end is unknown until it responds.
    private Optional<Lsn> end(NodeId node) {
        Optional<Lsn> promised = Optional.ofNullable(situation.of(node).lastAnswer())
                .map(ReceivedAnswer::last)
                .filter(answer -> answer.term().isAbove(situation.view().term()))
                .map(FreezeAnswer::position)
                .map(FreezeAnswer.Position::furthest);
        return Stream.concat(
                        promised.stream(), situation.evidence().lastWal(node).map(Heartbeat.Wal::received).stream())
                .reduce(Lsn::furthest);
    }

    /// The standbys that are running, or recovering with progress.
    private Stream<NodeId> standbys() {
        return servers()
                .filter(node -> !situation.view().isPrimary(node) && situation.isReporting(node))
                .filter(node -> situation.isProgressing(node)
                        || situation
                                .of(node)
                                .heartbeat()
                                .filter(last -> last.server().state() == ServerState.RUNNING)
                                .isPresent());
    }

    private Stream<NodeId> servers() {
        return situation.view().members().stream().map(ClusterView.Member::node).filter(situation::isServer);
    }

    private boolean isVoter(NodeId node) {
        return situation.view().member(node).filter(situation::mayVote).isPresent();
    }
}
