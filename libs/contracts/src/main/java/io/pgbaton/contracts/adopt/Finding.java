package io.pgbaton.contracts.adopt;

import org.jspecify.annotations.Nullable;

/// The result of one check before a node is migrated from repmgr. `what` names the checked item, such as a setting
/// or a privilege, and `value` is its current value without secrets. `change` is the configuration line or SQL that
/// fixes it, or null if no fix is needed. `restart` is true if the fix requires a PostgreSQL restart.
public record Finding(
        Level level,
        String what,
        String value,
        String why,
        @Nullable String change,
        boolean restart) {

    /// How important the finding is.
    public enum Level {
        /// Must be fixed before the node can be adopted.
        MUST,
        /// The node can be adopted, but a fix is recommended.
        SHOULD,
        /// No action is needed. Reported because repmgr users are likely to ask about it.
        FINE
    }

    public static Finding fine(String what, String value, String why) {
        return new Finding(Level.FINE, what, value, why, null, false);
    }

    /// Returns a copy whose fix requires a PostgreSQL restart.
    public Finding afterRestart() {
        return new Finding(level, what, value, why, change, true);
    }
}
