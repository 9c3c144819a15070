package io.pgbaton.agent.report;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// Reports unused replication slots on a standby, when they appear and when they are gone. They are usually left
/// over from when the node was primary, and they retain WAL until the disk is full.
final class UnusedSlots {

    private final Events events;

    UnusedSlots(Events events) {
        this.events = events;
    }

    /// Emits events for changes and returns the reported slots. `bytes` is the WAL that each slot retains.
    Set<String> tell(Map<String, Long> bytes, Set<String> told) {
        for (String slot : new TreeSet<>(bytes.keySet())) {
            if (!told.contains(slot)) {
                long held = bytes.getOrDefault(slot, 0L);
                events.announce(
                        EventKind.SERVER_DEGRADED,
                        Events.Said.well(
                                sentence(slot, held),
                                Map.of(
                                        "reason",
                                        Reason.SLOT_UNUSED.name(),
                                        "slot",
                                        slot,
                                        "bytes",
                                        Long.toString(held))));
            }
        }
        for (String slot : new TreeSet<>(told)) {
            if (!bytes.containsKey(slot)) {
                events.announce(
                        EventKind.SERVER_RESTORED,
                        Events.Said.well(
                                "Resolved: unused replication slot " + slot + " was retaining WAL",
                                Map.of("reason", Reason.SLOT_UNUSED.name(), "slot", slot)));
            }
        }
        return Set.copyOf(bytes.keySet());
    }

    private static String sentence(String slot, long bytes) {
        return "Unused replication slot " + slot + " retains " + bytes
         + " bytes of WAL on this standby."
         + " Connect its consumer to a new slot on the primary, then run this on the standby: SELECT"
         + " pg_drop_replication_slot('" + slot.replace("'", "''") + "')";
    }
}
