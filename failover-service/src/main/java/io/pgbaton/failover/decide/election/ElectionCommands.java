package io.pgbaton.failover.decide.election;

import io.pgbaton.assessment.Candidate;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.ArchiveBacklog;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.failover.decide.candidate.FreezeAnswers;
import io.pgbaton.failover.decide.membership.SynchronousSet;
import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.EventDraft;
import io.pgbaton.failover.decide.state.Milestone;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.decide.state.SwitchoverEvents;
import io.pgbaton.failover.evidence.LastHeartbeat;
import io.pgbaton.failover.evidence.NodeEvidence;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The steps of an election: open it, promote a candidate, or reaffirm the current primary.
public final class ElectionCommands {

    private static final Duration FREEZE_RESEND_INTERVAL = Duration.ofSeconds(1);

    private ElectionCommands() {}

    /// Opens the election of `freezing.next()` (rule F4).
    public static void open(Situation situation, DecisionBuilder draft, Phase.Freezing freezing, String explanation) {
        draft.phase(freezing, new DecisionBuilder.Justification(freezing.cause(), explanation));
        if (situation.view().phase() instanceof Phase.Steady || situation.view().phase() instanceof Phase.Stopping) {
            draft.clear(Milestone.of(Milestone.Kind.START_REPORTED));
            draft.clear(Milestone.of(Milestone.Kind.OUTAGE_REPORTED));
            situation
                    .of(situation.primary())
                    .lastHeartbeat()
                    .map(LastHeartbeat::at)
                    .ifPresent(at -> draft.mark(Milestone.of(Milestone.Kind.SUSPECTED), at));
        }
        draft.mark(Milestone.of(Milestone.Kind.OPENED));
        sendFreeze(situation, draft, freezing);
    }

    /// Idempotent: an agent that has already promised repeats its response.
    public static void sendFreeze(Situation situation, DecisionBuilder draft, Phase.Freezing freezing) {
        draft.mark(Milestone.of(Milestone.Kind.FREEZE_SENT));
        draft.command(version ->
                new Decision.Freeze(situation.view().cluster(), version, freezing.next(), freezing.released()));
    }

    public static void resendFreeze(Situation situation, DecisionBuilder draft, Phase.Freezing freezing) {
        if (situation.isDue(Milestone.of(Milestone.Kind.FREEZE_SENT), FREEZE_RESEND_INTERVAL)) {
            sendFreeze(situation, draft, freezing);
        }
    }

    public static void emitFailoverStarted(Situation situation, DecisionBuilder draft, Reason cause) {
        draft.mark(Milestone.of(Milestone.Kind.START_REPORTED));
        draft.emit(EventDraft.of(
                        EventKind.FAILOVER_STARTED,
                        "Primary " + situation.primaryName() + " is down, failover started: " + cause.meaning())
                .about(situation.primary())
                .because(cause));
    }

    /// The chosen candidate. `reason` is why it was chosen, and `summary` is why the others were not.
    record Choice(Candidate candidate, Reason reason, String summary) {}

    /// The view, the command and the reason are written in one transaction (rule F6).
    static void promote(Situation situation, DecisionBuilder draft, Phase.Freezing freezing, Choice choice) {
        NodeId chosen = choice.candidate().node();
        FreezeAnswers answers = FreezeAnswers.count(situation, freezing.next());
        List<ClusterView.Member> members = situation.view().members().stream()
                .map(member -> frozen(
                        member,
                        member.node().equals(chosen)
                                || (answers.isStandby(member.node()) && situation.mayVote(member))))
                .toList();
        Decision.Tail tail = new WalSources(situation, freezing, answers).tailFor(choice.candidate());
        ClusterView.Reign old = situation.view().reign();
        ClusterView.Reign reign = new ClusterView.Reign(
                freezing.next(),
                chosen,
                old.systemId(),
                null,
                old.opened(),
                old.held().orElse(null),
                tail);
        Phase promoting = new Phase.Promoting(situation.primary(), freezing.cause(), freezing.switchover());
        ClusterPolicy policy = new SynchronousSet(situation, draft)
                .afterPromotionOf(chosen, answers)
                .with(situation.view().policy().leaseTerms().withoutStandalone());
        boolean failedOver = freezing.switchover() == null && !situation.view().isPrimary(chosen);
        draft.setPolicy(
                failedOver
                        ? policy.with(
                                new ClusterPolicy.LastFailover(situation.now().instant(), freezing.next(), false))
                        : policy);
        draft.change(reign, promoting, members, new DecisionBuilder.Justification(choice.reason(), choice.summary()));
        draft.fact("candidates", choice.summary());
        situation
                .knownEnd(situation.primary())
                .ifPresent(end -> draft.fact(
                        "lsn_gap_bytes",
                        Long.toString(end.bytesAheadOf(choice.candidate().furthest()))));
        draft.mark(Milestone.of(Milestone.Kind.DECIDED));
        SwitchoverEvents.step(
                draft,
                freezing.switchover(),
                "Promoting " + choice.candidate().name() + " under term " + freezing.next() + ": "
                        + choice.reason().meaning());
        sendPromote(situation, draft, freezing.next(), new Target(chosen, tail));
    }

