package io.pgbaton.agent.decide;

import io.pgbaton.contracts.id.Lsn;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A row of `pg_replication_slots` for a logical slot.
///
/// @param confirmed the position up to which the client has confirmed changes, or null while the slot is being created
/// @param failover whether PostgreSQL (17 and later) or `failover_slots` (16) marks it for copying to the standbys
/// @param synced whether PostgreSQL created it as a copy of the primary's slot
/// @param valid false if the server has removed WAL or catalog rows that the slot needs
public record LogicalSlot(
        String name,
        String database,
        String plugin,
        @Nullable Lsn confirmed,
        boolean temporary,
        boolean active,
        boolean failover,
        boolean synced,
        boolean valid) {

    public boolean isUsable() {
        return valid && !temporary && confirmed != null;
    }

    /// Whether the agent created this slot as the first stage of a copy.
    public boolean isStaged() {
        return name.startsWith(SlotCopyStep.STAGING_PREFIX);
    }

    /// Whether a name matches one of `patterns`, in which `*` stands for any text.
    public static boolean isChosen(String name, List<String> patterns) {
        return !name.startsWith(SlotCopyStep.STAGING_PREFIX)
                && patterns.stream().anyMatch(pattern -> name.matches(pattern.replace("*", ".*")));
    }
}
