package io.pgbaton.contracts.report;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.text.PrintableText;
import org.jspecify.annotations.Nullable;

/// A condition that would harm a restart or a change of the primary.
///
/// @param check a stable name for the kind of condition, such as `hba`
/// @param peer the affected server if it is not the reporting agent's own
/// @param cause a clause that follows the name of the affected node
/// @param fix an instruction, as a clause
public record Defect(String check, Impact impact, @Nullable NodeId peer, String cause, String fix) {

    /// The check that finds WAL waiting for an archiver that makes no progress.
    public static final String ARCHIVER_STALLED = "archiver";

    /// The check that finds a WAL sender which uses a member's name, but does not serve that member.
    public static final String FOREIGN_SENDER = "foreign_sender";

    private static final int MAX_LENGTH = 400;

    /// The consequences of a defect, from least to most serious for a new primary.
    public enum Impact {
        /// A planned action makes nothing worse.
        @JsonEnumDefaultValue
        WARNING,
        /// The server would not start again, or its agent could not log in afterwards.
        RESTART,
        /// As the primary, the server would not archive WAL or would not feed the other nodes.
        DUTIES,
        /// As the primary, the server would fail its clients.
        CLIENTS
    }

    public static Defect of(String check, Impact impact, String cause, String fix) {
        return new Defect(check, impact, null, PrintableText.shortened(PrintableText.of(cause), MAX_LENGTH), fix);
    }

    public Defect at(NodeId server) {
        return new Defect(check, impact, server, cause, fix);
    }

    public Defect asWarning() {
        return new Defect(check, Impact.WARNING, peer, cause, fix);
    }

    public boolean isWarning() {
        return impact == Impact.WARNING;
    }

    /// Whether the server lacks authentication rules of the current or the former primary.
    public boolean rejectsClients() {
        return check.equals("hba") || check.equals("ident");
    }

    /// Whether a volume of the server has almost no free space.
    public boolean isFullVolume() {
        return check.equals("data_volume") && !isWarning();
    }

    public String describe(String nodeName) {
        return nodeName + " " + cause + "; " + fix;
    }
}
