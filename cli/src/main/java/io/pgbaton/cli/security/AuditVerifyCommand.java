package io.pgbaton.cli.security;

import io.pgbaton.cli.client.MonitorClient;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.fleet.AuditEntry;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `pgbaton audit verify`: downloads the whole audit log and recomputes its hash chain locally.
@Command(
        name = "verify",
        description = {
            "Checks that no audit log entry was modified or deleted. Each entry carries a hash of its content and of"
                    + " the previous entry.",
            "A database administrator could still rewrite or truncate the whole log. To detect that, store the last"
                    + " entry that this command prints somewhere else, and pass it with --known next time."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton audit verify",
            "  pgbaton audit verify --known 4711:5f0c…      Also check that this entry still exists"
        })
public final class AuditVerifyCommand implements Verb {

    @Option(
            names = "--known",
            paramLabel = "NO:HASH",
            description = "An entry that must exist, as printed by an earlier run")
    private @Nullable String known;

    @Option(names = "--json", description = "Print the result as JSON")
    private boolean json;

    /// `problem` is null if the chain is intact. `end` is the last valid entry, for use with `--known`.
    record Verified(long entries, String end, @Nullable String problem) {}

    @Override
    public List<ExitCode> exitCodes() {
        return List.of(ExitCode.ISSUES_FOUND);
    }

    @Override
    public ExitCode call(Session session) {
        if (known != null && !known.matches("\\d{1,18}:[0-9a-f]{64}")) {
            throw CommandFailed.badConfig("--known \"" + known
                    + "\" is invalid: use the value from an earlier run, such as 4711:5f0c… with all 64 digits");
        }
        Verified verified = verify(session.monitor());
        if (json) {
            session.printJson(verified);
        } else if (verified.problem() == null) {
            session.print("Audit log is intact: " + verified.entries() + " entries\nLast entry: " + verified.end());
        } else {
            session.screen().err().println("pgbaton: " + verified.problem());
        }
        return verified.problem() == null ? ExitCode.SUCCESS : ExitCode.ISSUES_FOUND;
    }

    private Verified verify(MonitorClient monitor) {
        AuditEntry last = AuditEntry.NONE;
        boolean foundKnown = known == null;
        for (List<AuditEntry> next = monitor.auditAfter(0);
                !next.isEmpty();
                next = monitor.auditAfter(last.position())) {
            for (AuditEntry entry : next) {
                if (!entry.follows(last)) {
                    return broken(
                            last,
                            "audit log entry " + entry.position() + " does not match the hash chain after entry "
                                    + last.position() + ": later entries cannot be trusted");
                }
                foundKnown |= nameOf(entry).equals(known);
                last = entry;
            }
        }
        return foundKnown
                ? new Verified(last.position(), nameOf(last), null)
                : broken(last, "the audit log has no entry " + known + ": it was rewritten or truncated");
    }

    private static Verified broken(AuditEntry last, String problem) {
        return new Verified(last.position(), nameOf(last), problem);
    }

    private static String nameOf(AuditEntry entry) {
        return entry.position() + ":" + entry.hash();
    }
}
