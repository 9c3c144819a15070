package io.pgbaton.cli.session;

import io.pgbaton.cli.outcome.ExitCode;
import java.util.List;

/// A command of the form `pgbaton OBJECT VERB`. Each implementation has an entry in `CommandCatalog`.
public interface Verb {

    /// Runs the command. Throws `CommandFailed` if it fails.
    ExitCode call(Session session);

    /// Returns the exit codes that `--help` lists in addition to the common ones.
    default List<ExitCode> exitCodes() {
        return List.of();
    }

    /// Whether the command reads `--host`, which the others accept only for repmgr compatibility.
    default boolean usesHost() {
        return false;
    }
}
