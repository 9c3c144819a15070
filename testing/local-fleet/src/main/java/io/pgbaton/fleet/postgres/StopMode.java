package io.pgbaton.fleet.postgres;

import java.util.Locale;

/// The shutdown modes of `pg_ctl stop`.
public enum StopMode {
    /// Waits for clients to disconnect.
    SMART,
    /// Disconnects clients and writes a shutdown checkpoint.
    FAST,
    /// Stops without a checkpoint, so the next start runs crash recovery.
    IMMEDIATE;

    String option() {
        return name().toLowerCase(Locale.ROOT);
    }
}
