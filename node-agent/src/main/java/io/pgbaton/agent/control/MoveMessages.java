package io.pgbaton.agent.control;

import io.pgbaton.agent.decide.Move;
import io.pgbaton.agent.decide.RecoveryFailure;
import io.pgbaton.agent.health.Observation;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.UnloggedRelations;
import io.pgbaton.agent.rejoin.StandbyMoves;
import io.pgbaton.agent.report.Events;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs every move, and emits events for moves that are refused or keep failing.
final class MoveMessages {

    private static final Logger LOG = LoggerFactory.getLogger(MoveMessages.class);

    private final Events events;
    private final StandbyMoves standbyMoves;
    private final MoveBackoff backoff;
    private String lastLogged = "";

    MoveMessages(Events events, StandbyMoves standbyMoves, MoveBackoff backoff) {
        this.events = events;
        this.standbyMoves = standbyMoves;
        this.backoff = backoff;
    }

    /// Logs the move unless it is the same as the previous one.
    void log(Move move) {
        String description = describe(move);
        if (description.equals(lastLogged)) {
            return;
        }
        lastLogged = description;
        if (move instanceof Move.Refuse(String reason, boolean shouldReport)) {
            LOG.error("Cannot manage this node: {}", reason);
            if (shouldReport) {
                events.emit(EventKind.AGENT_REFUSED, Events.Content.failed("Cannot manage this node: " + reason));
            }
        } else {
            LOG.info("{}", description);
        }
    }

    private static String describe(Move move) {
        return switch (move) {
            case Move.Stay(String reason) -> reason;
            case Move.Fence fence -> "Fencing this node up to term " + fence.term() + ": " + fence.why();
            case Move.Promote promote ->
                "Promoting to primary in term " + promote.command().term();
            case Move.Freeze freeze ->
                "Freezing replication for the election of term "
                        + freeze.election().term();
            case Move.Follow follow -> "Following node " + follow.upstream();
            case Move.Rejoin rejoin -> "Rejoining as a standby of node " + rejoin.upstream();
            case Move.Clone clone -> "Cloning from node " + clone.upstream();
            case Move.Serve serve ->
                "Running a " + serve.order().service().action().word() + " requested by an operator";
            case Move.Adopt adopt -> "Adopting term " + adopt.term() + ", view " + adopt.view();
            case Move.Start _ -> "Starting PostgreSQL";
            case Move.Stop _ -> "Stopping PostgreSQL";
            case Move.Detach _ -> "Detaching this node";
            case Move.Attach _ -> "Attaching this node";
            case Move.Resume _ -> "Allowing PostgreSQL to start again";
            case Move.Refuse(String reason, boolean _) -> reason;
        };
    }

    private static String action(Move move) {
        return switch (move) {
            case Move.Fence _ -> "fence this node";
            case Move.Promote _ -> "promote this node";
            case Move.Freeze _ -> "freeze replication";
            case Move.Follow follow -> "follow node " + follow.upstream();
            case Move.Rejoin rejoin -> "rejoin as a standby of node " + rejoin.upstream();
            case Move.Clone clone -> "clone from node " + clone.upstream();
            case Move.Adopt adopt -> "adopt view " + adopt.view();
            case Move.Start _, Move.Resume _ -> "start PostgreSQL";
            case Move.Stop _ -> "stop PostgreSQL";
            case Move.Serve _, Move.Detach _, Move.Attach _, Move.Stay _, Move.Refuse _ -> "manage PostgreSQL";
        };
    }

    /// Called before a start. After a crash, PostgreSQL would empty unlogged tables without pgbaton too.
    void reportUnloggedTables(ServerContext server, Term term) {
        Observation last = server.observer().last();
        if (last.state() != ServerState.STOPPED || last.role() != Role.PRIMARY) {
            return;
        }
        Thread.ofVirtual().start(() -> {
            long count = new UnloggedRelations(server.directory()).count();
            if (count > 0) {
                events.emit(
                        EventKind.UNLOGGED_TABLES_RESET,
                        "term " + term + " of " + last.systemId(),
                        Events.Content.succeeded("All unlogged tables are emptied (" + count
                                + " relations, including indexes), because pgbaton starts every server in recovery"));
            }
        });
    }

    /// Reports a failed move, which is retried indefinitely. The first failures are warnings, the third also emits
    /// an event, and later ones are reported only if they have a new cause.
    void failed(Move move, String reason) {
        switch (backoff.reporting()) {
            case WARN -> LOG.warn("Failed to {}, will retry: {}", action(move), reason);
            case WARN_AND_EMIT_EVENT -> {
                LOG.warn(
                        "Failed to {} repeatedly, will keep retrying (at least every 30 s) without further warnings: {}",
                        action(move),
                        reason);
                emitOnce(move, reason);
            }
            case DEBUG_ONLY -> {
                LOG.debug("Failed to {}: {}", action(move), reason);
                if (!standbyMoves.hasFailedClones() && emitOnce(move, reason)) {
                    LOG.warn("Failed to {}, will keep retrying: {}", action(move), reason);
                }
            }
        }
    }

    /// Returns whether an event was emitted.
    private boolean emitOnce(Move move, String reason) {
        String advice = move instanceof Move.Start || reason.startsWith("pg_ctl start")
                ? ". " + RecoveryFailure.advice(reason)
                : "";
        Optional<EventKind> event = eventOf(move).filter(_ -> backoff.isNewCause(move, reason));
        event.ifPresent(
                kind -> events.emit(kind, Events.Content.failed("Failed to " + action(move) + ": " + reason + advice)));
        return event.isPresent();
    }

    private Optional<EventKind> eventOf(Move move) {
        return switch (move) {
            case Move.Start _ ->
                Optional.of(standbyMoves.hasUnreportedClone() ? EventKind.STANDBY_CLONE : EventKind.NODE_REJOIN);
            case Move.Follow _ -> Optional.of(EventKind.STANDBY_FOLLOW);
            case Move.Rejoin _ -> Optional.of(EventKind.NODE_REJOIN);
            case Move.Clone _ -> Optional.of(EventKind.STANDBY_CLONE);
            default -> Optional.empty();
        };
    }
}
