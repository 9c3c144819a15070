package io.pgbaton.failover.decide.request;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Readiness;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.decide.state.FailoverRules;
import io.pgbaton.failover.decide.state.ReplayLag;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.evidence.NodeCondition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Checks, before anything is stopped, whether a switchover can complete without data loss.
///
/// Conditions that make it slow or harmful come from the agents' reports, which [FreshFacts] renews. A missing
/// report, from an older agent or a server that has just started, is not an obstacle.
///
/// @param rolling whether a rolling restart gives the standbys their new limits first
public record SwitchoverCheck(Situation situation, Request.Switchover wish, boolean rolling) {

    private static final String FORCE = "; use --force to switch over anyway";

    SwitchoverCheck(Situation situation, Request.Switchover wish) {
        this(situation, wish, false);
    }

    /// Leaves the choice to the election, unless it could promote a standby that does avoidable harm.
    @Nullable
    NodeId target() {
        if (wish.to() != null) {
            return wish.to();
        }
        boolean harmless =
                standbys().filter(ClusterView.Member::electable).allMatch(member -> harm(member.node()) == 0);
        return harmless
                ? null
                : standbys()
                        .filter(member -> objection(member).isEmpty())
                        .min(Comparator.comparingInt((ClusterView.Member member) -> harm(member.node()))
                                .thenComparing(preference(situation)))
                        .map(ClusterView.Member::node)
                        .orElse(null);
    }

    /// Orders standbys as an election does if they have the same WAL, except that manual ones come last.
    public static Comparator<ClusterView.Member> preference(Situation situation) {
        String location = situation
                .view()
                .member(situation.primary())
                .orElseThrow()
                .profile()
                .election()
                .location();
        return Comparator.comparing((ClusterView.Member member) ->
                        !member.profile().election().automatic())
                .thenComparingInt(member -> -member.profile().election().priority())
                .thenComparing(member -> !member.profile().election().location().equals(location))
                .thenComparing(ClusterView.Member::node);
    }

    private int harm(NodeId node) {
        return (unfitness(node).isPresent() ? 2 : 0)
                + (situation.fitness().lostSlots(node).isPresent() ? 1 : 0);
    }

    private Stream<ClusterView.Member> standbys() {
        return situation.view().members().stream()
                .filter(member -> !situation.view().isPrimary(member.node()));
    }

    /// Applies the checks that do not need `candidate` to be electable yet.
    public Optional<String> obstacleInAdvance(NodeId candidate) {
        return primaryObstacle().or(() -> candidateObstacle(candidate));
    }

    public Feasibility check() {
        return wish.at() == null ? now() : later(wish.at());
    }

    /// Ignores current obstacles, because a planned switchover is checked again when it is due.
    private Feasibility later(Instant at) {
        if (situation.view().phase() instanceof Phase.Unregistered) {
            return refused("the cluster has no primary yet");
        }
        if (!at.isAfter(situation.now().instant())) {
            return refused(at + " is in the past");
        }
        NodeId to = wish.to();
        if (to != null && situation.view().member(to).isEmpty()) {
            return refused("node " + to + " is not a member of this cluster");
        }
        Optional<String> excluded = Optional.ofNullable(to).flatMap(this::exclusionByTags);
        if (excluded.isPresent()) {
            return refused(excluded.get());
        }
        String target = to == null ? "the best standby" : situation.name(to);
        return new Feasibility.Possible(
                List.of("switch over to " + target + " at " + at, "repeat the checks at that time"));
    }

    private Feasibility now() {
        NodeId to = wish.to();
        return switch (situation.view().phase()) {
            case Phase.Unregistered _ -> refused("the cluster has no primary yet");
            // a request without a target is meant to replace the primary that is already being replaced
            case Phase.Stopping _, Phase.Freezing _, Phase.Promoting _ ->
                to == null
                        ? refused("a failover or switchover is already in progress")
                        : notYet("a failover or switchover is already in progress");
            case Phase.Halted _ -> fromHalted(to);
            case Phase.Steady _ -> fromSteady(to);
        };
    }

