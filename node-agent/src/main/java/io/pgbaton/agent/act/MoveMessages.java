package io.pgbaton.agent.act;

import io.pgbaton.agent.act.rejoin.StandbyMoves;
import io.pgbaton.agent.moves.Move;
import io.pgbaton.agent.report.Events;
import io.pgbaton.contracts.EventKind;
import java.util.Locale;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs every move, and emits events for moves that are refused or keep failing.
final class MoveMessages {

    private static final Logger LOG = LoggerFactory.getLogger(MoveMessages.class);

    private final Events events;
    private final StandbyMoves standbyMoves;
    private final MoveBackoff backoff;
    private String said = "";

    MoveMessages(Events events, StandbyMoves standbyMoves, MoveBackoff backoff) {
        this.events = events;
        this.standbyMoves = standbyMoves;
        this.backoff = backoff;
    }

    /// Logs the move unless it is the same as the previous one.
    void say(Move move) {
        String what = describe(move);
        if (what.equals(said)) {
            return;
        }
        said = what;
        if (move instanceof Move.Refuse(String why, boolean isNews)) {
            LOG.error("Cannot manage this node: {}", why);
            if (isNews) {
                events.announce(EventKind.AGENT_REFUSED, Events.Said.failed("Cannot manage this node: " + why));
            }
        } else {
            LOG.info("{}", what);
        }
    }

    private static String describe(Move move) {
        return switch (move) {
            case Move.Stay(String why) -> why;
            case Move.Fence fence -> "Fencing this node up to term " + fence.term() + ": " + fence.why();
            case Move.Promote promote ->
                "Promoting to primary in term " + promote.command().term();
            case Move.Freeze freeze ->
                "Freezing replication for the election of term " + freeze.election().term();
            case Move.Follow follow -> "Following node " + follow.upstream();
            case Move.Rejoin rejoin -> "Rejoining as a standby of node " + rejoin.upstream();
            case Move.Clone clone -> "Cloning from node " + clone.upstream();
            case Move.Serve serve ->
                "Running a " + serve.order().service().action().word() + " requested by an operator";
            case Move.Adopt adopt -> "Adopting term " + adopt.term() + ", view " + adopt.view();
            case Move.Start _ -> "Starting PostgreSQL";
            case Move.Stop _ -> "Stopping PostgreSQL";
            case Move.Resume _ -> "Allowing PostgreSQL to start again";
            case Move.Refuse(String why, boolean _) -> why;
        };
    }

    private static String name(Move move) {
        return switch (move) {
            case Move.Fence _ -> "fence this node";
            case Move.Promote _ -> "promote this node";
            case Move.Freeze _ -> "freeze replication";
            case Move.Follow follow -> "follow node " + follow.upstream();
            case Move.Rejoin rejoin -> "rejoin node " + rejoin.upstream();
            case Move.Clone clone -> "clone from node " + clone.upstream();
            case Move.Adopt adopt -> "adopt view " + adopt.view();
            case Move.Start _, Move.Resume _ -> "start PostgreSQL";
            case Move.Stop _ -> "stop PostgreSQL";
            case Move.Serve _, Move.Stay _, Move.Refuse _ -> "manage PostgreSQL";
        };
    }

    /// Reports a failed move, which is retried indefinitely. The first failures are warnings, the third also emits
    /// an event, and later ones are logged at debug level.
    void failed(Move move, String why) {
        switch (backoff.told()) {
            case EACH -> LOG.warn("Failed to {}, will retry: {}", name(move), why);
            case FOR_GOOD -> {
                LOG.warn(
                        "Failed to {} repeatedly, will keep retrying (at least every 30 s) without further warnings: {}",
                        name(move),
                        why);
                eventOf(move)
                        .filter(_ -> backoff.isNews(move, why))
                        .ifPresent(kind -> events.announce(kind, Events.Said.failed("Failed to " + name(move) + ": " + why)));
            }
            case NO_MORE -> LOG.debug("Failed to {}: {}", name(move), why);
        }
    }

    private Optional<EventKind> eventOf(Move move) {
        return switch (move) {
            case Move.Start _ ->
                standbyMoves.hasUntoldClone() ? Optional.of(EventKind.STANDBY_CLONE) : Optional.empty();
            case Move.Follow _ -> Optional.of(EventKind.STANDBY_FOLLOW);
            case Move.Rejoin _ -> Optional.of(EventKind.NODE_REJOIN);
            case Move.Clone _ -> Optional.of(EventKind.STANDBY_CLONE);
            default -> Optional.empty();
        };
    }
}
