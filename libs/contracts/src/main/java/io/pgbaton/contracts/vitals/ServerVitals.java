package io.pgbaton.contracts.vitals;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Long-term health data of a server: disk space, WAL retention, archiving, transaction age, and the settings that
/// should match on all servers of a cluster.
///
/// `slots` are ordered by the WAL that they retain. After the first [#MOST_SLOTS], active slots of other clients that
/// retain little WAL are only counted, in `slotsOmitted` (null for none). `archiveFailedAt` is the segment on which
/// `archive_command` is failing, or null. `settings` holds the server's values of [#SETTINGS], as shown by
/// `pg_settings.setting`. `pendingRestart` names the settings whose configured value needs a restart.
/// `unloggedRelations` counts unlogged tables, indexes and sequences, and is null if there are none. `startedAt` is the
/// postmaster's start time, and `synchronousStandbys` names the connected standbys that can confirm a commit.
/// `binaries` is null if the agent cannot inspect the postmaster.
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ServerVitals(
        List<Volume> volumes,
        List<Slot> slots,
        @Nullable String archiveFailedAt,
        Ages ages,
        Map<String, String> settings,
        List<LogicalSlot> logicalSlots,
        List<String> pendingRestart,
        @Nullable Long unloggedRelations,
        @Nullable Integer slotsOmitted,
        @Nullable Instant startedAt,
        List<String> synchronousStandbys,
        @Nullable Binaries binaries) {

    public static final int MOST_SLOTS = 8;

    /// Some of these stop WAL replay if they are lower on a standby, some affect clients after a failover, and the
    /// rest are needed by `pg_rewind`. `recovery_min_apply_delay` identifies intentionally delayed standbys.
    public static final List<String> SETTINGS = List.of(
            "archive_mode",
            "data_checksums",
            "full_page_writes",
            "max_connections",
            "max_locks_per_transaction",
            "max_prepared_transactions",
            "max_replication_slots",
            "max_wal_senders",
            "max_worker_processes",
            "recovery_min_apply_delay",
            "shared_preload_libraries",
            "wal_level",
            "wal_log_hints");

    @JsonCreator
    public ServerVitals {
        volumes = volumes == null ? List.of() : List.copyOf(volumes);
        slots = slots == null ? List.of() : List.copyOf(slots);
        settings = settings == null ? Map.of() : Map.copyOf(settings);
        logicalSlots = logicalSlots == null ? List.of() : List.copyOf(logicalSlots);
        pendingRestart = pendingRestart == null ? List.of() : List.copyOf(pendingRestart);
        synchronousStandbys = synchronousStandbys == null ? List.of() : List.copyOf(synchronousStandbys);
    }

    public ServerVitals(
            List<Volume> volumes,
            List<Slot> slots,
            @Nullable String archiveFailedAt,
            Ages ages,
            Map<String, String> settings,
            List<LogicalSlot> logicalSlots,
            List<String> pendingRestart,
            @Nullable Long unloggedRelations,
            @Nullable Integer slotsOmitted,
            @Nullable Instant startedAt,
            List<String> synchronousStandbys) {
        this(
                volumes,
                slots,
                archiveFailedAt,
                ages,
                settings,
                logicalSlots,
                pendingRestart,
                unloggedRelations,
                slotsOmitted,
                startedAt,
                synchronousStandbys,
                null);
    }

    public ServerVitals(
            List<Volume> volumes,
            List<Slot> slots,
            @Nullable String archiveFailedAt,
            Ages ages,
            Map<String, String> settings,
            List<LogicalSlot> logicalSlots,
            List<String> pendingRestart,
            @Nullable Long unloggedRelations,
            @Nullable Integer slotsOmitted) {
        this(
                volumes,
                slots,
                archiveFailedAt,
                ages,
                settings,
                logicalSlots,
                pendingRestart,
                unloggedRelations,
                slotsOmitted,
                null,
                List.of());
    }

    public ServerVitals(
            List<Volume> volumes,
            List<Slot> slots,
            @Nullable String archiveFailedAt,
            Ages ages,
            Map<String, String> settings) {
        this(volumes, slots, archiveFailedAt, ages, settings, List.of(), List.of(), null);
    }

    public ServerVitals(
            List<Volume> volumes,
            List<Slot> slots,
            @Nullable String archiveFailedAt,
            Ages ages,
            Map<String, String> settings,
            List<LogicalSlot> logicalSlots,
            List<String> pendingRestart,
            @Nullable Long unloggedRelations) {
        this(volumes, slots, archiveFailedAt, ages, settings, logicalSlots, pendingRestart, unloggedRelations, null);
    }

    /// Returns the logical slots of this primary that would not exist if `standby` were promoted.
    public List<LogicalSlot> logicalSlotsMissingOn(ServerVitals standby) {
        return logicalSlots.stream()
                .filter(slot -> !standby.logicalSlots.contains(new LogicalSlot(slot.name(), true)))
                .toList();
    }

    /// A valid, permanent logical replication slot. On a primary, `failover` is whether the slot is meant to
    /// survive a failover. On a standby, it is whether the slot is a usable copy of the primary's.
    public record LogicalSlot(String name, boolean failover) {}

    /// A file system, with its free and total bytes. `holds` is `data`, or a separate `pg_wal` or `state`.
    public record Volume(String holds, long free, long size) {}

    /// A replication slot, the bytes of WAL that it retains, and whether it is in use.
    public record Slot(String name, long retained, boolean active) {}

    /// `transactions` is the age of the oldest unfrozen transaction ID or multixact ID, whichever is greater;
    /// PostgreSQL stops accepting writes at about two billion. `preparedMillis` is the age of the oldest prepared
    /// transaction, or 0 if there is none.
    public record Ages(long transactions, long preparedMillis) {}
}
