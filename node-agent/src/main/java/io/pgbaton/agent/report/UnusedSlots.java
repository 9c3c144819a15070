package io.pgbaton.agent.report;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// Reports unused replication slots on a standby, when they appear and when they are gone. They are usually left
/// over from when the node was primary, and they retain WAL until the disk is full.
record UnusedSlots(Events events) {

    /// Emits events for changes and returns the reported slots. `bytes` is the WAL that each slot retains.
    Set<String> publish(Map<String, Long> bytes, Set<String> reported) {
        for (String slot : new TreeSet<>(bytes.keySet())) {
            if (!reported.contains(slot)) {
                long retained = bytes.getOrDefault(slot, 0L);
                events.emit(
                        EventKind.SERVER_DEGRADED,
                        Events.Content.succeeded(
                                message(slot, retained),
                                Map.of(
                                        "reason",
                                        Reason.SLOT_UNUSED.name(),
                                        "slot",
                                        slot,
                                        "bytes",
                                        Long.toString(retained))));
            }
        }
        for (String slot : new TreeSet<>(reported)) {
            if (!bytes.containsKey(slot)) {
                events.emit(
                        EventKind.SERVER_RESTORED,
                        Events.Content.succeeded(
                                "Resolved: unused replication slot " + slot + " was retaining WAL",
                                Map.of("reason", Reason.SLOT_UNUSED.name(), "slot", slot)));
            }
        }
        return Set.copyOf(bytes.keySet());
    }

    private static String message(String slot, long bytes) {
        return "Unused replication slot " + slot + " retains " + bytes
                + " bytes of WAL on this standby."
                + " Connect its consumer to a new slot on the primary, then run this on the standby: SELECT"
                + " pg_drop_replication_slot('" + slot.replace("'", "''") + "')";
    }
}
