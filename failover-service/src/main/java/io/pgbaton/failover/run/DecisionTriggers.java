package io.pgbaton.failover.run;

import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.operation.ManagedState;
import io.pgbaton.contracts.operation.OperationControl;
import io.pgbaton.contracts.operation.OperationTask;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Marker;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.Report;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ViewOffer;
import io.pgbaton.failover.decide.state.ClusterState;
import io.pgbaton.failover.decide.state.FailoverRules;
import io.pgbaton.failover.decide.state.PrimarySilence;
import io.pgbaton.failover.evidence.LastHeartbeat;
import io.pgbaton.failover.evidence.MonotonicTime;
import io.pgbaton.failover.evidence.NodeCondition;
import io.pgbaton.failover.evidence.NodeEvidence;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Determines when a cluster needs a decision: after a report that changes something, or when a timeout may
/// have expired. A late decision is never unsafe (rule O2).

final class DecisionTriggers {

    private static final Duration CHANGE_INTERVAL = Duration.ofMillis(50);
    private static final Duration MIN_INTERVAL = Duration.ofMillis(250);
    private static final Duration MAX_INTERVAL = Duration.ofSeconds(10);
    private static final Duration STUCK_AFTER = Duration.ofSeconds(30);

    /// A heartbeat after this long may end an outage that was reported.
    private static final Duration LONG_SILENCE = Duration.ofSeconds(5);

    /// Timeouts start at a change or at a node's last heartbeat. Checking at this fraction of the time since then
    /// detects the end of any timeout at most 5 % late.
    private static final int CHECKS_PER_TIMEOUT = 20;

    /// No client waits for a timeout while all electable nodes are healthy, so it may end 25 % late.
    private static final int CHECKS_WHILE_HEALTHY = 4;

    private DecisionTriggers() {}

    /// Whether `report` has more than new WAL positions and statistics.
    static boolean isChange(ClusterState state, Report report, MonotonicTime now) {
        return switch (report) {
            case Heartbeat next ->
                !isEquivalent(state.evidence().of(next.node()).latest(), next, now);
            case NodeDescribed next -> !isEquivalent(state.evidence().of(next.node()), next);
            case FreezeAnswer _, Marker _, ViewOffer _ -> true;
        };
    }

    private static boolean isEquivalent(@Nullable LastHeartbeat last, Heartbeat next, MonotonicTime now) {
        return last != null
                && now.since(last.at()).compareTo(LONG_SILENCE) < 0
                && last.hasConditionOf(next)
                && last.heartbeat().standing().equals(next.standing())
                && last.heartbeat().beat().boot().equals(next.beat().boot())
                && last.heartbeat().server().state() == next.server().state();
    }

    private static boolean isEquivalent(NodeEvidence node, NodeDescribed next) {
        NodeDescribed last = node.description();
        return last != null
                && node.heartbeat()
                        .filter(heartbeat -> heartbeat.beat().boot().equals(next.boot()))
                        .isPresent()
                && last.boot().equals(next.boot())
                && last.profile().equals(next.profile())
                && Objects.equals(last.pooler(), next.pooler())
                && Objects.equals(last.agent(), next.agent())
                && Objects.equals(last.fitness(), next.fitness())
                && Objects.equals(last.parameters(), next.parameters());
    }

    /// Returns the time between decisions without new input. `unchanged` is the time since the last change, and
    /// `now` is the time up to which reports have been read.
    static Duration interval(ClusterState state, FailoverRules rules, Duration unchanged, MonotonicTime now) {
        Duration interval = switch (state.view().phase()) {
            case Phase.Steady _ -> steadyInterval(state, rules, unchanged, now);
            case Phase.Stopping _, Phase.Freezing _, Phase.Promoting _ ->
                backOff(unchanged, CHECKS_PER_TIMEOUT, CHANGE_INTERVAL);
            case Phase.Unregistered _, Phase.Halted _ -> backOff(unchanged, CHECKS_PER_TIMEOUT, MIN_INTERVAL);
        };
        return hasPendingOrder(state) || isOperationBusy(state.view().policy().managedState())
                ? shorter(interval, MIN_INTERVAL)
                : interval;
    }

    /// A task can wait for days. Changes in other clusters wake it, and its own times need no precision.
    private static boolean isOperationBusy(ManagedState managed) {
        OperationTask task = managed.task();
        OperationControl.Status status =
                managed.control() == null ? null : managed.control().status();
        return (task != null && task.stage() == OperationTask.Stage.RUNNING)
                || status == OperationControl.Status.PREPARING
                || status == OperationControl.Status.SCHEDULED;
    }