    /// Only an administrator may force a switchover, and only an administrator may accept data loss.
    private Feasibility fromHalted(@Nullable NodeId to) {
        PromotionCheck promotion = new PromotionCheck(situation, to);
        return wish.byForce()
                ? promotion.promote()
                : refused("the cluster is halted, so a switchover could lose data; start " + situation.primaryName()
                        + ", or have an administrator run " + promotion.acceptLossCommand());
    }

    private Feasibility fromSteady(@Nullable NodeId to) {
        NodeId primary = situation.primary();
        if (!situation.isReporting(primary) || !situation.of(primary).is(NodeCondition.WRITABLE)) {
            return notYet("primary " + situation.primaryName() + " is unhealthy");
        }
        Optional<String> obstacle = wish.byForce() ? Optional.empty() : primaryObstacle();
        if (obstacle.isPresent()) {
            return notYet(obstacle.get() + FORCE);
        }
        return to == null ? toBestStandby() : toRequested(to);
    }

    private Feasibility toBestStandby() {
        NodeId target = target();
        if (target != null) {
            return possible(situation.name(target), List.of(target));
        }
        List<NodeId> eligible = standbys()
                .filter(member -> objection(member).isEmpty())
                .map(ClusterView.Member::node)
                .toList();
        return eligible.isEmpty()
                ? notYet("no standby can take over: " + allObjections())
                : possible("the best standby", eligible);
    }

    private String allObjections() {
        List<String> reasons =
                standbys().flatMap(member -> objection(member).stream()).toList();
        return reasons.isEmpty() ? "the cluster has no standby" : String.join("; ", reasons);
    }

    private Feasibility toRequested(NodeId to) {
        if (situation.view().isPrimary(to)) {
            return refused(situation.name(to) + " is already the primary");
        }
        Optional<ClusterView.Member> member = situation.view().member(to);
        if (member.isEmpty()) {
            return refused("node " + to + " is not a member of this cluster");
        }
        if (member.get().profile().election().priority() == 0) {
            return refused(situation.name(to) + " has priority 0 and is never promoted by a switchover");
        }
        return objection(member.get())
                .map(SwitchoverCheck::notYet)
                .orElseGet(() -> possible(situation.name(to), List.of(to)));
    }

    /// Returns why this standby cannot be promoted at the moment.
    private Optional<String> objection(ClusterView.Member member) {
        String name = situation.name(member.node());
        if (!situation.isReporting(member.node())) {
            return Optional.of("no recent heartbeat from the agent of " + name);
        }
        if (!situation.of(member.node()).is(NodeCondition.STREAMING)) {
            return Optional.of(name + " is not streaming");
        }
        if (situation.view().isEvacuated(member.node())) {
            return Optional.of(name + " is evacuated; see `pgbaton fleet restore`");
        }
        if (!member.electable() && situation.view().isAtStandbySite(member.node())) {
            return Optional.of(name + " is at the standby site; see `pgbaton site switchover`");
        }
        if (!member.electable()) {
            return Optional.of(name + " is not electable at the moment");
        }
        ReplayLag lag = new ReplayLag(situation, member.node());
        if (!lag.isAcceptable() && !wish.byForce()) {
            return Optional.of(name + " is " + lag.bytes() + " bytes behind, above the limit of "
                    + situation.rules().maximumLag());
        }
        return candidateObstacle(member.node()).or(() -> synchronousObjection(member.node()));
    }

    /// The election would resume the old primary after a needless outage (rule F5).
    private Optional<String> synchronousObjection(NodeId node) {
        if (isAsynchronous(node)) {
            return exclusionByTags(node)
                    .or(() -> Optional.of(situation.name(node) + " is not a synchronous standby yet"));
        }
        return situation.synchronousSets().isEmpty()
                ? Optional.empty()
                : new PromotionCheck(situation, node).missingQuorum();
    }

    private boolean isAsynchronous(NodeId node) {
        return !situation.synchronousSets().isEmpty()
                && situation
                        .view()
                        .policy()
                        .commitsWaitFor()
                        .filter(set -> set.has(node))
                        .isEmpty();
    }