    public record Target(NodeId node, Decision.@Nullable Tail tail) {}

    public static void sendPromote(Situation situation, DecisionBuilder draft, Term term, Target target) {
        draft.mark(Milestone.of(Milestone.Kind.PROMOTE_SENT));
        ArchiveBacklog unarchived = unarchived(situation, target.node()).orElse(null);
        draft.command(version -> new Decision.Promote(
                situation.view().cluster(), version, term, target.node(), target.tail(), unarchived));
    }

    /// Returns the WAL that the last primary leaves for `successor` to archive (rule A1). The report of a stopped
    /// primary is final. Any other may have filled more segments since it last reported a position.
    private static Optional<ArchiveBacklog> unarchived(Situation situation, NodeId successor) {
        NodeId last = situation.lastWriter();
        if (last == null || last.equals(successor)) {
            return Optional.empty();
        }
        NodeEvidence node = situation.of(last);
        boolean stopped = FreezeAnswers.wasPrimary(situation, node)
                && node.heartbeat().map(heartbeat -> heartbeat.server().wal()).isPresent();
        return situation
                .evidence()
                .lastWal(last)
                .flatMap(wal -> Optional.ofNullable(wal.unarchived())
                        .or(() -> Optional.ofNullable(stopped ? null : wal.written())
                                .map(end -> new ArchiveBacklog(end, null))));
    }

    /// No node has an upstream while there is no primary. A voter that promised this term is bound to it and
    /// stays electable (rule M2). A former primary that was not chosen may have more WAL than the chosen node, so
    /// it must rejoin first.
    private static ClusterView.Member frozen(ClusterView.Member member, boolean bound) {
        boolean electable = bound && member.profile().kind() == NodeProfile.Kind.SERVER;
        return new ClusterView.Member(member.node(), member.profile(), electable, null);
    }

    /// Ends the election when the primary proves to be alive. The same node stays primary under the new term (rule
    /// F10).
    public static void reaffirm(Situation situation, DecisionBuilder draft, Phase.Freezing freezing) {
        NodeId same = situation.primary();
        ClusterView.Reign old = withTimeline(situation);
        ClusterView.Reign reign = new ClusterView.Reign(
                freezing.next(), same, old.systemId(), old.timeline(), old.opened(), old.before());
        String explanation =
                situation.primaryName() + " is alive and writable, and stays primary under term " + freezing.next();
        draft.change(
                reign,
                new Phase.Promoting(same, Reason.PRIMARY_CAME_BACK, freezing.switchover()),
                situation.view().members(),
                new DecisionBuilder.Justification(Reason.PRIMARY_CAME_BACK, explanation));
        draft.mark(Milestone.of(Milestone.Kind.DECIDED));
        sendPromote(situation, draft, freezing.next(), new Target(same, null));
    }

    /// A promotion that was reported late opened its timeline in its own term, not in the reaffirmed one (rule R4).
    private static ClusterView.Reign withTimeline(Situation situation) {
        ClusterView.Reign reign = situation.view().reign();
        return situation
                .of(situation.primary())
                .heartbeat()
                .filter(heartbeat -> reign.timeline() == null
                        && heartbeat.servesAs(Role.PRIMARY)
                        && heartbeat.standing().term().equals(reign.term()))
                .map(reign::confirmedBy)
                .orElse(reign);
    }
}
