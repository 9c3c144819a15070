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

/// Turns what changed from look to look into events. What was told stays known over a restart, so that one fact is
/// one event. Used by one thread.
public final class ServerEvents {

    /// A trouble that comes again within this time has not been over.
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

    /// What it knows from others: whether anything is to be told, what was told before, what the guard did, the
    /// names of the cluster's nodes, the log that slots hold back which nobody uses here; and whom to tell that the
    /// condition is another one.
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

    /// What is wrong with the server now; null when nothing is.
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
            events.announce(EventKind.SERVER_UP, Events.Said.well("the server runs as " + seen.role()));
        } else if (wasUp && (state == ServerState.CRASHED || state == ServerState.HUNG)) {
            tellDown(state, found);
        }
    }

    /// A server on its way is what it was: one that was ended and is up again before the next look was never seen down,
    /// and did not come back.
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
        // bytes only grow: they are said with the next description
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

    /// Why an agent cannot go on, with the state directory `state`. The next one repeats it as the same event.
    public static void tellLast(Events events, Path state, String why) {
        ReportedState.Memory memory = ReportedState.in(state);
        if (new StateDirectoryCheck(state).look(0).isPresent()) {
            tellStateNotWritable(events, memory, why);
        } else {
            events.announce(
                    EventKind.AGENT_REFUSED,
                    why + " since " + memory.lastKept(),
                    Events.Said.failed("the agent cannot go on: " + why));
        }
    }

    /// That it was told cannot be kept: agents that come and go meanwhile tell one event.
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
        String words = state.name().toLowerCase(Locale.ROOT);
        events.announce(
                EventKind.SERVER_DOWN,
                new Events.Said(
                        false,
                        "the server is " + words
                                + found.map(why -> ": " + why.details()).orElse(""),
                        found.map(why -> Map.of(
                                        "state",
                                        state.name(),
                                        "reason",
                                        why.reason().name()))
                                .orElse(Map.of("state", state.name()))));
    }

    /// A server that is down has its own event; what only degrades it is told when it begins, each reason once, and
    /// when all of it has been over for a while. Answers what is not over.
    private Set<Reason> tellTrouble(@Nullable Trouble now, boolean degrades, long nowMillis) {
        if (now == null && !degrades) {
            quietSince = -1;
            return told.troubles(); // it may be there still when the server is back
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
                Events.Said.well("no longer: " + reason.meaning(), Map.of("reason", reason.name()))));
        return Set.of();
    }
}
