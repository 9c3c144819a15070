package io.pgbaton.agent.decide;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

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
            "control file contains invalid",
            "could not read file \"global/pg_control\": read");

    /// The advice for errors that a new copy of the data would not fix. The first match applies.
    private static final List<Map.Entry<String, String>> ADVICE = List.of(
            Map.entry("No space left", "Free some disk space; `df -h` shows which file system is full"),
            Map.entry(
                    "Permission denied|invalid permissions|wrong ownership|group or world access",
                    "Give the file to the agent's user with `chown`, and remove other users' access with `chmod go=`"),
            Map.entry(
                    "could not create any .* sockets|already exists",
                    "Stop the program that uses PostgreSQL's port; `ss -lpn` shows it"),
            Map.entry(
                    "\\.conf\\b|configuration|certificate|private key|could not (access file|load library|create lock)|shared memory",
                    "Correct the configuration; `postgres -D DATA_DIRECTORY -C port` checks its syntax"));

    private RecoveryFailure() {}

    /// Returns what to do about a server that keeps failing to start with `error`.
    public static String advice(String error) {
        return "The agent retries until the cause is fixed. "
                + ADVICE.stream()
                        .filter(entry ->
                                Pattern.compile(entry.getKey()).matcher(error).find())
                        .map(Map.Entry::getValue)
                        .findFirst()
                        .orElse("If the data is damaged and another node is primary, " + RepairPolicy.REINIT_ADVICE);
    }

    /// Matches English messages, which the agent obtains whatever `lc_messages` is.
    public static boolean isUnrecoverable(String message) {
        return UNRECOVERABLE.stream().anyMatch(message::contains);
    }
}
