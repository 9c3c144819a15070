package io.pgbaton.failover.evidence;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.id.Boot;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.AgentReport;
import io.pgbaton.contracts.report.DescriptionInterner;
import io.pgbaton.contracts.report.Fitness;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.report.ParameterReport;
import io.pgbaton.contracts.report.Readiness;
import io.pgbaton.contracts.report.ServerState;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The reports from one node.
public record NodeEvidence(
        NodeId node,
        @Nullable LastHeartbeat latest,
        @Nullable NodeDescribed description,
        @Nullable ReceivedAnswer lastAnswer,
        BootHistory boots,
        @Nullable MonotonicTime lastClaim,
        @Nullable SecondAgent secondAgent) {

    private static final long MAX_TIMEOUT_MILLIS = 60_000;

    static NodeEvidence none(NodeId node) {
        return new NodeEvidence(node, null, null, null, BootHistory.NONE, null, null);
    }

    NodeEvidence with(Heartbeat heartbeat, MonotonicTime now) {
        if (latest != null && isOlder(heartbeat, latest.heartbeat())) {
            // it may have extended the lease before the latest one was acknowledged (rule F1a)
            return new NodeEvidence(
                    node, latest.readAgainAt(latest.at()), description, lastAnswer, boots, lastClaim, secondAgent);
        }
        if (latest != null && boots.isLate(heartbeat.beat().boot(), now)) {
            return new NodeEvidence(
                    node, latest.readAgainAt(now), description, lastAnswer, boots, lastClaim, secondAgent);
        }
        if (latest != null && isFromOtherHost(heartbeat.beat().boot(), latest, now)) {
            return withSecondAgent(heartbeat, now);
        }
        LastHeartbeat next = latest == null ? LastHeartbeat.first(heartbeat, now) : latest.then(heartbeat, now);
        return new NodeEvidence(
                node, next, description, lastAnswer, boots.with(heartbeat.beat().boot(), now), lastClaim, secondAgent);
    }

    NodeEvidence withRepeated(Heartbeat heartbeat, long onTime, MonotonicTime at) {
        LastHeartbeat next = lastHeartbeat().orElseThrow().repeated(heartbeat, onTime, at);
        return new NodeEvidence(node, next, description, lastAnswer, boots, lastClaim, secondAgent);
    }

    /// Whether `boot` belongs to another host or installation while the current agent may still be running. Such an
    /// agent is not a successor.
    private static boolean isFromOtherHost(String boot, LastHeartbeat lastHeartbeat, MonotonicTime now) {
        Heartbeat.Beat last = lastHeartbeat.heartbeat().beat();
        // a rebooted host is silent for longer than this, but a host that was cloned from a running host is not
        Duration timeout = Duration.ofMillis(Math.min(lastHeartbeat.heartbeat().timeoutMillis(), MAX_TIMEOUT_MILLIS));
        return !last.boot().equals(boot)
                && !Boot.mayFollow(last.boot(), boot)
                && now.since(lastHeartbeat.at()).compareTo(timeout) < 0;
    }

    /// Accepts the description from the current agent process, or from any process before the first heartbeat.
    NodeEvidence with(NodeDescribed described, MonotonicTime now) {
        String boot = described.boot();
        if (latest != null && isFromOtherHost(boot, latest, now)) {
            return withSecondAgent(described, now);
        }
        NodeDescribed kept = description == null ? described : DescriptionInterner.intern(described, description);
        return new NodeEvidence(node, latest, kept, lastAnswer, boots, lastClaim, secondAgent);
    }

    /// Records a report from an agent that is not registered for this node (rule D2). It has no other effect.
    NodeEvidence withSecondAgent(Heartbeat heartbeat, MonotonicTime now) {
        return new NodeEvidence(
                node,
                latest,
                description,
                lastAnswer,
                boots,
                lastClaim,
                SecondAgent.withHeartbeat(secondAgent, heartbeat, now));
    }

    NodeEvidence withSecondAgent(NodeDescribed described, MonotonicTime now) {
        return new NodeEvidence(
                node,
                latest,
                description,
                lastAnswer,
                boots,
                lastClaim,
                SecondAgent.withDescription(secondAgent, described, now));
    }

    /// Makes the second agent the current one. Its last reports become the node's state.
    NodeEvidence replaced(MonotonicTime now) {
        if (secondAgent == null || secondAgent.heartbeat() == null) {
            return this;
        }
        LastHeartbeat first = LastHeartbeat.first(secondAgent.heartbeat(), now).readAgainAt(now);
        LastHeartbeat lastHeartbeat = latest == null ? first : first.withFallbackPosition(latest.wal());
        return new NodeEvidence(
                node, lastHeartbeat, secondAgent.description(), null, BootHistory.NONE, lastClaim, null);
    }

    /// A claim in the decision log shows that the agent is alive, but not the state of its server.
    NodeEvidence withClaim(MonotonicTime now) {
        return new NodeEvidence(node, latest, description, lastAnswer, boots, now, secondAgent);
    }

    NodeEvidence silentSince(MonotonicTime last) {
        return new NodeEvidence(
                node,
                latest == null ? null : latest.readAgainAt(last),
                description,
                lastAnswer,
                boots,
                null,
                secondAgent);
    }

    /// When the last heartbeat or claim was read.
    Optional<MonotonicTime> lastActivity() {
        Optional<MonotonicTime> beat = lastHeartbeat().map(LastHeartbeat::at);
        Optional<MonotonicTime> claim = Optional.ofNullable(lastClaim);
        return beat.isPresent() && claim.isPresent()
                ? Optional.of(MonotonicTime.later(beat.get(), claim.get()))
                : beat.or(() -> claim);
    }

    /// The last time at which this node can have sent a renewal of its lease. `unread` is that time for the records
    /// that this service has not read. A heartbeat renews only a valid route (rule L1), so the latest one adds at
    /// most `lease`, however late Kafka delivered it.
    MonotonicTime lastPossibleRenewal(MonotonicTime unread, Duration lease) {
        MonotonicTime claimed = lastClaim == null ? unread : MonotonicTime.later(unread, lastClaim);
        if (latest == null) {
            return claimed;
        }
        MonotonicTime earlier = latest.earlierSentBy();
        MonotonicTime expiry = (earlier == null ? claimed : MonotonicTime.later(claimed, earlier)).plus(lease);
        return expiry.compareTo(latest.at()) < 0 ? expiry : MonotonicTime.later(claimed, latest.at());
    }

    NodeEvidence with(FreezeAnswer answer, MonotonicTime now) {
        ReceivedAnswer next = lastAnswer == null
                ? ReceivedAnswer.first(answer, reportsOnlyReplay(), now)
                : lastAnswer.then(answer, reportsOnlyReplay(), now);
        return new NodeEvidence(node, latest, description, next, boots, lastClaim, secondAgent);
    }

    /// An agent that sends no [AgentReport] does not read the WAL files. Its server knows where they end only if it has
    /// streamed since it started.
    private boolean reportsOnlyReplay() {
        return description != null
                && description.agent() == null
                && heartbeat()
                        .map(last -> last.server().wal())
                        .map(Heartbeat.Wal::received)
                        .isEmpty();
    }

    /// Detects a duplicate or out-of-order record from the same agent process.
    private static boolean isOlder(Heartbeat heartbeat, Heartbeat known) {
        return heartbeat.beat().boot().equals(known.beat().boot())
                && heartbeat.beat().sequence() <= known.beat().sequence();
    }

    public Optional<LastHeartbeat> lastHeartbeat() {
        return Optional.ofNullable(latest);
    }

    public Optional<Heartbeat> heartbeat() {
        return lastHeartbeat().map(LastHeartbeat::heartbeat);
    }

    /// The agent process that sent the last heartbeat.
    public @Nullable String boot() {
        return latest == null ? null : latest.heartbeat().beat().boot();
    }

    /// Whether the postmaster is running but does not respond. It can only be killed.
    public boolean isHung() {
        return heartbeat()
                .filter(heartbeat -> heartbeat.server().state() == ServerState.HUNG)
                .isPresent();
    }

    public Optional<NodeProfile> described() {
        return Optional.ofNullable(description).map(NodeDescribed::profile);
    }

    /// The server's readiness for a role change, at most ten seconds old.
    public Optional<Readiness> readiness() {
        return Optional.ofNullable(description).map(NodeDescribed::readiness);
    }

    /// Why the agent would be unable to promote its server, if it reports a reason.
    public Optional<String> promotionBlocker() {
        return readiness().map(Readiness::promotionBlocker);
    }

    /// The problem that the agent currently reports, if any.
    public Optional<Reason> trouble() {
        return Optional.ofNullable(description).map(NodeDescribed::condition).map(NodeDescribed.Condition::trouble);
    }

    /// Whether the server is in a deliberate point-in-time recovery (rule C1).
    public boolean isRestoring() {
        return trouble()
                .filter(reason -> reason == Reason.RESTORE_IN_PROGRESS || reason == Reason.RESTORE_COMPLETE)
                .isPresent();
    }

    /// The description, unless the last heartbeat came from another agent process (rule O9).
    public Optional<NodeDescribed> currentDescription() {
        return Optional.ofNullable(description)
                .filter(described -> latest == null || described.boot().equals(boot()));
    }

    /// The report of the agent process that sent the last heartbeat. It is empty for an agent of an earlier release,
    /// and also while the [#currentDescription] is unknown.
    public Optional<AgentReport> agent() {
        return currentDescription().filter(_ -> latest != null).map(NodeDescribed::agent);
    }

    /// Whether the agent is known to be of a release that serves its WAL only as a fenced primary.
    public boolean withholdsWal() {
        return description != null
                && (description.agent() == null || description.agent().suppliesWal() == null);
    }

    /// Whether the agent has announced a clean shutdown.
    public boolean isStopping() {
        return agent().filter(AgentReport::stopping).isPresent();
    }

    /// Whether the node cannot promise, because the primary may be running without its grants (rule L13).
    public boolean isExcused() {
        return agent().filter(AgentReport::excused).isPresent();
    }

    /// Empty for a witness and for an agent of an earlier release.
    public Optional<Fitness> fitness() {
        return Optional.ofNullable(description).map(NodeDescribed::fitness);
    }

    public Optional<ParameterReport> parameters() {
        return Optional.ofNullable(description).map(NodeDescribed::parameters);
    }

    /// The PgBouncer that the agent manages, if any.
    public Optional<NodeDescribed.Pooler> pooler() {
        return Optional.ofNullable(description).map(NodeDescribed::pooler);
    }

    public Optional<SystemId> systemId() {
        return heartbeat().map(heartbeat -> heartbeat.server().systemId());
    }

    public boolean is(NodeCondition condition) {
        return latest != null && latest.condition() == condition;
    }

    /// Returns the response to the freeze of exactly this term.
    public Optional<FreezeAnswer> answerTo(Term term) {
        return answeredTo(term).map(ReceivedAnswer::last);
    }

    /// As [#answerTo], with the time at which it was read.
    public Optional<ReceivedAnswer> answeredTo(Term term) {
        return Optional.ofNullable(lastAnswer)
                .filter(answered -> answered.last().term().equals(term));
    }

    /// Whether the node has promised a term above `term`, in a response or, while its server is down, in a
    /// heartbeat. It then grants nothing to the primary of `term` (rule L2).
    public boolean hasPromisedAbove(Term term) {
        boolean answered = lastAnswer != null
                && lastAnswer.last().position() != null
                && lastAnswer.last().term().isAbove(term);
        return answered
                || heartbeat()
                        .filter(heartbeat -> heartbeat.standing().promised().isAbove(term))
                        .isPresent();
    }

    /// Returns an unregistered agent that has recently reported under this node's ID.
    public Optional<SecondAgent> activeSecondAgent(MonotonicTime now) {
        return Optional.ofNullable(secondAgent).filter(second -> second.isActive(now));
    }

    /// Whether another installation has recently reported too. Unless the view records one, either can be the copy.
    public boolean isContested(MonotonicTime now) {
        return Stream.of(heartbeat(), activeSecondAgent(now).map(SecondAgent::heartbeat))
                        .flatMap(Optional::stream)
                        .flatMap(heartbeat -> Boot.of(heartbeat.beat().boot()).stream())
                        .map(Boot::installation)
                        .distinct()
                        .count()
                > 1;
    }

    /// Whether the node's current agent process has been reporting for at least `duration`.
    public boolean hasRunFor(Duration duration, MonotonicTime now) {
        return boots.hasLasted(duration, now);
    }

    /// Whether two agents use this node ID. No report under that ID can then be trusted.
    public boolean isDuplicate(MonotonicTime now) {
        return boots.isAlternating(now);
    }
}