    /// Returns why waiting would not make a standby synchronous.
    private Optional<String> exclusionByTags(NodeId node) {
        boolean nosync = !situation.view().tagsOf(node).mayBeSynchronous();
        return isAsynchronous(node)
                        && !situation.view().isPrimary(node)
                        && (nosync || situation.managed().overrides().selectsByPriority())
                ? Optional.of(situation.name(node) + " is not a synchronous standby; use `pgbaton node tag` to "
                        + (nosync ? "set nosync=false" : "give it the highest sync_priority"))
                : Optional.empty();
    }

    private Feasibility possible(String target, List<NodeId> candidates) {
        String first = new Poolers(situation).exist() ? "pause the poolers' clients; " : "";
        List<String> steps = new ArrayList<>(List.of(
                first + "stop " + situation.primaryName() + " cleanly, after a checkpoint",
                "promote " + target + " under term " + situation.nextTerm(),
                "make the other standbys follow it, and rejoin " + situation.primaryName() + " as a standby"));
        Stream.concat(
                        candidates.stream().flatMap(situation.fitness()::warnings),
                        situation.fitness().emptiedTables().stream())
                .forEach(warning -> steps.add("warning: " + warning));
        return new Feasibility.Possible(steps);
    }

    private static Feasibility notYet(String missing) {
        return new Feasibility.NotYet(Reason.SWITCHOVER_REFUSED, missing);
    }

    private static Feasibility refused(String why) {
        return new Feasibility.Refused(Reason.SWITCHOVER_REFUSED, why);
    }

    /// Returns a condition on the primary that would delay a clean shutdown, abort work or prevent its rejoin.
    private Optional<String> primaryObstacle() {
        return workInProgress().or(() -> situation.fitness().obstacleToStart(situation.primary()));
    }

    private Optional<String> workInProgress() {
        FailoverRules.SwitchoverLimits limits = situation.rules().options().switchoverLimits();
        String name = situation.primaryName();
        Optional<Readiness> primary = situation.of(situation.primary()).readiness();
        if (primary.isEmpty()) {
            return Optional.empty();
        }
        Readiness ready = primary.get();
        Long waiting = ready.archiveReady();
        if (waiting != null && waiting > limits.archiveReady()) {
            return Optional.of(waiting + " WAL segments of " + name + " are waiting to be archived (the limit is "
                    + limits.archiveReady() + "), and the new primary may no longer have them");
        }
        if (ready.preparedTransactions() > 0) {
            return Optional.of(name + " has " + ready.preparedTransactions()
                    + " prepared transactions that would stay open; commit them or roll them back");
        }
        long seconds = ready.oldestTransactionMillis() / 1_000;
        return seconds >= limits.oldestTransaction().toSeconds()
                ? Optional.of("a transaction on " + name + " has been open for " + seconds + " s and would be aborted"
                        + (ready.oldestSession() == null ? "" : " (" + ready.oldestSession() + ")"))
                : Optional.empty();
    }

    /// Returns a resource that the candidate lacks as a primary. Forcing the switchover does not override a lack of
    /// WAL senders or replication slots.
    private Optional<String> candidateObstacle(NodeId candidate) {
        String name = situation.name(candidate);
        Optional<String> blocker = situation.of(candidate).promotionBlocker();
        if (blocker.isPresent()) {
            return Optional.of(name + " cannot be promoted: " + blocker.get());
        }
        return situation
                .fitness()
                .shortage(candidate)
                .map(defect -> defect.describe(name))
                .or(() -> unfitness(candidate).filter(_ -> !wish.byForce()).map(why -> why + FORCE));
    }

    private Optional<String> unfitness(NodeId candidate) {
        long minimum = situation.rules().options().switchoverLimits().spareWalBytes();
        return situation
                .of(candidate)
                .readiness()
                .map(readiness -> readiness.spare().walBytes())
                .filter(free -> free < minimum)
                .map(free -> situation.name(candidate) + " has " + free
                        + " bytes of disk space free for WAL, less than " + minimum)
                .or(() -> situation.fitness().obstacleToPromotion(candidate))
                .or(() -> situation.fitness().stalledBy(candidate, rolling));
    }
}
