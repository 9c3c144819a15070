package io.pgbaton.failover.run;

import io.pgbaton.failover.decide.state.ClusterState;
import io.pgbaton.failover.decide.state.DecisionTime;
import io.pgbaton.failover.decide.state.FailoverRules;
import io.pgbaton.failover.evidence.MonotonicTime;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Tracks when one cluster last changed and was last decided, and schedules its next check.
final class ClusterTimer {

    private static final Duration MAX_DEFERRAL = Duration.ofSeconds(30);

    private final ClusterRun cluster;
    private final DecisionSchedule schedule;
    private MonotonicTime lastChange;
    private MonotonicTime lastDecision;
    private MonotonicTime nextDecision;
    private @Nullable MonotonicTime changedAt;
    private @Nullable MonotonicTime deferredSince;

    ClusterTimer(ClusterRun cluster, DecisionSchedule schedule, MonotonicTime now) {
        this.cluster = cluster;
        this.schedule = schedule;
        this.lastChange = now;
        this.lastDecision = now;
        this.nextDecision = now;
    }

    void changed(MonotonicTime now) {
        lastChange = now;
        changedAt = changedSince(now);
        schedule.changed(cluster);
    }

    boolean hasNewInput() {
        return changedAt != null;
    }

    /// When the input of the current decision was read.
    MonotonicTime changedSince(MonotonicTime now) {
        return changedAt != null ? changedAt : now;
    }

    void decided(MonotonicTime now) {
        lastDecision = now;
        changedAt = null;
        deferredSince = null;
    }

    /// Called when the cluster's owner changes.
    void reset() {
        changedAt = null;
        deferredSince = null;
        schedule.setElecting(cluster, false);
    }

    /// Sets the next timer and returns true if the cluster is quiet or yields to others.
    boolean postpone(FailoverRules rules, DecisionTime now) {
        return postponeIfQuiet(rules, now.moment()) || (schedule.isBusy() && postponeIfNotUrgent(rules, now));
    }

    /// Most timers only find that all nodes are still reporting.
    private boolean postponeIfQuiet(FailoverRules rules, MonotonicTime now) {
        if (hasNewInput() || nextDecision.compareTo(now) <= 0) {
            return false;
        }
        Optional<MonotonicTime> check = cluster.quietSince(now)
                .map(oldest -> oldest.plus(rules.suspicionTimeout()))
                .filter(time -> time.compareTo(now) > 0);
        check.ifPresent(time -> schedule.at(time.compareTo(nextDecision) < 0 ? time : nextDecision, cluster));
        return check.isPresent();
    }

    /// While many clusters need a new primary, the others yield for a limited time.
    private boolean postponeIfNotUrgent(FailoverRules rules, DecisionTime now) {
        ClusterState state = cluster.state();
        if (!DecisionTriggers.canWait(state, rules, now.moment())
                && !DecisionTriggers.isUnreachable(state, rules, now.readUntil())) {
            return false;
        }
        deferredSince = deferredSince == null ? now.moment() : deferredSince;
        if (now.moment().since(deferredSince).compareTo(MAX_DEFERRAL) >= 0) {
            return false;
        }
        checkWithin(MAX_DEFERRAL, rules, now.moment());
        return true;
    }

    boolean isDue(FailoverRules rules, DecisionTime now) {
        return !cluster.awaitsReadBack()
                && (hasNewInput()
                        || DecisionTriggers.isPrimarySuspected(cluster.state(), rules, now.moment())
                        || now.readUntil().since(lastDecision).compareTo(interval(rules, now)) >= 0);
    }

    /// Sets the timer for the next check without new input.
    void scheduleNext(FailoverRules rules, DecisionTime now) {
        Duration interval = interval(rules, now);
        Duration remaining = interval.minus(now.readUntil().since(lastDecision));
        Duration untilDecision = remaining.isPositive() ? remaining : interval;
        nextDecision = now.moment().plus(untilDecision);
        checkWithin(untilDecision, rules, now.moment());
    }

    private void checkWithin(Duration limit, FailoverRules rules, MonotonicTime now) {
        ClusterState state = cluster.state();
        schedule.setElecting(cluster, DecisionTriggers.isElecting(state, rules, now));
        Duration untilSilence = DecisionTriggers.untilSilenceCheck(state, rules, now, schedule.congestion());
        schedule.at(now.plus(DecisionTriggers.shorter(limit, untilSilence)), cluster);
    }

    private Duration interval(FailoverRules rules, DecisionTime now) {
        return DecisionTriggers.interval(cluster.state(), rules, lastDecision.since(lastChange), now.readUntil())
                .plus(schedule.congestion());
    }
}
