package io.pgbaton.failover.run;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Marker;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.Report;
import io.pgbaton.contracts.report.ViewOffer;
import io.pgbaton.failover.decide.state.ClusterState;
import io.pgbaton.failover.decide.state.DecisionResult;
import io.pgbaton.failover.decide.state.EffectiveRules;
import io.pgbaton.failover.decide.state.FailoverEvent;
import io.pgbaton.failover.decide.state.FailoverRules;
import io.pgbaton.failover.decide.state.ServiceMemory;
import io.pgbaton.failover.evidence.ClusterEvidence;
import io.pgbaton.failover.evidence.MonotonicTime;
import io.pgbaton.failover.evidence.Renewal;
import io.pgbaton.failover.evidence.StoredViews;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One cluster's state and its pending decision. No new decision is made until the last one has been read back, so
/// every decision is based on a view that the decision log has confirmed (rule F6).
final class ClusterRun {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterRun.class);
    private static final Duration LOG_INTERVAL = Duration.ofSeconds(10);
    private static final Duration REWRITE_INTERVAL = Duration.ofDays(1);

    private final int partition;
    private final DecisionSchedule schedule;
    private final ClusterTimer timer;
    private final RecordSource source;
    private final RepeatedHeartbeats repeated = new RepeatedHeartbeats();

    /// Lacks the heartbeats in [#repeated]. Decisions must use [#state()].
    private volatile ClusterState state;

    private boolean steady;

    private volatile @Nullable DecisionResult awaited;

    private @Nullable MonotonicTime lastErrorLogged;
    private Decision.@Nullable ViewChanged lastView;
    private Instant lastWritten = Instant.EPOCH;
    private boolean rewriteNeeded;
    private @Nullable MonotonicTime releasedAt;

    ClusterRun(int partition, ClusterState state, DecisionSchedule schedule, RecordSource source) {
        this.source = source;
        this.partition = partition;
        this.schedule = schedule;
        this.timer = new ClusterTimer(this, schedule, state.memory().phaseSince());
        this.state = state;
    }

    int partition() {
        return partition;
    }

    ClusterId cluster() {
        return state.view().cluster();
    }

    ClusterView view() {
        return state.view();
    }

    /// Returns the state with every heartbeat that has been read (rule O8). For the decision thread only.
    synchronized ClusterState state() {
        state = repeated.drainInto(state);
        return state;
    }

    /// As [#state()], for other threads.
    synchronized ClusterState snapshot() {
        return repeated.applyTo(state);
    }

    synchronized void read(FailoverEvent event, MonotonicTime now) {
        Report report = event instanceof FailoverEvent.ReportRead(Report read) ? read : null;
        boolean relaxed = steady || schedule.isBusy();
        if (relaxed && report instanceof Heartbeat heartbeat && repeated.absorb(heartbeat, now)) {
            return;
        }
        if (relaxed && report instanceof NodeDescribed && !DecisionTriggers.isChange(state, report, now)) {
            state = state.after(event, now);
            return;
        }
        ClusterState before = state();
        if (report instanceof Heartbeat || report instanceof Marker) {
            before = before.with(before.evidence().excusing(source.lag(partition), now));
        }
        boolean isChange = !relaxed || report == null || DecisionTriggers.isChange(before, report, now);
        state = before.after(event, now);
        if (report instanceof Heartbeat heartbeat
                && state.view().admits(heartbeat.node(), heartbeat.beat().boot())) {
            repeated.track(state.evidence().of(heartbeat.node()), heartbeat, now);
        } else {
            repeated.clear();
        }
        // an agent offers its view only if it found none in the decision log
        rewriteNeeded |= event instanceof FailoverEvent.ReportRead(ViewOffer _);
        if (isChange) {
            timer.changed(now);
        }
    }

    /// Applies the cluster's policy to the service's configuration.
    FailoverRules rules(FailoverRules defaults) {
        return EffectiveRules.of(defaults, state);
    }

    ClusterTimer timer() {
        return timer;
    }

    boolean awaitsReadBack() {
        return awaited != null;
    }

    /// Whether the decision that is being written or read back answers this request. Thread-safe.
    boolean isAnswering(RequestId request) {
        DecisionResult pending = awaited;
        return pending != null
                && pending.events().stream()
                        .anyMatch(event -> request.equals(event.subject().request()));
    }

    /// Returns when the most overdue member last reported, if all are on schedule and nothing needs to be written.
    Optional<MonotonicTime> quietSince(MonotonicTime now) {
        return steady && !rewriteNeeded ? repeated.oldestIfAllReport(view().members(), now) : Optional.empty();
    }

    /// Logs, with rate limiting, that the decision logic failed for this cluster.
    void failed(RuntimeException cause, MonotonicTime now) {
        timer.decided(now);
        if (lastErrorLogged == null || now.since(lastErrorLogged).compareTo(LOG_INTERVAL) >= 0) {
            lastErrorLogged = now;
            LOG.error(
                    "Failed to make a decision for cluster {} with view {}: {}",
                    cluster(),
                    state.view(),
                    cause.toString());
        }
    }

    void await(DecisionResult result) {
        awaited = result;
    }

    /// Applies the memory update after the read-back, because entering a new phase clears the milestones of the old
    /// one.
    void stored(MonotonicTime now) {
        if (awaited != null) {
            state = state.stored(awaited.memoryUpdate().readBackAt(now));
            awaited = null;
            if (timer.hasNewInput()) {
                schedule.changed(this);
            }
        }
    }

    /// Called when the decision log has been read to its end after a failed write. Whatever was not stored is
    /// decided again.
    void discardAwaited(MonotonicTime now) {
        awaited = null;
        timer.changed(now);
    }

    /// Called when another instance takes over. Discards the pending decision and the nodes' reports, which would
    /// become stale.
    synchronized void released(MonotonicTime now) {
        repeated.clear();
        releasedAt = now;
        awaited = null;
        timer.reset();
        ServiceMemory requestsOnly =
                new ServiceMemory(now, Map.of(), Map.of(), state.memory().pendingRequests(), null);
        StoredViews own =
                new StoredViews(Map.of(), state.evidence().storedViews().recalled());
        state = new ClusterState(
                state.view(), state.leaseHistory(), ClusterEvidence.none(now).with(own), requestsOnly);
    }

    /// Called when this instance takes over. Request timeouts restart, and every lease is treated as renewed at the
    /// time from which all heartbeats were read (rule O1).
    synchronized void takenOver(FailoverRules rules, MonotonicTime now) {
        MonotonicTime since =
                notBeforeRelease(source.heartbeatsReadSince(partition).orElse(now));
        MonotonicTime possible = source.sampleBeforeStall(partition)
                .flatMap(sample -> view().primary().map(primary -> lastRenewal(primary, sample, rules)))
                .filter(time -> time.compareTo(since) < 0)
                .orElse(since);
        ClusterState renewed = state().after(new FailoverEvent.CaughtUp(), now);
        ServiceMemory memory = renewed.memory();
        List<ServiceMemory.PendingRequest> waiting = memory.pendingRequests().stream()
                .map(pending -> new ServiceMemory.PendingRequest(pending.request(), now))
                .toList();
        state = new ClusterState(
                renewed.view(),
                renewed.leaseHistory(),
                renewed.evidence().renewed(new Renewal(possible, since), now),
                new ServiceMemory(memory.phaseSince(), memory.marks(), memory.facts(), waiting, memory.explained()));
        timer.reset();
        timer.changed(now);
    }

    /// A claim restarts the Kafka route, so the counted heartbeats may have extended the lease from the last one.
    private MonotonicTime lastRenewal(NodeId primary, StallSample sample, FailoverRules rules) {
        MonotonicTime sampled = notBeforeRelease(sample.sampledAt());
        MonotonicTime claimed = state.evidence().of(primary).lastClaim();
        return (claimed == null ? sampled : MonotonicTime.later(sampled, claimed))
                .plus(sample.extension(cluster(), primary, rules.silenceTimeout()));
    }

    /// The claims from before an earlier ownership ended have been discarded.
    private MonotonicTime notBeforeRelease(MonotonicTime time) {
        return releasedAt == null ? time : MonotonicTime.later(time, releasedAt);
    }

    /// Applies a view from the decision log and returns whether it is the current one. `at` is its Kafka timestamp.
    boolean read(Decision.ViewChanged change, Instant at, MonotonicTime now) {
        read(new FailoverEvent.DecisionRead(change), now);
        steady = view().phase() instanceof Phase.Steady;
        boolean isCurrent = change.view().equals(state.view());
        if (isCurrent) {
            lastView = change;
            lastWritten = at;
        }
        rewriteNeeded = !isCurrent;
        return isCurrent;
    }

    /// Returns the current view if it must be written again. That happens once a day, so that it never expires
    /// (rule O5), after it was lost, and after a rejected view, which compaction would otherwise keep (rule O4).
    /// Readers that have a view ignore the copy.
    Optional<Decision.ViewChanged> viewToRewrite(Instant now) {
        boolean old = Duration.between(lastWritten, now).compareTo(REWRITE_INTERVAL) >= 0;
        return Optional.ofNullable(lastView).filter(_ -> awaited == null && (rewriteNeeded || old));
    }

    /// The view that is valid, or else the one recalled from an earlier run.
    Optional<ClusterView> lastKnownView() {
        ClusterState now = state;
        return now.view().version() > 0
                ? Optional.of(now.view())
                : Optional.ofNullable(now.evidence().storedViews().recalled());
    }

    /// Whether agents have adopted a view that the decision log does not have (rule O6).
    boolean awaitsRestore() {
        ClusterState now = state;
        return now.view().version() == 0
                && now.evidence().nodes().stream()
                        .flatMap(node -> node.heartbeat().stream())
                        .anyMatch(heartbeat -> heartbeat.standing().view() > 0);
    }

    /// Called when Kafka has lost the view.
    void requestRewrite() {
        rewriteNeeded = true;
        schedule.changed(this);
    }

    void applyMemoryUpdate(DecisionResult result) {
        state = state.stored(result.memoryUpdate());
    }

    void barrierSent(NodeId silent, Marker marker, MonotonicTime now) {
        state = state().barrierSent(silent, marker, now);
    }
}
