package io.pgbaton.simulation.faults;

import io.pgbaton.agent.decide.Move;
import io.pgbaton.agent.decide.MoveSituation;
import io.pgbaton.agent.decide.Reconciler;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.operation.ManagedState;
import io.pgbaton.contracts.operation.OperationTask;
import io.pgbaton.contracts.policy.PolicyOverrides;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Marker;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.report.PrimaryPosition;
import io.pgbaton.contracts.report.Report;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.report.ViewOffer;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.run.Inbound;
import io.pgbaton.simulation.SimulationSettings;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The rules that are disabled in this run, usually none.
public final class Mutations {

    private final Set<Mutation> all = EnumSet.noneOf(Mutation.class);
    private final Set<String> describedProcesses = new HashSet<>();

    private Heartbeat.@Nullable Standing lastOfPrimary;
    private long primaryEnd;

    public Mutations(Set<Mutation> mutations) {
        all.addAll(mutations);
    }

    public boolean has(Mutation mutation) {
        return !all.isEmpty() && all.contains(mutation);
    }

    /// Whether an agent that has read `view` recognizes a point-in-time recovery.
    public boolean seesRestore(ClusterView view) {
        return !has(view.phase() instanceof Phase.Steady ? Mutation.RESTORE_FOLLOWS : Mutation.RESTORE_VOTES);
    }

    /// Returns the records as a service would read them without these rules. `view` is its current view.
    public List<Inbound> asRead(List<Inbound> inbound, ClusterView view) {
        return all.isEmpty()
                ? inbound
                : inbound.stream()
                        .filter(each -> isSeen(each, view) && !isIgnoredRepetition(each, view))
                        .map(each -> seenAs(each, view))
                        .flatMap(each -> Stream.concat(Stream.of(each), assumedDescription(each, view)))
                        .toList();
    }

    /// Returns the description of an earlier release for an agent process that has sent only heartbeats.
    private Stream<Inbound> assumedDescription(Inbound inbound, ClusterView view) {
        if (!has(Mutation.UNDESCRIBED_IS_OUTDATED)
                || !(inbound instanceof Inbound.ReportIn(int partition, Report report))) {
            return Stream.empty();
        }
        if (report instanceof NodeDescribed described) {
            describedProcesses.add(described.boot());
        }
        return report instanceof Heartbeat heartbeat
                        && !describedProcesses.contains(heartbeat.beat().boot())
                ? view.member(heartbeat.node()).stream()
                        .map(member -> new NodeDescribed(
                                view.cluster(), member.node(), heartbeat.beat().boot(), member.profile()))
                        .map(assumed -> new Inbound.ReportIn(partition, assumed))
                : Stream.empty();
    }

    /// Returns how an agent or service reads a decision that is not based on its current view.
    public Decision asRead(Decision decision, ClusterView known) {
        if (!has(Mutation.NO_FIRST_WINS)
                || !(decision instanceof Decision.ViewChanged changed)
                || changed.basedOn() == known.version()
                || known.version() == 0) {
            return decision;
        }
        ClusterView original = changed.view();
        ClusterView next = new ClusterView(
                original.cluster(), known.version() + 1, original.reign(), original.phase(), original.members());
        return new Decision.ViewChanged(next, known.version(), changed.reason(), changed.explanation());
    }

    /// The view as an agent reads it without the rules L8 and L9.
    public Decision asReadByAgent(Decision decision, ClusterView known) {
        if (decision instanceof Decision.Promote promote && !all.isEmpty()) {
            return new Decision.Promote(
                    promote.cluster(),
                    promote.basedOn(),
                    promote.term(),
                    promote.node(),
                    asRead(promote.tail(), known));
        }
        if (all.isEmpty() || !(decision instanceof Decision.ViewChanged changed)) {
            return decision;
        }
        ClusterView view = changed.view();
        ClusterPolicy.Lease terms = view.policy().leaseTerms();
        long grace = terms.graceMillis();
        if (has(Mutation.NO_GRACE)) {
            grace = 0;
        } else if (has(Mutation.GRACE_UNBOUNDED)
                || has(Mutation.GRACE_NOT_AWAITED)
                || has(Mutation.STANDALONE_UNKNOWN)) {
            grace = Duration.ofHours(1).toMillis();
        }
        boolean withheld = has(Mutation.NO_STANDALONE)
                || (has(Mutation.STANDALONE_LATE) && changed.reason() == Reason.PRIMARY_REGISTERED)
                || (has(Mutation.STANDALONE_IN_NEXT_VIEW) && changed.reason() == Reason.NODE_NOT_ELECTABLE);
        boolean standalone = has(Mutation.STANDALONE_UNKNOWN) || (terms.standalone() && !withheld);
        ClusterPolicy policy =
                view.policy().with(new ClusterPolicy.Lease(grace, terms.witnesses(), standalone, terms.acknowledged()));
        if (has(Mutation.STRICT_STARTS_LATE)
                && view.term().isAbove(new Term(1))
                && policy.commitsWaitFor()
                        .filter(set -> set.standbys().stream().anyMatch(view::isPrimary))
                        .isPresent()) {
            policy = policy.with(new ClusterPolicy.Synchronous(0, List.of()));
        }
        ClusterView read = new ClusterView(
                view.cluster(), view.version(), view.reign(), view.phase(), view.members(), policy, view.traceparent());
        return asRead(
                new Decision.ViewChanged(read, changed.basedOn(), changed.reason(), changed.explanation()), known);
    }

