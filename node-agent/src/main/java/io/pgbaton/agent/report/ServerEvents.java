package io.pgbaton.agent.report;

import io.pgbaton.agent.observe.Observation;
import io.pgbaton.agent.trouble.StateDirectoryCheck;
import io.pgbaton.agent.trouble.Trouble;
import io.pgbaton.agent.trouble.TroubleDetector;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.ServerState;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Emits events for changes between observations. What was reported is stored, so that a restart does not repeat
/// events. Not thread-safe.
public final class ServerEvents {

    /// A problem is resolved only if it does not recur for this long.
    static final long OVER_MILLIS = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(ServerEvents.class);

    private final Events events;
    private final TroubleDetector troubles;
    private final Sources sources;
    private final ChildNodes children = new ChildNodes();
    private final UnusedSlots slots;
    private ReportedState told;
    private long quietSince = -1;
    private volatile NodeDescribed.@Nullable Condition condition;

    /// The collaborators.
    ///
    /// @param heeded whether events may be emitted
    /// @param memory stores what was reported
    /// @param members the cluster's nodes by name
    /// @param unusedSlots the WAL retained by each unused slot
    /// @param changed runs when the condition changes
    public record Sources(
            BooleanSupplier heeded,
            ReportedState.Memory memory,
            GuardFacts guard,
            Supplier<Map<String, NodeId>> members,
            Supplier<Map<String, Long>> unusedSlots,
            Runnable changed) {}

    public ServerEvents(Events events, TroubleDetector troubles, Sources sources) {
        this.events = events;
        this.troubles = troubles;
        this.sources = sources;
        this.told = sources.memory().recall();
        this.slots = new UnusedSlots(events);
    }

    /// Returns the server's current problem, or null if there is none.
    public NodeDescribed.@Nullable Condition condition() {
        return condition;
    }

    void tell(Observation seen, long nowMillis) {
        ServerState state = seen.state();
        boolean degrades = state == ServerState.RUNNING || state == ServerState.STARTING;
        Optional<Trouble> found = troubles.behind(seen, nowMillis);
        Trouble trouble = degrades ? found.orElse(null) : null;
        Map<String, Long> unused = sources.unusedSlots().get();
        if (sources.heeded().getAsBoolean()) {
            sources.guard().tell(this::tellGuards);
            tellState(seen, found);
            ReportedState next = told.with(settled(state)).withTroubles(tellTrouble(trouble, degrades, nowMillis));
            keep(next.withSlots(slots.tell(unused, told.slots())));
            children.compare(seen, sources.members().get())
                    .forEach(child -> events.announce(child.kind(), child.said()));
        }
        describe(trouble, unused);
    }

    private void tellState(Observation seen, Optional<Trouble> found) {
        ServerState state = seen.state();
        boolean wasUp = told.state() == ServerState.RUNNING;
        if (state == ServerState.RUNNING && !wasUp) {
            events.announce(EventKind.SERVER_UP, Events.Said.well("PostgreSQL is running as " + seen.role()));
        } else if (wasUp && (state == ServerState.CRASHED || state == ServerState.HUNG)) {
            tellDown(state, found);
        }
    }

    /// Keeps the previous state while the server is starting or stopping. A restart between two observations
    /// therefore emits neither a down nor an up event.
    private ServerState settled(ServerState seen) {
        return seen == ServerState.STARTING || seen == ServerState.STOPPING ? told.state() : seen;
    }

    private void keep(ReportedState next) {
        if (!next.equals(told)) {
            told = next;
            sources.memory().keep(next);
        }
    }

    private void describe(@Nullable Trouble trouble, Map<String, Long> unused) {
        NodeDescribed.Condition before = condition;
        condition = trouble == null && unused.isEmpty()
                ? null
                : new NodeDescribed.Condition(
                        trouble == null ? null : trouble.reason(), trouble == null ? null : trouble.details(), unused);
        Reason reasonBefore = before == null ? null : before.trouble();
        Set<String> slotsBefore =
                before == null ? Set.of() : before.unusedSlots().keySet();
        // Changes in retained bytes wait for the next periodic description.
        if (reasonBefore != (trouble == null ? null : trouble.reason()) || !slotsBefore.equals(unused.keySet())) {
            sources.changed().run();
        }
    }

