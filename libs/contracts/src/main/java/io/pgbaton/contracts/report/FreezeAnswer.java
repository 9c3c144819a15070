package io.pgbaton.contracts.report;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// An agent's response to a [Decision.Freeze] (rules F3, F4). If the agent has promised the term and its server has
/// stopped receiving WAL, `position` is set and can advance only by a tail rescue. Otherwise the primary contacted
/// the agent `aliveMillis` ago, and the agent has not promised yet. `refused` is the output of a
/// `failover_validation_command` that rejected the node: it has still promised, but only an election that an
/// operator requested may choose it.
///
/// `steps` are the durations of the agent's steps. They are informational, and older agents do not send them.
///
/// `primaryPosition` is the last position that a primary sent to this node with a grant request (rule F5b). A
/// witness responds with nothing else: its promise is in its heartbeat.
///
/// `replaced` is true if the data directory was cloned or restored, and has not caught up with a primary since. It may
/// then lack commits that this node has confirmed (rule E2).
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record FreezeAnswer(
        ClusterId cluster,
        NodeId node,
        Term term,
        @Nullable Position position,
        @Nullable Long aliveMillis,
        @Nullable String refused,
        List<Took> steps,
        @Nullable PrimaryPosition primaryPosition,
        @Nullable Boolean replaced)
        implements Report {

    @JsonCreator
    public FreezeAnswer {
        steps = steps == null ? List.of() : List.copyOf(steps);
    }

    public FreezeAnswer(
            ClusterId cluster,
            NodeId node,
            Term term,
            @Nullable Position position,
            @Nullable Long aliveMillis,
            @Nullable String refused,
            List<Took> steps) {
        this(cluster, node, term, position, aliveMillis, refused, steps, null);
    }

    public FreezeAnswer(
            ClusterId cluster,
            NodeId node,
            Term term,
            @Nullable Position position,
            @Nullable Long aliveMillis,
            @Nullable String refused,
            List<Took> steps,
            @Nullable PrimaryPosition primaryPosition) {
        this(cluster, node, term, position, aliveMillis, refused, steps, primaryPosition, null);
    }

    /// The duration of a step. `step` is a [Step#key]; newer agents may send other keys.
    public record Took(String step, long millis) {}

    /// The steps between receiving a freeze command and responding to it.
    public enum Step {
        /// The agent was recently in contact with the primary and could not promise yet (rule F3).
        HEARING("waiting for contact with the old primary to expire"),
        SERVER("waiting for PostgreSQL to respond"),
        PROMISE("writing its promise to disk"),
        RECEIVER("stopping its WAL receiver"),
        POSITION("reading its WAL position"),
        VALIDATION("running its failover_validation_command"),
        /// Sent with a repeated promise, after the node was chosen. It has no duration.
        FAILED_TAIL_FETCH("trying to fetch the old primary's WAL");

        private final String words;

        Step(String words) {
            this.words = words;
        }

        public String key() {
            return name().toLowerCase(Locale.ROOT);
        }

        public String words() {
            return words;
        }
    }

    /// The end of this node's WAL: the greater of `flushed` and `replayed` (rule F5). `replayBlockedBy` describes
    /// what is blocking WAL replay, or is null.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Position(
            Timeline timeline,
            Lsn flushed,
            Lsn replayed,
            @Nullable String replayBlockedBy) {

        @JsonCreator
        public Position {}

        public Position(Timeline timeline, Lsn flushed, Lsn replayed) {
            this(timeline, flushed, replayed, null);
        }

        /// Bytes that have to be replayed before this node can accept writes.
        public long leftToReplay() {
            return Math.max(0, furthest().bytesAheadOf(replayed));
        }

        public Lsn furthest() {
            return Lsn.furthest(flushed, replayed);
        }
    }

    public static FreezeAnswer promised(ClusterId cluster, NodeId node, Term term, Position position) {
        return new FreezeAnswer(cluster, node, term, position, null, null, List.of());
    }

    /// Creates a promise from a node that its own `failover_validation_command` rejected.
    public static FreezeAnswer refused(ClusterId cluster, NodeId node, Term term, Position position, String why) {
        return new FreezeAnswer(cluster, node, term, position, null, why, List.of());
    }

    public static FreezeAnswer alive(ClusterId cluster, NodeId node, Term term, long heardMillisAgo) {
        return new FreezeAnswer(cluster, node, term, null, heardMillisAgo, null, List.of());
    }

    /// Returns a copy with the given step durations.
    public FreezeAnswer after(List<Took> took) {
        return new FreezeAnswer(cluster, node, term, position, aliveMillis, refused, took, primaryPosition, replaced);
    }

    /// The same answer, with the primary's last known position.
    public FreezeAnswer withPrimaryPosition(@Nullable PrimaryPosition known) {
        return new FreezeAnswer(cluster, node, term, position, aliveMillis, refused, steps, known, replaced);
    }

    /// The same answer from a node whose data directory was replaced or not.
    public FreezeAnswer withReplacedData(boolean isReplaced) {
        return new FreezeAnswer(
                cluster, node, term, position, aliveMillis, refused, steps, primaryPosition, isReplaced ? true : null);
    }

    public static FreezeAnswer ofWitness(ClusterId cluster, NodeId node, Term term, @Nullable PrimaryPosition known) {
        return new FreezeAnswer(cluster, node, term, null, null, null, List.of(), known);
    }
}