    private Decision.@Nullable Tail asRead(Decision.@Nullable Tail tail, ClusterView view) {
        if (tail == null || has(Mutation.NO_TAIL)) {
            return null;
        }
        Decision.Tail next = asRead(tail.next(), view);
        boolean fromStandby = view.reign()
                .held()
                .filter(last -> !last.node().equals(tail.from()))
                .isPresent();
        return fromStandby && has(Mutation.NO_COPY_FROM_STANDBYS)
                ? next
                : new Decision.Tail(
                        tail.from(),
                        tail.url(),
                        tail.timeoutMillis(),
                        tail.required() && !has(Mutation.TAIL_OPTIONAL),
                        next);
    }

    private static Report withoutReplay(Report report) {
        if (report instanceof FreezeAnswer answer && answer.position() != null) {
            FreezeAnswer.Position end = answer.position();
            FreezeAnswer.Position unreplayed = new FreezeAnswer.Position(end.timeline(), end.furthest(), new Lsn(0));
            return FreezeAnswer.promised(answer.cluster(), answer.node(), answer.term(), unreplayed)
                    .withReplacedData(answer.replaced() != null);
        }
        if (report instanceof Heartbeat heartbeat
                && heartbeat.servesAs(Role.STANDBY)
                && heartbeat.server().wal() != null) {
            Heartbeat.Wal wal = heartbeat.server().wal();
            Heartbeat.Server server = heartbeat.server();
            Heartbeat.Wal unreplayed =
                    new Heartbeat.Wal(wal.timeline(), null, wal.flushed(), wal.received(), new Lsn(0));
            return withServer(
                    heartbeat,
                    new Heartbeat.Server(
                            server.state(),
                            server.role(),
                            server.systemId(),
                            unreplayed,
                            server.replication(),
                            null,
                            null,
                            server.progress()));
        }
        return report;
    }

    private boolean isIgnoredRepetition(Inbound inbound, ClusterView view) {
        if (!has(Mutation.REPEATS_IGNORED)
                || !(inbound instanceof Inbound.ReportIn(int _, Heartbeat heartbeat))
                || !heartbeat.servesAs(Role.PRIMARY)
                || !view.members().stream().allMatch(ClusterView.Member::electable)) {
            return false;
        }
        boolean repeats = heartbeat.standing().equals(lastOfPrimary);
        lastOfPrimary = heartbeat.standing();
        return repeats;
    }

    private boolean isSeen(Inbound inbound, ClusterView view) {
        return switch (inbound) {
            case Inbound.DecisionIn(int _, Decision.Claim _, var _) -> !has(Mutation.CLAIMS_UNSEEN);
            case Inbound.ReportIn(int _, Heartbeat heartbeat) ->
                !has(Mutation.NO_REAFFIRM)
                        || !heartbeat.servesAs(Role.PRIMARY)
                        || !(view.phase() instanceof Phase.Freezing);
            case Inbound.ReportIn(int _, FreezeAnswer answer) ->
                !view.isPrimary(answer.node())
                        || !(has(Mutation.NO_FENCED_CANDIDATE)
                                || (has(Mutation.FAILED_CANDIDATE_IGNORED)
                                        && view.reign()
                                                .held()
                                                .filter(last -> !last.node().equals(answer.node()))
                                                .isPresent()));
            case Inbound.ReportIn _,
                    Inbound.PositionIn _,
                    Inbound.DecisionIn _,
                    Inbound.RequestIn _,
                    Inbound.EventIn _ -> true;
        };
    }

