package io.pgbaton.agent.failover;

import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.decide.PromotionStep;
import io.pgbaton.agent.health.Observation;
import io.pgbaton.agent.health.ServerStatus;
import io.pgbaton.agent.lease.LeaseClock;
import io.pgbaton.agent.move.ClusterContext;
import io.pgbaton.agent.move.MoveResult;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.wal.PartialSegments;
import io.pgbaton.agent.report.Events;
import io.pgbaton.agent.state.LeaseState;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.Role;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Promotes the server to primary in a new term (rules F7, L1c, L5, L6).
public final class Promotion {

    private static final Logger LOG = LoggerFactory.getLogger(Promotion.class);
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(10);

    /// Replaces the claim timeout in a provisional term, which may wait for unreachable servers (rule T2).
    private static final long CONSENT_TIMEOUT_MILLIS = 15_000;

    private final ServerContext server;
    private final ClusterContext cluster;
    private final PreopenedSession session;
    private final PrimaryPreparation preparation;
    private final LineageTracker lineage;
    private final StandbySettingsRaise settingsRaise;
    private Term lastReportedFailure = Term.NONE;

    public Promotion(
            ServerContext server,
            ClusterContext cluster,
            PreopenedSession session,
            PrimaryPreparation preparation,
            LineageTracker lineage) {
        this.server = server;
        this.cluster = cluster;
        this.session = session;
        this.preparation = preparation;
        this.lineage = lineage;
        this.settingsRaise = new StandbySettingsRaise(server, cluster, session);
    }

    /// The connection is opened before the lease is checked, so the call cannot reach a server that was
    /// restarted in between (rule L6).
    public MoveResult promote(Decision.Promote command) {
        try {
            if (isPrimaryWithoutSql()) {
                return new Attempt(command, null).run();
            }
            PreopenedSession.Open found = session.acquire();
            FreezeAnswer.Position end = found.walEnd().read(server, found.query(), cluster.heartbeats()::publish);
            try (PromotionSession promoting =
                    new PromotionSession(server, session, settingsRaise.ensurePromotable(found))) {
                return new Attempt(command, new Connected(promoting, end)).run();
            }
        } catch (SQLException | IOException e) {
            session.discard();
            return failed(command, ServerContext.oneLine(e));
        } finally {
            preparation.cleanUp();
        }
    }

    /// A reaffirmation changes nothing in the server, so it must succeed even if the agent cannot log in (rule F10).
    private boolean isPrimaryWithoutSql() {
        Observation observed = server.observer().last();
        return observed.runsAs(Role.PRIMARY)
                && observed.status() == null
                && cluster.leases().lease().isValid(cluster.leases().now());
    }

    /// `end` is the end of the local WAL.
    private record Connected(PromotionSession session, FreezeAnswer.Position end) {}

    /// One pass through the steps of [PromotionStep]. Without a connection, the server is already writable.
    private final class Attempt {

        private final Decision.Promote command;
        private final @Nullable Connected connected;
        private final StringBuilder details = new StringBuilder();
        private final Map<String, String> data = new HashMap<>();
        private long claimDeadline = nextClaimDeadline();
        private final PrePromoteHook hook = new PrePromoteHook(server.config());
        private long fetchedBytes;
        private boolean prepared;
        private long calledAtNanos;
        private PromotionStep.Progress progress;

        Attempt(Decision.Promote command, @Nullable Connected connected) {
            this.command = command;
            this.connected = connected;
            this.progress = PromotionStep.Progress.NONE
                    .withHook(hook.initialState())
                    .withObservation(
                            connected == null
                                    || connected.session().initialStatus().role() == Role.PRIMARY,
                            false);
        }

        private Connected standby() {
            return Objects.requireNonNull(connected, "a standby is promoted through a connection");
        }

        private Lsn walEnd() {
            return new Lsn(standby().end().furthest().bytes() + fetchedBytes);
        }

        MoveResult run() throws SQLException, IOException {
            try (hook) {
                return runSteps();
            }
        }

        private MoveResult runSteps() throws SQLException, IOException {
            while (true) {
                PromotionStep step = PromotionStep.next(command, snapshot(), progress);
                Optional<MoveResult> end = end(step);
                if (end.isPresent()) {
                    return end.get();
                }
                if (step instanceof PromotionStep.Call || progress.called()) {
                    try {
                        execute(step);
                    } catch (SQLException | IOException e) {
                        // The call may have reached the server, so an error does not mean that it stays a standby
                        // (rule L4).
                        return abandon(command, ServerContext.oneLine(e));
                    }
                } else {
                    execute(step);
                }
            }
        }

