package io.pgbaton.agent.decide;

import io.pgbaton.agent.lease.NodeState;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.Role;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A role of this node, as reported to `role_change_command`. `initial` marks a start of the agent or of a
/// standby.
public record RoleChange(Kind kind, Term term, boolean initial) {

    public enum Kind {
        PRIMARY,
        STANDBY,
        FENCED,
        /// A standby whose server is down.
        STOPPED
    }

    /// Returns the change that follows `last`, if any. A primary is always reported as fenced before it takes
    /// another role, however briefly it was down.
    ///
    /// @param running the role of the running server, or null if it is down
    public static Optional<RoleChange> after(
            @Nullable RoleChange last, NodeState state, @Nullable Role running, boolean leaseValid) {
        Kind before = last == null ? null : last.kind();
        boolean fenced = state.term().isAbove(Term.NONE) && !state.mayWrite(state.term());
        if (last != null && before == Kind.PRIMARY) {
            return leaseValid && state.mayWrite(last.term())
                    ? Optional.empty()
                    : Optional.of(new RoleChange(Kind.FENCED, Term.highest(last.term(), state.fenced()), false));
        }
        Kind next;
        if (last == null && fenced) {
            next = Kind.FENCED;
        } else if (running == Role.PRIMARY && leaseValid && !fenced) {
            next = Kind.PRIMARY;
        } else if (running == null && before == Kind.STANDBY) {
            next = Kind.STOPPED;
        } else {
            next = running == Role.STANDBY ? Kind.STANDBY : before;
        }
        return next == null || next == before
                ? Optional.empty()
                : Optional.of(new RoleChange(next, state.term(), last == null || before == Kind.STOPPED));
    }

    /// Returns the action and the role as Patroni passes them to a callback.
    public List<String> arguments(String primaryName) {
        String action = initial ? "on_start" : "on_role_change";
        return switch (kind) {
            case PRIMARY -> List.of(action, primaryName);
            case STANDBY -> List.of(action, "replica");
            case STOPPED -> List.of("on_stop", "replica");
            case FENCED -> List.of("on_stop", primaryName);
        };
    }

    public String word() {
        return kind.name().toLowerCase(Locale.ROOT);
    }
}