    private Inbound seenAs(Inbound inbound, ClusterView view) {
        if (has(Mutation.ATTACH_ASSUMED)
                && inbound instanceof Inbound.DecisionIn(int partition, Decision.ViewChanged changed, var at)
                && changed.reason() == Reason.CLUSTER_ATTACHED) {
            ClusterPolicy policy = changed.view().policy();
            return new Inbound.DecisionIn(
                    partition,
                    new Decision.ViewChanged(
                            changed.view().with(policy.with(policy.leaseTerms().withoutStandalone())),
                            changed.basedOn(),
                            changed.reason(),
                            ""),
                    at);
        }
        if (has(Mutation.FOREIGN_SENDER_NOT_STORED)
                && inbound instanceof Inbound.DecisionIn(int partition, Decision.ViewChanged changed, var at)
                && !(changed.view().phase() instanceof Phase.Steady)) {
            ClusterView read = changed.view().with(changed.view().policy().withImpersonated(List.of()));
            return new Inbound.DecisionIn(
                    partition, new Decision.ViewChanged(read, changed.basedOn(), changed.reason(), ""), at);
        }
        if (has(Mutation.STOP_ASSUMED) && inbound instanceof Inbound.RequestIn(int partition, Request request)) {
            return new Inbound.RequestIn(partition, confirmed(request));
        }
        if (inbound instanceof Inbound.DecisionIn(int partition, Decision.ViewChanged changed, var at)
                && changed.view().policy().managed() != null) {
            return new Inbound.DecisionIn(partition, withoutOperationRules(changed), at);
        }
        if (has(Mutation.NAMED_NODE_IGNORED)
                && inbound instanceof Inbound.RequestIn(int partition, Request request)
                && request.wish() instanceof Request.AcceptLoss) {
            return new Inbound.RequestIn(partition, withWish(request, new Request.AcceptLoss(null)));
        }
        if (has(Mutation.SWITCHOVER_ACCEPTS_LOSS)
                && inbound instanceof Inbound.RequestIn(int partition, Request request)
                && request.wish() instanceof Request.Switchover switchover) {
            return new Inbound.RequestIn(partition, withWish(request, new Request.AcceptLoss(switchover.to())));
        }
        if (has(Mutation.MEMBERS_KEPT)
                && inbound instanceof Inbound.DecisionIn(int partition, Decision.ViewChanged changed, var at)
                && changed.reason() == Reason.PRIMARY_REGISTERED
                && !view.members().isEmpty()) {
            return new Inbound.DecisionIn(partition, withMembers(changed, view.members()), at);
        }
        if (has(Mutation.EARLY_ELECTION_DECIDES)
                && inbound instanceof Inbound.DecisionIn(int partition, Decision.ViewChanged changed, var at)) {
            return new Inbound.DecisionIn(partition, silenceIsReleased(changed), at);
        }
        if (has(Mutation.RESTORED_SET_TRUSTED)
                && inbound instanceof Inbound.DecisionIn(int partition, Decision.ViewChanged changed, var at)
                && changed.reason() == Reason.VIEW_RESTORED) {
            Decision repeated =
                    new Decision.ViewChanged(changed.view(), changed.basedOn(), Reason.PROMOTED, changed.explanation());
            return new Inbound.DecisionIn(partition, repeated, at);
        }
        if (has(Mutation.ANY_OFFER) && inbound instanceof Inbound.ReportIn(int partition, ViewOffer offer)) {
            return new Inbound.ReportIn(
                    partition, new ViewOffer(offer.cluster(), offer.node(), offer.boot(), offer.view(), true));
        }
        if (has(Mutation.POSITION_NOT_REPORTED)
                && inbound instanceof Inbound.ReportIn(int partition, FreezeAnswer answer)) {
            return new Inbound.ReportIn(partition, answer.withPrimaryPosition(null));
        }
        if (has(Mutation.LATE_TIMELINE_IGNORED)
                && inbound instanceof Inbound.ReportIn(int partition, Heartbeat heartbeat)
                && view.phase() instanceof Phase.Freezing
                && heartbeat.servesAs(Role.PRIMARY)) {
            Heartbeat.Server server = heartbeat.server();
            return new Inbound.ReportIn(
                    partition,
                    withServer(
                            heartbeat,
                            new Heartbeat.Server(server.state(), Role.PRIMARY, server.systemId(), null, null)));
        }
        if (has(Mutation.FIRST_PROMISE_DECIDES)
                && inbound instanceof Inbound.ReportIn(int partition, Heartbeat heartbeat)
                && view.phase() instanceof Phase.Freezing freezing
                && freezing.next().isAbove(heartbeat.standing().promised())
                && heartbeat.servesAs(Role.STANDBY)) {
            return new Inbound.ReportIn(partition, asStarting(heartbeat));
        }
        if (has(Mutation.LAG_LIMIT_DESPITE_PROOF)
                && view.policy().commitsWaitFor().isPresent()
                && inbound instanceof Inbound.ReportIn(int partition, Report report)) {
            return new Inbound.ReportIn(partition, refusedBeyondLagLimit(report));
        }
        if (has(Mutation.OFFER_NOT_AWAITED)
                && inbound instanceof Inbound.ReportIn(int partition, Heartbeat heartbeat)
                && heartbeat.standing().term().isAbove(view.term())) {
            return new Inbound.ReportIn(partition, inTermOf(view, heartbeat));
        }
        if (has(Mutation.REPLAY_IGNORED) && inbound instanceof Inbound.ReportIn(int partition, Report report)) {
            return new Inbound.ReportIn(partition, withoutReplay(report));
        }
        boolean anyAgent = has(Mutation.ANY_AGENT) || (has(Mutation.FIRST_AGENT_KEPT) && view.version() == 0);
        if (anyAgent && inbound instanceof Inbound.ReportIn(int partition, Report report)) {
            return new Inbound.ReportIn(partition, withoutInstallation(report));
        }
        return inbound instanceof Inbound.ReportIn(int partition, Report report)
                        && report instanceof Heartbeat heartbeat
                        && has(Mutation.DOWN_DECIDES)
                ? new Inbound.ReportIn(partition, downIsReleased(heartbeat))
                : inbound;
    }

