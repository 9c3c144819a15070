package io.pgbaton.agent.decide;

import java.util.List;

/// Recognizes startup errors that mean the data directory cannot be recovered with any configuration. These are the
/// messages about the WAL and the control file in `xlog.c` and `xlogrecovery.c`. Errors that an operator can fix,
/// such as a setting, a full disk or an unmounted tablespace, are not included.
public final class RecoveryFailure {

    private static final List<String> UNRECOVERABLE = List.of(
            "could not locate a valid checkpoint record",
            "could not locate required checkpoint record",
            "could not find redo location referenced by checkpoint record",
            "invalid redo in checkpoint record",
            "unexpected timeline ID",
            "does not contain minimum recovery point",
            "is not a child of this server's history",
            "WAL was generated with wal_level=minimal",
            "WAL ends before end of online backup",
            "WAL ends before consistent recovery point",
            "online backup was canceled, recovery cannot continue",
            "backup_label contains data inconsistent with control file",
            "WAL contains references to invalid pages",
            "incorrect checksum in control file",
            "control file contains invalid data");

    private RecoveryFailure() {}

    /// Matches English messages, which the agent obtains whatever `lc_messages` is.
    public static boolean isUnrecoverable(String message) {
        return UNRECOVERABLE.stream().anyMatch(message::contains);
    }
}