        private long nextClaimDeadline() {
            boolean provisional = cluster.view().policy().provisional() != null;
            return cluster.leases().now()
                    + (provisional
                            ? CONSENT_TIMEOUT_MILLIS
                            : cluster.leases().rules().claimTimeout());
        }

        private PromotionStep.Snapshot snapshot() {
            LeaseState leases = cluster.leases();
            long now = leases.now();
            return new PromotionStep.Snapshot(cluster.log(), cluster.durable().current(), leases.lease(), now);
        }

        private Optional<MoveResult> end(PromotionStep step) throws IOException {
            return switch (step) {
                case PromotionStep.Refuse(String reason) ->
                    Optional.of(MoveResult.failed("promotion in term " + command.term() + " refused: " + reason));
                case PromotionStep.Yield _ -> {
                    cluster.leases().withdraw();
                    yield Optional.of(MoveResult.PREEMPTED);
                }
                case PromotionStep.Fail(String reason) -> Optional.of(failed(command, reason));
                case PromotionStep.Abandon(String reason) -> {
                    hook.close();
                    yield Optional.of(abandon(command, reason));
                }
                case PromotionStep.Done _ -> Optional.of(done());
                case PromotionStep.FetchTail _, PromotionStep.Accept _, PromotionStep.Claim _ -> Optional.empty();
                case PromotionStep.Await _, PromotionStep.Arm _, PromotionStep.Call _, PromotionStep.RunHook _ ->
                    Optional.empty();
            };
        }

        private void execute(PromotionStep step) throws SQLException, IOException {
            switch (step) {
                case PromotionStep.FetchTail(Decision.Tail tail) -> fetch(tail);
                case PromotionStep.Accept _ -> accept();
                // A separate thread sends the claim as soon as it is due.
                case PromotionStep.Claim _, PromotionStep.Await _ -> poll();
                case PromotionStep.Arm _ -> arm();
                case PromotionStep.RunHook _ -> {
                    Pause.millis(5);
                    progress = progress.withHook(hook.poll(cluster.view()));
                }
                case PromotionStep.Call _ -> {
                    calledAtNanos = System.nanoTime();
                    progress = progress.withCall();
                    standby().session().promote(walEnd());
                }
                case PromotionStep.Refuse _, PromotionStep.Yield _, PromotionStep.Fail _ -> {}
                case PromotionStep.Abandon _, PromotionStep.Done _ -> {}
            }
        }

        /// A tail extends to the end of a page, so the next one starts at the last complete record.
        private void fetch(Decision.Tail tail) throws SQLException, IOException {
            PreopenedSession.Open open = standby().session().open();
            FreezeAnswer.Position from = fetchedBytes == 0
                    ? standby().end()
                    : open.walEnd().read(server, open.query(), cluster.heartbeats()::publish);
            WalTailFetch.Result fetched = WalTailFetch.run(server, cluster, command.term(), tail, from);
            details.append("; ").append(fetched.message());
            data.putAll(fetched.data());
            progress = progress.withTail(fetched.complete());
            claimDeadline = nextClaimDeadline();
            fetchedBytes = Math.max(
                    fetchedBytes, from.furthest().bytesAheadOf(standby().end().furthest()) + fetched.bytes());
            data.computeIfPresent("tail_bytes", (_, _) -> Long.toString(fetchedBytes));
            if (!fetched.complete()) {
                repeatPromise(List.of(new FreezeAnswer.Took(FreezeAnswer.Step.FAILED_TAIL_FETCH.key(), 0)));
            } else if (fetched.bytes() > 0) {
                repeatPromise(List.of());
            }
        }

        /// Repeats the promise with the new end of the WAL. The election is over, so this decides nothing. The
        /// failover service reads it before the first heartbeat as primary and reports the loss from it.
        private void repeatPromise(List<FreezeAnswer.Took> steps) {
            FreezeAnswer.Position end = standby().end();
            FreezeAnswer.Position extended = new FreezeAnswer.Position(end.timeline(), walEnd(), end.replayed());
            cluster.reports()
                    .report(FreezeAnswer.promised(command.cluster(), command.node(), command.term(), extended)
                            .after(steps));
        }

        /// A repeated attempt skips [PromotionStep.Accept], but the previous one has undone its preparations.
        private void prepareOnce(ClusterView view) throws SQLException, IOException {
            if (!prepared && !progress.writable()) {
                prepared = true;
                details.append(preparation.prepare(
                        command,
                        view,
                        standby().session().open(),
                        standby().end().furthest(),
                        walEnd()));
            }
        }