    private Decision withoutOperationRules(Decision.ViewChanged changed) {
        ClusterView view = changed.view();
        ManagedState state = view.policy().managedState();
        if (has(Mutation.WINDOW_IGNORED)) {
            state = state.with(state.overrides().changed(Map.of(), List.of("maintenance_window")));
        }
        OperationTask task = state.task();
        if (has(Mutation.STEP_NOT_STORED) && task != null && task.work() != null) {
            OperationTask.Work work = task.work();
            task = task.with(new OperationTask.Work(work.steps(), work.primary(), work.term(), null));
        }
        ManagedState read = new ManagedState(
                task,
                state.control(),
                state.parameters(),
                has(Mutation.EVACUATION_IGNORED) ? List.of() : state.evacuated(),
                has(Mutation.SITE_IGNORED) ? List.of() : state.secondSite(),
                has(Mutation.FORMER_LEASE_IGNORED)
                        ? new PolicyOverrides(state.overrides().values(), null)
                        : state.policy(),
                state.access(),
                state.drill(),
                state.removedSystem());
        return new Decision.ViewChanged(
                new ClusterView(
                        view.cluster(),
                        view.version(),
                        view.reign(),
                        view.phase(),
                        view.members(),
                        view.policy().with(read)),
                changed.basedOn(),
                changed.reason(),
                changed.explanation());
    }

    private static Request confirmed(Request request) {
        Request.Wish wish = request.wish();
        if (wish instanceof Request.ReregisterPrimary again) {
            wish = new Request.ReregisterPrimary(again.node(), true);
        } else if (wish instanceof Request.RemoveCluster) {
            wish = new Request.RemoveCluster(true);
        } else if (wish instanceof Request.AcceptLoss accept) {
            wish = new Request.AcceptLoss(accept.to(), true);
        }
        return withWish(request, wish);
    }

    private static Request withWish(Request request, Request.Wish wish) {
        return new Request(request.id(), request.cluster(), request.asked(), wish);
    }

    private static Decision withMembers(Decision.ViewChanged changed, List<ClusterView.Member> members) {
        ClusterView view = changed.view();
        return new Decision.ViewChanged(
                new ClusterView(view.cluster(), view.version(), view.reign(), view.phase(), members, view.policy()),
                changed.basedOn(),
                changed.reason(),
                changed.explanation());
    }

