package io.pgbaton.agent.decide;

import io.pgbaton.contracts.id.Lsn;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/// A step that keeps a standby's copy of a logical slot in line with the primary's, on PostgreSQL 16.
///
/// A new slot starts at the standby's current position, where the client would miss changes. It is therefore created
/// under a temporary name, and gets the real name only when the client has confirmed that position.
public sealed interface SlotCopyStep {

    String STAGING_PREFIX = "pgbaton_copy_";

    /// The slot on the standby that the step acts on, or the primary's slot for [Stage].
    LogicalSlot slot();

    record Stage(LogicalSlot slot) implements SlotCopyStep {}

    record Publish(LogicalSlot slot, String name) implements SlotCopyStep {}

    record Advance(LogicalSlot slot, Lsn to) implements SlotCopyStep {}

    record Drop(LogicalSlot slot) implements SlotCopyStep {}

    /// Slot names are limited to 63 characters.
    static String stagingName(String name) {
        return STAGING_PREFIX
                + UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8))
                        .toString()
                        .replace('-', '_');
    }

    /// Returns the next steps for a standby that has the slots `local` and has replayed WAL up to `replayed`.
    static List<SlotCopyStep> plan(List<LogicalSlot> primary, List<LogicalSlot> local, Lsn replayed) {
        Map<String, LogicalSlot> unmatched = new TreeMap<>();
        local.stream()
                .filter(slot -> slot.failover() || slot.name().startsWith(STAGING_PREFIX))
                .forEach(slot -> unmatched.put(slot.name(), slot));
        List<SlotCopyStep> steps = new ArrayList<>();
        for (LogicalSlot source : primary) {
            if (source.failover() && source.isUsable()) {
                LogicalSlot copy = unmatched.remove(source.name());
                LogicalSlot existing = copy == null ? unmatched.remove(stagingName(source.name())) : copy;
                (existing == null ? Optional.of(new Stage(source)) : next(source, existing, replayed))
                        .ifPresent(steps::add);
            }
        }
        unmatched.values().stream().filter(SlotCopyStep::isIdle).map(Drop::new).forEach(steps::add);
        return steps;
    }

    /// A temporary slot is always active, for the agent's own session.
    private static boolean isIdle(LogicalSlot slot) {
        return !slot.active() || slot.temporary();
    }

    private static Optional<SlotCopyStep> next(LogicalSlot source, LogicalSlot copy, Lsn replayed) {
        Lsn confirmed = source.confirmed();
        Lsn reached = copy.confirmed();
        if (!isIdle(copy) || confirmed == null) {
            return Optional.empty();
        }
        if (!copy.valid()
                || reached == null
                || !copy.database().equals(source.database())
                || !copy.plugin().equals(source.plugin())) {
            return Optional.of(new Drop(copy));
        }
        if (copy.temporary()) {
            return reached.compareTo(confirmed) <= 0 ? Optional.of(new Publish(copy, source.name())) : Optional.empty();
        }
        Lsn target = confirmed.compareTo(replayed) < 0 ? confirmed : replayed;
        return target.compareTo(reached) > 0 ? Optional.of(new Advance(copy, target)) : Optional.empty();
    }
}