        private void accept() throws SQLException, IOException {
            ClusterView view = cluster.view();
            prepareOnce(view);
            if (progress.writable()) {
                // The keeper needs the view of the new term before the lease file names it.
                cluster.leases().facts().storeView(cluster.decisions());
            }
            claimDeadline = nextClaimDeadline();
            // The election has established that this node has every commit.
            server.state().markProven();
            cluster.durable().change(standing -> standing.promise(command.term()));
            LeaseClock.Leadership leadership = LeaseClock.Leadership.of(
                    command.term(), view, server.config().node().id());
            cluster.leases().change((lease, now) -> lease.lead(leadership, now));
        }

        private void arm() throws SQLException, IOException {
            prepareOnce(cluster.view());
            boolean alreadyPrimary = progress.writable();
            if (!alreadyPrimary) {
                lineage.recordAttempt(
                        command.term(),
                        standby().session().initialStatus().wal().timeline());
            }
            // Commits may still wait for the standbys of the older view (rule F10).
            cluster.durable()
                    .change(standing ->
                            standing.adopt(command.term(), alreadyPrimary ? standing.view() : command.basedOn()));
            cluster.leases().write();
            cluster.heartbeats().publish();
            progress = progress.armedFor(command.term());
        }

        private void poll() throws SQLException, IOException {

            // Each query takes a millisecond of CPU time away from the promotion.
            Pause.millis(progress.called() ? 10 : 2);
            if (progress.called()) {
                progress = progress.withObservation(
                        standby().session().poll().role() == Role.PRIMARY,
                        standby().session().isStalled());
            } else {
                progress = progress.withObservation(
                        progress.writable(), cluster.leases().now() > claimDeadline);
            }
        }

        private MoveResult done() throws IOException {
            if (connected != null) {
                connected.session().close();
            }
            preparation.complete();
            Observation observation = server.observer().observe();
            cluster.heartbeats().publish();
            ServerStatus status = observation.status();
            if (status != null) {
                lineage.settle(status.wal().timeline());
                restorePartialSegments(status.wal().timeline());
            }
            if (progress.called()) {
                preparation.checkpointInBackground();
                if (status != null) {
                    data.put("timeline", status.wal().timeline().toString());
                    data.put("lsn", String.valueOf(status.wal().written()));
                    details.insert(0, " on timeline " + status.wal().timeline());
                }
                details.append(standby().session().terminatedSummary());
                data.put("millis", Long.toString((System.nanoTime() - calledAtNanos) / 1_000_000));
            } else {
                // The same primary continues in a new term, without a restart or an outage (rule F10).
                details.append(", unchanged from the previous term");
            }
            cluster.events()
                    .emit(
                            EventKind.STANDBY_PROMOTE,
                            Events.Content.succeeded("Primary in term " + command.term() + details, data));
            LOG.info("This node is the primary in term {} (server state: {})", command.term(), observation.state());
            return MoveResult.DONE;
        }
    }

    /// The server already accepts writes, so a failure does not fail the promotion.
    private void restorePartialSegments(Timeline timeline) {
        try {
            new PartialSegments(server.directory()).restoreFirstSegments(timeline);
        } catch (IOException e) {
            LOG.warn(
                    "Failed to restore a partial WAL segment, so a lagging standby may need to be cloned: {}",
                    ServerContext.oneLine(e));
        }
    }

    /// Kills the server, because an incomplete promotion could otherwise still complete unnoticed (rule F9).
    private MoveResult abandon(Decision.Promote command, String reason) {
        session.discard();
        if (!server.postgres().kill(KILL_TIMEOUT).done()) {
            return failed(command, reason);
        }
        try {
            // PostgreSQL may already have deleted standby.signal. As in any fence, it must exist before the
            // release is published (rule L5).
            server.directory().ensureStandbySignal();
        } catch (IOException e) {
            return failed(
                    command, reason + "; cannot release the term: failed to write standby.signal: " + e.getMessage());
        }
        cluster.durable().change(standing -> standing.fence(command.term()));
        cluster.leases().end(command.term());
        server.observer().observe();
        cluster.heartbeats().publish();
        return failed(command, reason);
    }

    /// Emits the failure event once per term. The promotion is retried as long as the command is current.
    private MoveResult failed(Decision.Promote command, String reason) {
        if (command.term().isAbove(lastReportedFailure)) {
            lastReportedFailure = command.term();
            cluster.events()
                    .emit(
                            EventKind.PROMOTE_ERROR,
                            Events.Content.failed("Promotion in term " + command.term() + " failed: " + reason));
        }
        return MoveResult.failed("promotion in term " + command.term() + " did not complete: " + reason);
    }
}