    private void tellDegraded(Trouble trouble) {
        if (trouble.reason() == Reason.STATE_NOT_WRITABLE) {
            tellStateNotWritable(events, sources.memory(), trouble.details());
        } else {
            boolean away = trouble.reason() == Reason.AGENT_TURNED_AWAY;
            events.announce(
                    away ? EventKind.AGENT_TURNED_AWAY : EventKind.SERVER_DEGRADED,
                    degraded(trouble.reason(), trouble.details()));
        }
    }

    /// Reports why the agent must exit. An agent that restarts and fails again emits the same event ID.
    public static void tellLast(Events events, Path state, String why) {
        ReportedState.Memory memory = ReportedState.in(state);
        if (new StateDirectoryCheck(state).look(0).isPresent()) {
            tellStateNotWritable(events, memory, why);
        } else {
            events.announce(
                    EventKind.AGENT_REFUSED,
                    why + " since " + memory.lastKept(),
                    Events.Said.failed("The agent cannot continue: " + why));
        }
    }

    /// Uses a stable event ID, because successive agents cannot record that they have reported the problem.
    private static void tellStateNotWritable(Events events, ReportedState.Memory memory, String details) {
        events.announce(
                EventKind.SERVER_DEGRADED,
                Reason.STATE_NOT_WRITABLE + " since " + memory.lastKept(),
                degraded(Reason.STATE_NOT_WRITABLE, details));
    }

    private static Events.Said degraded(Reason reason, String details) {
        return Events.Said.well(details, Map.of("reason", reason.name()));
    }

    private void tellGuards(GuardFacts.Fact fact) {
        boolean gaveUp = fact.term() > 0;
        String term = Long.toString(fact.term());
        events.announce(
                EventKind.NODE_FENCED,
                gaveUp ? Events.fenced(term, fact.boot()) : fact.when(),
                Events.Said.well(
                        fact.sentence(), gaveUp ? Map.of("by", "guard", "fenced", term) : Map.of("by", "guard")));
    }

    private void tellDown(ServerState state, Optional<Trouble> found) {
        String words = state == ServerState.HUNG ? "is hung" : "crashed";
        events.announce(
                EventKind.SERVER_DOWN,
                new Events.Said(
                        false,
                        "PostgreSQL " + words
                                + found.map(why -> ": " + why.details()).orElse(""),
                        found.map(why -> Map.of(
                                        "state",
                                        state.name(),
                                        "reason",
                                        why.reason().name()))
                                .orElse(Map.of("state", state.name()))));
    }

    /// Reports each degradation once when it starts, and reports recovery once all have been absent for a while. A
    /// server that is down has its own event. Returns the unresolved reasons.
    private Set<Reason> tellTrouble(@Nullable Trouble now, boolean degrades, long nowMillis) {
        if (now == null && !degrades) {
            quietSince = -1;
            return told.troubles(); // The problem may still exist when the server is back.
        }
        Set<Reason> open = EnumSet.noneOf(Reason.class);
        open.addAll(told.troubles());
        if (now != null) {
            quietSince = -1;
            if (open.add(now.reason())) {
                LOG.warn("{}: {}", now.reason(), now.details());
                tellDegraded(now);
            }
            return open;
        }
        quietSince = quietSince < 0 ? nowMillis : quietSince;
        if (open.isEmpty() || nowMillis - quietSince < OVER_MILLIS) {
            return open;
        }
        open.forEach(reason -> events.announce(
                EventKind.SERVER_RESTORED,
                Events.Said.well("Resolved: " + reason.meaning(), Map.of("reason", reason.name()))));
        return Set.of();
    }
}
