package io.pgbaton.agent.act.promote;

import io.pgbaton.agent.act.context.ClusterContext;
import io.pgbaton.agent.act.context.LineageTracker;
import io.pgbaton.agent.act.context.MoveResult;
import io.pgbaton.agent.act.context.ServerContext;
import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.lease.LeaseClock;
import io.pgbaton.agent.lease.Voters;
import io.pgbaton.agent.moves.PromotionStep;
import io.pgbaton.agent.observe.Observation;
import io.pgbaton.agent.postgres.status.ServerStatus;
import io.pgbaton.agent.report.Events;
import io.pgbaton.agent.state.LeaseState;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.Role;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Promotes the server to primary in a new term (rules F7, L1c, L5, L6).
public final class Promotion {

    private static final Logger LOG = LoggerFactory.getLogger(Promotion.class);
    private static final Duration KILL = Duration.ofSeconds(10);

    private final ServerContext server;
    private final ClusterContext cluster;
    private final ReadySession session;
    private final CommitQuorum commits;
    private final LineageTracker lineage;
    private final StandbySettingsRaise raising;
    private Term toldFailed = Term.NONE;

    public Promotion(
            ServerContext server,
            ClusterContext cluster,
            ReadySession session,
            CommitQuorum commits,
            LineageTracker lineage) {
        this.server = server;
        this.cluster = cluster;
        this.session = session;
        this.commits = commits;
        this.lineage = lineage;
        this.raising = new StandbySettingsRaise(server, cluster, session);
    }

    /// The connection is opened before the lease is checked, so the call cannot reach a server that was restarted
    /// in between (rule L6).
    public MoveResult promote(Decision.Promote command) {
        try {
            ReadySession.Open found = session.take();
            // Read the position first: a freshly restarted server does not report how much WAL it had received.
            FreezeAnswer.Position end = ElectionResponder.position(found.first());
            return new Attempt(command, raising.promotable(found), end).run();
        } catch (SQLException | IOException e) {
            session.drop();
            return failed(command, ServerContext.oneLine(e));
        }
    }

    /// One pass through the steps of [PromotionStep]. `end` is the end of the local WAL.
    private final class Attempt {

        private final Decision.Promote command;
        private final PromotionSession promoted;
        private final FreezeAnswer.Position end;
        private final StringBuilder words = new StringBuilder();
        private final Map<String, String> data = new HashMap<>();
        private final long claimBy =
                cluster.leases().now() + cluster.leases().rules().claimWait();
        private long called;
        private PromotionStep.Progress progress;

        Attempt(Decision.Promote command, ReadySession.Open open, FreezeAnswer.Position end) {
            this.command = command;
            this.promoted = new PromotionSession(server, session, open);
            this.end = end;
            this.progress = PromotionStep.Progress.NONE.seen(isPrimary(open.first()), false);
        }

        MoveResult run() throws SQLException, IOException {
            while (true) {
                PromotionStep step = PromotionStep.next(command, look(), progress);
                Optional<MoveResult> end = end(step);
                if (end.isPresent()) {
                    return end.get();
                }
                if (step instanceof PromotionStep.Call || progress.called()) {
                    try {
                        take(step);
                    } catch (SQLException | IOException e) {
                        // The call may have reached the server, so an error does not mean that it stays a standby
                        // (rule L4).
                        return abandon(command, ServerContext.oneLine(e));
                    }
                } else {
                    take(step);
                }
            }
        }

        private PromotionStep.Look look() {
            LeaseState leases = cluster.leases();
            return new PromotionStep.Look(
                    cluster.decisions().log(), cluster.durable().standing(), leases.lease(), leases.now());
        }

        private Optional<MoveResult> end(PromotionStep step) throws IOException {
            return switch (step) {
                case PromotionStep.Refuse(String why) ->
                    Optional.of(MoveResult.failed("promotion in term " + command.term() + " refused: " + why));
                case PromotionStep.GiveWay _ -> {
                    cluster.leases().standBack();
                    yield Optional.of(MoveResult.GAVE_WAY);
                }
                case PromotionStep.Fail(String why) -> Optional.of(failed(command, why));
                case PromotionStep.Abandon(String why) -> Optional.of(abandon(command, why));
                case PromotionStep.Done _ -> Optional.of(done());
                case PromotionStep.FetchTail _, PromotionStep.Accept _, PromotionStep.Claim _ -> Optional.empty();
                case PromotionStep.Await _, PromotionStep.Arm _, PromotionStep.Call _ -> Optional.empty();
            };
        }

        private void take(PromotionStep step) throws SQLException, IOException {
            switch (step) {
                case PromotionStep.FetchTail(Decision.Tail tail) -> fetch(tail);
                case PromotionStep.Accept _ -> accept();
                // A separate thread sends the claim as soon as it is due.
                case PromotionStep.Claim _, PromotionStep.Await _ -> lookAgain();
                case PromotionStep.Arm _ -> arm();
                case PromotionStep.Call _ -> {
                    called = System.nanoTime();
                    progress = progress.withCall();
                    promoted.promote();
                }
                case PromotionStep.Refuse _, PromotionStep.GiveWay _, PromotionStep.Fail _ -> {}
                case PromotionStep.Abandon _, PromotionStep.Done _ -> {}
            }
        }

