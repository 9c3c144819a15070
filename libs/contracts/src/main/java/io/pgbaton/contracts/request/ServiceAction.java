package io.pgbaton.contracts.request;

import java.util.Locale;

/// An action on a single server: those of repmgr's `node service --action`, and a checkpoint.
public enum ServiceAction {
    START,
    STOP,
    RESTART,
    RELOAD,
    CHECKPOINT;

    /// Returns the lower-case name used on the command line.
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