    private static Decision silenceIsReleased(Decision.ViewChanged changed) {
        ClusterView view = changed.view();
        if (!(view.phase() instanceof Phase.Freezing freezing) || freezing.cause() != Reason.PRIMARY_SILENT) {
            return changed;
        }
        Phase released = new Phase.Freezing(freezing.next(), freezing.cause(), true, freezing.switchover());
        return new Decision.ViewChanged(
                new ClusterView(
                        view.cluster(),
                        view.version(),
                        view.reign(),
                        released,
                        view.members(),
                        view.policy(),
                        view.traceparent()),
                changed.basedOn(),
                changed.reason(),
                changed.explanation());
    }

    /// Returns the report as an agent that sends no installation ID would write it.
    private static Report withoutInstallation(Report report) {
        return switch (report) {
            case Heartbeat original ->
                new Heartbeat(
                        original.cluster(),
                        original.node(),
                        new Heartbeat.Beat(
                                original.beat().boot().replace('/', '-'),
                                original.beat().sequence(),
                                original.beat().intervalMillis()),
                        original.standing(),
                        original.server());
            case NodeDescribed original ->
                new NodeDescribed(
                        original.cluster(),
                        original.node(),
                        original.boot().replace('/', '-'),
                        withoutInstallation(original.profile()),
                        original.readiness(),
                        original.pooler());
            case FreezeAnswer _, Marker _, ViewOffer _ -> report;
        };
    }

    private static NodeProfile withoutInstallation(NodeProfile profile) {
        return new NodeProfile(
                profile.name(),
                profile.kind(),
                profile.election(),
                profile.address(),
                new NodeProfile.Software(
                        profile.software().agent(), profile.software().postgres()),
                profile.upstream());
    }

    private static Heartbeat downIsReleased(Heartbeat heartbeat) {
        ServerState state = heartbeat.server().state();
        boolean down = state == ServerState.CRASHED || state == ServerState.HUNG || state == ServerState.STOPPED;
        Heartbeat.Standing standing = heartbeat.standing();
        Term fenced = down ? Term.highest(standing.fenced(), standing.term()) : standing.fenced();
        return new Heartbeat(
                heartbeat.cluster(),
                heartbeat.node(),
                heartbeat.beat(),
                new Heartbeat.Standing(standing.term(), standing.promised(), fenced, standing.view()),
                heartbeat.server());
    }

    private Report refusedBeyondLagLimit(Report report) {
        if (report instanceof Heartbeat heartbeat) {
            PrimaryPosition.of(heartbeat)
                    .ifPresent(position -> primaryEnd = position.written().bytes());
        }
        return report instanceof FreezeAnswer answer
                        && answer.position() != null
                        && primaryEnd - answer.position().furthest().bytes() > SimulationSettings.MAXIMUM_LAG
                ? FreezeAnswer.refused(answer.cluster(), answer.node(), answer.term(), answer.position(), "mutation")
                : report;
    }

    private static Heartbeat asStarting(Heartbeat heartbeat) {
        Heartbeat.Server server = heartbeat.server();
        return withServer(
                heartbeat, new Heartbeat.Server(ServerState.STARTING, null, server.systemId(), server.wal(), null));
    }

    private static Heartbeat inTermOf(ClusterView view, Heartbeat heartbeat) {
        Heartbeat.Standing real = heartbeat.standing();
        Heartbeat.Standing standing = new Heartbeat.Standing(view.term(), real.promised(), real.fenced(), real.view());
        return new Heartbeat(heartbeat.cluster(), heartbeat.node(), heartbeat.beat(), standing, heartbeat.server());
    }

    private static Heartbeat withServer(Heartbeat heartbeat, Heartbeat.Server server) {
        return new Heartbeat(heartbeat.cluster(), heartbeat.node(), heartbeat.beat(), heartbeat.standing(), server);
    }

    public Move nextMove(MoveSituation situation) {
        Move move = Reconciler.next(situation);
        MoveSituation.Upstream current = situation.server().upstream();
        boolean trusted = has(Mutation.OLD_CONNECTION_TRUSTED)
                && current.attached()
                && move instanceof Move.Follow(NodeId upstream)
                && upstream.equals(current.node());
        ClusterView view = situation.log().view();
        boolean early = has(Mutation.FIRST_TERM_WITHOUT_LEASE)
                && move instanceof Move.Stay
                && situation.server().role() == Role.PRIMARY
                && situation.log().isSelfPrimary()
                && situation.state().term().equals(Term.NONE);
        return trusted || early ? new Move.Adopt(view.term(), view.version()) : move;
    }
}
