package io.pgbaton.agent.decide;

import io.pgbaton.contracts.id.Lsn;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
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
    ///
    /// `verified` names the copies that this agent has published or advanced. Only those may be ahead of the
    /// primary's slot, which happens if the promoted standby had an older copy. Any other slot that is ahead may
    /// skip changes that the client has never received.
    static List<SlotCopyStep> plan(
            List<LogicalSlot> primary, List<LogicalSlot> local, Lsn replayed, Set<String> verified) {
        Map<String, LogicalSlot> unmatched = new TreeMap<>();
        local.stream()
                .filter(slot -> slot.failover() || slot.isStaged())
                .forEach(slot -> unmatched.put(slot.name(), slot));
        List<SlotCopyStep> steps = new ArrayList<>();
        for (LogicalSlot source : primary) {
            if (source.failover() && source.isUsable()) {
                LogicalSlot copy = unmatched.remove(source.name());
                LogicalSlot existing = copy == null ? unmatched.remove(stagingName(source.name())) : copy;
                if (existing == null) {
                    steps.add(new Stage(source));
                } else if (isIdle(existing)) {
                    next(source, existing, replayed, verified).ifPresent(steps::add);
                }
            }
        }
        unmatched.values().stream().filter(SlotCopyStep::isIdle).map(Drop::new).forEach(steps::add);
        return steps;
    }

    /// A staged slot is always active, for the agent's own session.
    private static boolean isIdle(LogicalSlot slot) {
        return !slot.active() || slot.isStaged();
    }

    private static Optional<SlotCopyStep> next(
            LogicalSlot source, LogicalSlot copy, Lsn replayed, Set<String> verified) {
        Lsn confirmed = Objects.requireNonNull(source.confirmed());
        Lsn reached = copy.confirmed();
        if (!copy.valid()
                || reached == null
                || !copy.database().equals(source.database())
                || !copy.plugin().equals(source.plugin())) {
            return Optional.of(new Drop(copy));
        }
        if (reached.compareTo(confirmed) > 0) {
            return copy.isStaged() || verified.contains(copy.name()) ? Optional.empty() : Optional.of(new Drop(copy));
        }
        if (copy.isStaged()) {
            return Optional.of(new Publish(copy, source.name()));
        }
        Lsn target = confirmed.compareTo(replayed) < 0 ? confirmed : replayed;
        return target.compareTo(reached) > 0 ? Optional.of(new Advance(copy, target)) : Optional.empty();
    }
}