        private void fetch(Decision.Tail tail) {
            WalTailFetch.Rescued rescued =
                    new WalTailFetch(server.config().local(), cluster.peers(), server.directory()).fetch(tail, end);
            words.append("; ").append(rescued.words());
            data.putAll(rescued.data());
            progress = progress.withTail(rescued.whole());
            if (rescued.bytes() > 0) {
                reportExtendedWal(new Lsn(end.furthest().bytes() + rescued.bytes()));
            }
        }

        /// Repeats the promise with the new end of the WAL. The election is over, so this decides nothing. The
        /// failover service reads it before the first heartbeat as primary and reports the loss from it.
        private void reportExtendedWal(Lsn flushed) {
            FreezeAnswer.Position extended = new FreezeAnswer.Position(end.timeline(), flushed, end.replayed());
            cluster.reports()
                    .report(FreezeAnswer.promised(command.cluster(), command.node(), command.term(), extended));
        }

        /// Configures synchronous replication first, so that the very first commit waits as the view specifies
        /// (rule F5).
        private void accept() throws SQLException, IOException {
            ClusterView view = cluster.decisions().log().view();
            if (!progress.writable()) {
                commits.prepareNow(view);
            }
            cluster.durable().change(standing -> standing.promise(command.term()));
            LeaseClock.Reign reign = new LeaseClock.Reign(
                    command.term(),
                    view.version(),
                    Voters.of(view, server.config().node().id()));
            cluster.leases().change((lease, now) -> lease.lead(reign, now));
        }

        private void arm() {
            boolean goesOn = progress.writable();
            if (!goesOn) {
                lineage.attempt(command.term(), promoted.before().wal().timeline());
            }
            // Commits may still wait for the standbys of the older view (rule F10).
            cluster.durable()
                    .change(standing -> standing.adopt(command.term(), goesOn ? standing.view() : command.basedOn()));
            cluster.leases().write();
            cluster.heartbeats().beat();
            progress = progress.armedFor(command.term());
        }

        private void lookAgain() throws SQLException, IOException {
            // Each query takes a millisecond of CPU time away from the promotion.
            Pause.millis(progress.called() ? 10 : 2);
            if (progress.called()) {
                boolean late =
                        System.nanoTime() - called > server.patience().promote().toNanos();
                progress = progress.seen(isPrimary(promoted.look(called)), late);
            } else {
                progress = progress.seen(progress.writable(), cluster.leases().now() > claimBy);
            }
        }

        /// PostgreSQL deletes `standby.signal` at the end of recovery (L5).
        private MoveResult done() throws IOException {
            server.directory().keepStandbySignal();
            Observation seen = server.observer().look();
            cluster.heartbeats().beat();
            ServerStatus status = seen.status();
            if (status != null) {
                lineage.settle(status.wal().timeline());
            }
            if (progress.called()) {
                checkpointInBackground();
                if (status != null) {
                    data.put("timeline", status.wal().timeline().toString());
                    data.put("lsn", String.valueOf(status.wal().written()));
                    words.insert(0, " on timeline " + status.wal().timeline());
                }
                words.append(promoted.ended());
                data.put("millis", Long.toString((System.nanoTime() - called) / 1_000_000));
            } else {
                // The same primary continues in a new term, without a restart or an outage (rule F10).
                words.append(", unchanged from the previous term");
            }
            cluster.events()
                    .announce(
                            EventKind.STANDBY_PROMOTE,
                            Events.Said.well("Primary in term " + command.term() + words, data));
            LOG.info("This node is the primary in term {} (server state: {})", command.term(), seen.state());
            return MoveResult.DONE;
        }
    }

    private static boolean isPrimary(ServerStatus status) {
        return status.role() == Role.PRIMARY;
    }

    /// Kills the server, because an incomplete promotion could otherwise still complete unnoticed (rule F9).
    private MoveResult abandon(Decision.Promote command, String why) {
        session.drop();
        if (!server.postgres().kill(KILL).done()) {
            return failed(command, why);
        }
        try {
            // PostgreSQL may already have deleted standby.signal. As in any fence, it must exist before the
            // release is published (rule L5).
            server.directory().keepStandbySignal();
        } catch (IOException e) {
            return failed(command, why + "; cannot release the term: failed to write standby.signal: " + e.getMessage());
        }
        cluster.durable().change(standing -> standing.fence(command.term()));
        cluster.leases().end(command.term());
        server.observer().look();
        cluster.heartbeats().beat();
        return failed(command, why);
    }

    /// Emits the failure event once per term. The promotion is retried as long as the command is current.
    private MoveResult failed(Decision.Promote command, String why) {
        if (command.term().isAbove(toldFailed)) {
            toldFailed = command.term();
            cluster.events()
                    .announce(
                            EventKind.PROMOTE_ERROR,
                            Events.Said.failed("Promotion in term " + command.term() + " failed: " + why));
        }
        return MoveResult.failed("promotion in term " + command.term() + " did not complete: " + why);
    }

    /// Until the first checkpoint, the control file shows the old timeline, and `pg_rewind` on the other nodes
    /// would find nothing to do.
    private void checkpointInBackground() {
        Thread.ofPlatform().daemon().name("checkpoint").start(() -> {
            try (Connection connection = server.postgres().connect(Duration.ofMinutes(10));
                    Statement statement = connection.createStatement()) {
                statement.execute("CHECKPOINT");
            } catch (SQLException e) {
                LOG.warn("Failed to run a checkpoint after the promotion: {}", ServerContext.oneLine(e));
            }
        });
    }
}