    /// Whether the cluster has recently lost its primary, and no other has been chosen yet.
    static boolean isElecting(ClusterState state, FailoverRules rules, MonotonicTime now) {
        return state.view().phase() instanceof Phase.Freezing
                ? now.since(state.memory().phaseSince()).compareTo(STUCK_AFTER) < 0
                : state.view().phase() instanceof Phase.Steady
                        && isPrimarySuspected(state, rules, now)
                        && !state.evidence()
                                .isSilenceProven(state.view().primary().orElseThrow());
    }

    /// Whether no node reports, so that none would respond to an election. After a Kafka outage, thousands of
    /// agents need several seconds to reconnect.
    static boolean isUnreachable(ClusterState state, FailoverRules rules, MonotonicTime now) {
        return state.view().phase() instanceof Phase.Steady
                && !hasPendingOrder(state)
                && isPrimarySuspected(state, rules, now)
                && state.evidence().nodes().stream()
                        .flatMap(node -> node.lastHeartbeat().stream())
                        .allMatch(last ->
                                now.since(last.at()).compareTo(rules.lease().dividedBy(2)) >= 0);
    }

    /// Whether no client or operator is waiting for a decision: the primary accepts writes, and its commits do not
    /// depend on standbys.
    static boolean canWait(ClusterState state, FailoverRules rules, MonotonicTime now) {
        ClusterView view = state.view();
        boolean automatic = view.phase() instanceof Phase.Steady
                || (view.phase() instanceof Phase.Promoting promoting
                        && promoting.switchover() == null
                        && !hasPooler(state));
        return automatic
                && view.primary()
                        .flatMap(primary -> state.evidence().of(primary).heartbeat())
                        .filter(last -> last.servesAs(Role.PRIMARY) && !last.releases(view.term()))
                        .isPresent()
                && !isPrimarySuspected(state, rules, now)
                && view.policy()
                        .commitsWaitFor()
                        .filter(set -> set.required() > 0)
                        .isEmpty()
                && !hasPendingOrder(state);
    }

    /// PgBouncer is routed to a new primary only when the promotion has been completed.
    private static boolean hasPooler(ClusterState state) {
        return state.evidence().nodes().stream().anyMatch(node -> node.pooler().isPresent());
    }

    static boolean isPrimarySuspected(ClusterState state, FailoverRules rules, MonotonicTime now) {
        return state.view().policy().detached() == null
                && PrimarySilence.of(state, rules, now).compareTo(rules.suspicionTimeout()) >= 0;
    }

    /// Returns the time until the primary's silence must be checked. It is exact, because clients wait for it.
    static Duration untilSilenceCheck(ClusterState state, FailoverRules rules, MonotonicTime now, Duration congestion) {
        Duration silence = PrimarySilence.of(state, rules, now);
        Duration suspected = rules.suspicionTimeout().minus(silence);
        if (suspected.isPositive()) {
            return suspected;
        }
        Duration expired = rules.silenceTimeout().minus(silence);
        return expired.isPositive()
                ? shorter(expired, CHANGE_INTERVAL.plus(congestion))
                : MIN_INTERVAL.plus(congestion);
    }

    private static Duration steadyInterval(
            ClusterState state, FailoverRules rules, Duration unchanged, MonotonicTime now) {
        Duration age = unchanged;
        boolean healthy = true;
        for (ClusterView.Member member : state.view().members()) {
            Duration silence = state.evidence().silence(member.node(), now);
            boolean silent = silence.compareTo(rules.lease()) >= 0;
            age = silent ? shorter(age, silence) : age;
            NodeEvidence node = state.evidence().of(member.node());
            healthy &= !member.electable()
                    || (!silent && (node.is(NodeCondition.STREAMING) || node.is(NodeCondition.WRITABLE)));
        }
        return backOff(age, healthy ? CHECKS_WHILE_HEALTHY : CHECKS_PER_TIMEOUT, MIN_INTERVAL);
    }

    /// Whether an operator is waiting, or has set a time of day.
    private static boolean hasPendingOrder(ClusterState state) {
        ClusterPolicy policy = state.view().policy();
        return !state.memory().pendingRequests().isEmpty()
                || policy.standingOrders().planned() != null
                || (policy.detached() != null && policy.detached().pending() != null)
                || policy.paused().map(ClusterPolicy.Pause::until).isPresent();
    }

    private static Duration backOff(Duration age, int checks, Duration minimum) {
        return Duration.ofNanos(Math.clamp(age.toNanos() / checks, minimum.toNanos(), MAX_INTERVAL.toNanos()));
    }

    static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) <= 0 ? one : other;
    }
}
