package io.pgbaton.failover.decide.election;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.Milestone;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.evidence.LastHeartbeat;
import io.pgbaton.failover.evidence.MonotonicTime;
import io.pgbaton.failover.evidence.NodeCondition;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// The phases of a change of the primary, in milliseconds since the start of the outage: the last time at which
/// clients are known to have been able to write. If this instance did not observe that time, there are no figures.
record PhaseTimes(Situation situation) {

    /// Clears the start of a completed outage, so that a later change cannot use it.
    static void reset(DecisionBuilder draft) {
        draft.clear(Milestone.of(Milestone.Kind.SUSPECTED));
        draft.clear(Milestone.of(Milestone.Kind.OUTAGE_START_UNKNOWN));
    }

    /// From the start of the outage until the new primary reported that it accepts writes, or else to now.
    Optional<Duration> total() {
        MonotonicTime end = situation
                .of(situation.primary())
                .lastHeartbeat()
                .filter(last -> last.condition() == NodeCondition.WRITABLE)
                .map(LastHeartbeat::since)
                .filter(since -> situation.view().phase() instanceof Phase.Promoting
                        && when(Milestone.Kind.DECIDED)
                                .filter(decided -> since.compareTo(decided) > 0)
                                .isPresent())
                .orElse(situation.moment());
        return outageStart().map(end::since);
    }

    Map<String, Long> soFar() {
        Map<String, Long> times = new LinkedHashMap<>();
        outageStart().ifPresent(since -> {
            put(times, "detected", since, Milestone.Kind.OPENED);
            put(times, "frozen", since, Milestone.Kind.FROZEN);
            put(times, "answered", since, Milestone.Kind.ANSWERED);
            put(times, "decided", since, Milestone.Kind.DECIDED);
        });
        return times;
    }

    /// Includes the promotion, which has just completed.
    Map<String, Long> promoted() {
        Map<String, Long> times = soFar();
        total().ifPresent(total -> times.put("promoted", total.toMillis()));
        return times;
    }

    /// Converts `moment` to milliseconds since the start of the outage.
    Optional<Long> at(MonotonicTime moment) {
        return outageStart()
                .filter(since -> moment.compareTo(since) >= 0)
                .map(since -> moment.since(since).toMillis());
    }

    /// Ignores a milestone before `since`, which belongs to an earlier change.
    private void put(Map<String, Long> times, String name, MonotonicTime since, Milestone.Kind kind) {
        when(kind)
                .filter(at -> at.compareTo(since) >= 0)
                .ifPresent(at -> times.put(name, at.since(since).toMillis()));
    }

    private Optional<MonotonicTime> outageStart() {
        Optional<MonotonicTime> suspected = when(Milestone.Kind.SUSPECTED);
        if (suspected.isEmpty() || when(Milestone.Kind.OUTAGE_START_UNKNOWN).isPresent()) {
            return Optional.empty();
        }
        return lastWritable().map(at -> at.compareTo(suspected.get()) < 0 ? at : suspected.get());
    }

    /// Neither a failed candidate nor the new primary's own term ends or restarts the outage.
    private Optional<MonotonicTime> lastWritable() {
        ClusterView view = situation.view();
        Term elected = view.phase() instanceof Phase.Promoting
                ? view.term()
                : view.term().next();
        return situation
                .of(WalLoss.lastPrimary(situation))
                .lastHeartbeat()
                .flatMap(heard -> heard.writes().lastWritableBefore(elected));
    }

    private Optional<MonotonicTime> when(Milestone.Kind kind) {
        return situation.state().memory().when(Milestone.of(kind));
    }
}
