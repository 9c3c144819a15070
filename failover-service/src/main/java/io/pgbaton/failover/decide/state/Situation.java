package io.pgbaton.failover.decide.state;

import io.pgbaton.assessment.CommitProof;
import io.pgbaton.assessment.FitnessAssessment;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.StandingOrders;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.operation.ManagedState;
import io.pgbaton.contracts.report.Defect;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.report.PrimaryPosition;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.report.WorkProgress;
import io.pgbaton.failover.evidence.ClusterEvidence;
import io.pgbaton.failover.evidence.LastHeartbeat;
import io.pgbaton.failover.evidence.MonotonicTime;
import io.pgbaton.failover.evidence.NodeCondition;
import io.pgbaton.failover.evidence.NodeEvidence;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A cluster's state together with the rules and the current time. The decision logic queries it. `rules` are the
/// service's `defaults` with the cluster's policy.
public record Situation(
        ClusterState state, FailoverRules defaults, FailoverRules rules, DecisionTime now, OperationIndex operations) {

    /// No agent promises a term this far ahead. A larger number is invalid and must not exhaust the terms.
    private static final long MAX_TERMS_AHEAD = 1_000_000;

    public Situation(ClusterState state, FailoverRules defaults, DecisionTime now, OperationIndex operations) {
        this(state, defaults, EffectiveRules.of(defaults, state), now, operations);
    }

    public ClusterView view() {
        return state.view();
    }

    public StandingOrders orders() {
        return view().policy().standingOrders();
    }

    public ManagedState managed() {
        return view().policy().managedState();
    }

    public SynchronousRules.Rule synchronousRule() {
        return rules.options().synchronous().of(view().cluster());
    }

    public ClusterEvidence evidence() {
        return state.evidence();
    }

    public FitnessAssessment fitness() {
        return new FitnessAssessment(
                view(), node -> Optional.ofNullable(of(node).description()).filter(_ -> isReporting(node)));
    }

    public MonotonicTime moment() {
        return now.moment();
    }

    public NodeEvidence of(NodeId node) {
        return evidence().of(node);
    }

    /// The view's primary. Every phase except `Unregistered` has one.
    public NodeId primary() {
        return view().primary().orElseThrow();
    }

    public LeaseStatus lease() {
        return LeaseStatus.of(this, primary(), view().term());
    }

    /// Whether `node` is a member with a PostgreSQL server, as opposed to a witness.
    public boolean isServer(NodeId node) {
        return view().member(node)
                .filter(member -> member.profile().kind() == NodeProfile.Kind.SERVER)
                .isPresent();
    }

    /// Whether another replication client of the primary has used the name of `node` (rule E2).
    public boolean isImpersonated(NodeId node) {
        return view().policy().impersonated().contains(node)
                || reportedImpersonations().orElse(List.of()).contains(node);
    }

    /// The members that are impersonated according to the primary's last inspection, if this service has read one.
    public Optional<List<NodeId>> reportedImpersonations() {
        return view().primary()
                .flatMap(primary -> of(primary).fitness())
                .map(fitness -> fitness.defects().stream()
                        .filter(defect -> defect.check().equals(Defect.FOREIGN_SENDER))
                        .flatMap(defect -> Stream.ofNullable(defect.peer()))
                        .toList());
    }

    /// Whether an operator has stopped or unregistered `node`.
    public boolean isWithdrawn(NodeId node) {
        return orders().resting().contains(node) || orders().unregistered().contains(node);
    }

    /// Whether `timeline` is newer than that of the last writer, as after a failed or manual promotion.
    public boolean isUnconfirmed(Timeline timeline) {
        List<ClusterView.Opened> opened = view().reign().opened();
        return !opened.isEmpty() && timeline.compareTo(opened.getLast().timeline()) > 0;
    }

    /// Returns the node from which this standby should stream.
    public NodeId upstreamOf(NodeId node) {
        return view().member(node)
                .map(ClusterView.Member::upstream)
                .filter(upstream -> !upstream.equals(node))
                .orElseGet(this::primary);
    }

    public String name(NodeId node) {
        return view().member(node)
                .map(ClusterView.Member::profile)
                .or(() -> of(node).described())
                .map(NodeProfile::name)
                .orElse("node " + node);
    }

    public String primaryName() {
        return name(primary());
    }

    public boolean phaseLasted(Duration atLeast) {
        return now.readUntil().since(state.memory().phaseSince()).compareTo(atLeast) >= 0;
    }

    /// Whether this node has sent a heartbeat and has been silent for less than a lease.
    public boolean isReporting(NodeId node) {
        Duration silence = view().isPrimary(node)
                ? PrimarySilence.of(state, rules, moment())
                : evidence().silence(node, moment());
        return of(node).lastHeartbeat().isPresent() && silence.compareTo(rules.silenceTimeout()) < 0;
    }

    /// Whether the node reads or replays its WAL, and has advanced within the promotion timeout.
    public boolean isProgressing(NodeId node) {
        return progressOf(node).isPresent()
                && of(node).heartbeat()
                        .map(last -> last.server().state())
                        .filter(state -> state == ServerState.STARTING || state == ServerState.RUNNING)
                        .isPresent();
    }

    /// The node's current work, unless it has stalled for the promotion timeout.
    public Optional<WorkProgress> progressOf(NodeId node) {
        return of(node).heartbeat()
                .map(last -> last.server().progress())
                .filter(progress -> isReporting(node)
                        && progress.advancedWithin(rules.timeouts().promotion()));
    }

    /// Whether this standby has been silent for too long, or has not streamed for `atLeast`. Only the time up to
    /// the primary's last response is counted. Standbys lose a failed or hung primary immediately, before a long
    /// lease or `hang_timeout` expires (rule M2).
    public boolean isDetached(NodeId node, Duration atLeast) {
        return of(primary())
                .lastHeartbeat()
                .map(LastHeartbeat::answeredAt)
                .filter(then -> evidence().silence(node, then).compareTo(rules.standbySilenceTimeout()) >= 0
                        || of(node).lastHeartbeat()
                                .filter(last -> last.condition() != NodeCondition.STREAMING)
                                .filter(last -> last.lasted(then).compareTo(atLeast) >= 0)
                                .isPresent())
                .isPresent();
    }

    public boolean isMarked(Milestone mark) {
        return state.memory().when(mark).isPresent();
    }

    /// Whether `mark` is unset or at least `every` old.
    public boolean isDue(Milestone mark, Duration every) {
        return state.memory()
                .when(mark)
                .map(last -> now.readUntil().since(last).compareTo(every) >= 0)
                .orElse(true);
    }

    /// Returns a term above every promised term, because an agent refuses terms below its promise (rule S2).
    public Term nextTerm() {
        Term promised = evidence().highestPromise();
        boolean plausible = promised.value() < view().term().value() + MAX_TERMS_AHEAD;
        return (plausible ? Term.highest(view().term(), promised) : view().term()).next();
    }

    /// Whether the member is electable, or is a synchronous standby that has followed the last primary. The latter
    /// can vote even if it missed an election.
    public boolean mayVote(ClusterView.Member member) {
        boolean isSynchronous = synchronousSets().stream().anyMatch(set -> set.has(member.node()));
        return member.electable()
                || (isSynchronous
                        && of(member.node())
                                .heartbeat()
                                .filter(this::hasFollowedLastPrimary)
                                .isPresent());
    }

    /// A former primary, or a node that was unavailable, lacks the writes of the last primary.
    public boolean hasFollowedLastPrimary(Heartbeat heartbeat) {
        Term last = view().reign().held().map(ClusterView.Held::term).orElse(Term.NONE);
        return heartbeat.standing().term().isAtLeast(last);
    }

    /// The sets of standbys that are guaranteed to have the acknowledged commits (rule E2). Empty once synchronous
    /// mode is off and the primary has adopted that change.
    public List<ClusterPolicy.Synchronous> synchronousSets() {
        return confirmers().map(LeaseHistory.Confirmers::set).distinct().toList();
    }

    /// Whether the `intact` nodes have every acknowledged commit. A primary has those that it acknowledged itself.
    public CommitProof commitProof(Set<NodeId> intact) {
        return new CommitProof(
                confirmers()
                        .filter(each -> !intact.contains(each.primary()))
                        .map(LeaseHistory.Confirmers::set)
                        .toList(),
                intact);
    }

    private Stream<LeaseHistory.Confirmers> confirmers() {
        boolean off = synchronousRule().mode() == SynchronousRules.Mode.OFF;
        return off && !state.leaseHistory().hasSynchronousStandbys()
                ? Stream.empty()
                : state.leaseHistory().synchronous().stream();
    }

    /// Whether WAL that ends at `end` lacks records that `node` is known to have had (rule E2). The last writer had
    /// every record that a standby has replayed.
    public boolean hasLostWal(NodeId node, FreezeAnswer.Position end) {
        return view().reign().held().isPresent()
                && !view().reign().opened().isEmpty()
                && view().servers().stream()
                        .map(ClusterView.Member::node)
                        .filter(other -> other.equals(node) || node.equals(lastWriter()))
                        .flatMap(evidence()::replayed)
                        .anyMatch(replayed ->
                                isOnLastTimeline(replayed) && replayed.isBeyond(end.timeline(), end.furthest()));
    }

    /// The furthest position that `node` is known to have reached. For the last writer this includes what it
    /// published to its voters and in claims, which survives a restart of this service (rule F5b).
    public Optional<Lsn> knownEnd(NodeId node) {
        Stream<Lsn> published = node.equals(lastWriter()) ? publishedEnds() : Stream.empty();
        return Stream.concat(reportedEnd(node).stream(), published).reduce(Lsn::furthest);
    }

    /// The last node that was seen to accept writes: not a candidate whose promotion failed.
    public @Nullable NodeId lastWriter() {
        return view().reign()
                .held()
                .map(ClusterView.Held::node)
                .orElse(view().reign().primary());
    }

    private Stream<Lsn> publishedEnds() {
        Stream<PrimaryPosition> answered = evidence().nodes().stream()
                .flatMap(node -> Stream.ofNullable(node.lastAnswer()))
                .flatMap(answer -> Stream.ofNullable(answer.last().primaryPosition()));
        return Stream.concat(answered, Stream.ofNullable(state.leaseHistory().position()))
                .filter(this::isOnLastTimeline)
                .map(PrimaryPosition::written);
    }

    /// Whether it is on the last timeline that a primary opened, in the term that opened it or a later one (rule R4).
    private boolean isOnLastTimeline(PrimaryPosition position) {
        List<ClusterView.Opened> opened = view().reign().opened();
        return opened.isEmpty()
                || (position.timeline().equals(opened.getLast().timeline())
                        && position.term().isAtLeast(opened.getLast().term()));
    }

    /// The position in the last heartbeat of `node` that had one.
    public Optional<Lsn> reportedEnd(NodeId node) {
        return evidence().lastWal(node).map(wal -> {
            Lsn written = wal.written();
            Lsn flushed = wal.flushed();
            // a standby that was started without an upstream has received nothing since
            return written != null ? written : flushed != null ? flushed : wal.replayed();
        });
    }
}
