package io.pgbaton.agent.report;

import io.pgbaton.agent.health.Observation;
import io.pgbaton.agent.health.ServerProblem;
import io.pgbaton.agent.health.ServerProblemDetector;
import io.pgbaton.agent.health.StateDirectoryCheck;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.nio.file.Path;
import java.util.Collections;
import java.util.EnumSet;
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
    static final long RESOLVE_AFTER_MILLIS = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(ServerEvents.class);

    private static final Set<Reason> STORAGE = Set.of(Reason.READ_ONLY_FILE_SYSTEM, Reason.WAL_DISK_FULL);

    private final Events events;
    private final ServerProblemDetector detector;
    private final Sources sources;
    private final BooleanSupplier leaseExpired;
    private final ChildNodes children = new ChildNodes();
    private final UnusedSlots slots;
    private ReportedState reported;
    private long quietSince = -1;
    private boolean killedByGuard;
    /// After a power loss the lease has expired too, but this agent has never seen the server.
    private boolean sawServer;
    /// Whether the server was reported as up, but has neither streamed nor failed since.
    private boolean joining;
    private boolean rebuilt;
    private volatile NodeDescribed.@Nullable Condition condition;

    /// The collaborators.
    ///
    /// @param enabled whether events may be emitted
    /// @param store stores what was reported
    /// @param members the cluster's nodes by name
    /// @param unusedSlots the WAL retained by each unused slot
    /// @param onChange runs when the condition changes
    public record Sources(
            BooleanSupplier enabled,
            ReportedState.Store store,
            GuardJournal guard,
            Supplier<Map<String, NodeId>> members,
            Supplier<Map<String, Long>> unusedSlots,
            Runnable onChange) {}

    /// `leaseExpired` distinguishes a fenced server from one that has crashed.
    public ServerEvents(Events events, ServerProblemDetector detector, Sources sources, BooleanSupplier leaseExpired) {
        this.leaseExpired = leaseExpired;
        this.events = events;
        this.detector = detector;
        this.sources = sources;
        this.reported = sources.store().load();
        this.slots = new UnusedSlots(events);
    }

    /// Returns the server's current problem, or null if there is none.
    public NodeDescribed.@Nullable Condition condition() {
        return condition;
    }

    void publish(Observation observation, long nowMillis) {
        ServerState state = observation.state();
        boolean degrades = state == ServerState.RUNNING || state == ServerState.STARTING;
        Optional<ServerProblem> found = detector.detect(observation, nowMillis);
        ServerProblem problem = degrades ? found.orElse(null) : null;
        Map<String, Long> unused = sources.unusedSlots().get();
        if (sources.enabled().getAsBoolean()) {
            sources.guard().publish(this::publishGuardAction);
            publishState(observation, found);
            ReportedState next =
                    reported.with(stableState(state)).withTroubles(publishProblems(problem, degrades, nowMillis));
            save(next.withSlots(slots.publish(unused, reported.slots())));
            children.compare(observation, sources.members().get())
                    .forEach(child -> events.emit(child.kind(), child.content()));
        }
        // A server that is down has its own event, but the status must show a cause in its storage too.
        updateCondition(
                found.filter(cause -> degrades || STORAGE.contains(cause.reason()))
                        .orElse(null),
                unused,
                observation);
    }

    private void publishState(Observation observation, Optional<ServerProblem> found) {
        ServerState state = observation.state();
        boolean wasUp = reported.state() == ServerState.RUNNING;
        rebuilt |= state == ServerState.REBUILDING;
        if (state == ServerState.RUNNING) {
            // A rejoin starts the server both before and after a rewind.
            if (!wasUp && !(joining && rebuilt)) {
                events.emit(
                        EventKind.SERVER_UP,
                        Events.Content.succeeded("PostgreSQL is running as " + observation.role()));
            }
            joining = (joining || !wasUp) && observation.runsAs(Role.STANDBY) && !observation.streams();
            rebuilt = false;
        } else if (wasUp && (state == ServerState.CRASHED || state == ServerState.HUNG)) {
            joining = false;
            publishDown(state, found);
        }
        killedByGuard = false;
        sawServer |= state == ServerState.RUNNING;
    }

    /// Keeps the previous state while the server is starting or stopping. A restart between two observations
    /// therefore emits neither a down nor an up event.
    private ServerState stableState(ServerState observation) {
        return observation == ServerState.STARTING || observation == ServerState.STOPPING
                ? reported.state()
                : observation;
    }

    private void save(ReportedState next) {
        if (!next.equals(reported)) {
            reported = next;
            sources.store().save(next);
        }
    }

    private void updateCondition(@Nullable ServerProblem problem, Map<String, Long> unused, Observation observation) {
        boolean tooLow = problem != null
                && problem.reason() == Reason.REPLICATION_STALLED
                && observation.status() != null
                && observation.status().receiver().settingsTooLow();
        NodeDescribed.Condition before = condition;
        condition = problem == null && unused.isEmpty()
                ? null
                : new NodeDescribed.Condition(
                        problem == null ? null : problem.reason(),
                        problem == null ? null : problem.details(),
                        unused,
                        tooLow ? true : null);
        Reason reasonBefore = before == null ? null : before.trouble();
        Set<String> slotsBefore =
                before == null ? Set.of() : before.unusedSlots().keySet();
        // Changes in retained bytes wait for the next periodic description.
        if (reasonBefore != (problem == null ? null : problem.reason()) || !slotsBefore.equals(unused.keySet())) {
            sources.onChange().run();
        }
    }

    private void publishDegraded(ServerProblem problem) {
        if (problem.reason() == Reason.STATE_NOT_WRITABLE) {
            publishStateNotWritable(events, sources.store(), problem.details());
        } else {
            boolean rejected = problem.reason() == Reason.AGENT_TURNED_AWAY;
            events.emit(
                    rejected ? EventKind.AGENT_TURNED_AWAY : EventKind.SERVER_DEGRADED,
                    degraded(problem.reason(), problem.details()));
        }
    }

    /// Reports why the agent must exit. An agent that restarts and fails again emits the same event ID.
    public static void publishFatalError(Events events, Path state, String cause) {
        ReportedState.Store store = ReportedState.storeIn(state);
        if (new StateDirectoryCheck(state).check(0).isPresent()) {
            publishStateNotWritable(events, store, cause);
        } else {
            events.emit(
                    EventKind.AGENT_REFUSED,
                    cause + " since " + store.lastSavedMillis(),
                    Events.Content.failed("The agent cannot continue: " + cause));
        }
    }

    /// Uses a stable event ID, because successive agents cannot record that they have reported the problem.
    private static void publishStateNotWritable(Events events, ReportedState.Store store, String details) {
        events.emit(
                EventKind.SERVER_DEGRADED,
                Reason.STATE_NOT_WRITABLE + " since " + store.lastSavedMillis(),
                degraded(Reason.STATE_NOT_WRITABLE, details));
    }

    private static Events.Content degraded(Reason reason, String details) {
        return Events.Content.succeeded(details, Map.of("reason", reason.name()));
    }

    private void publishGuardAction(GuardJournal.Entry fact) {
        killedByGuard |= fact.message().contains("killed");
        boolean fencedTerm = fact.term() > 0;
        String term = Long.toString(fact.term());
        events.emit(
                EventKind.NODE_FENCED,
                fencedTerm ? Events.fenced(term, fact.boot()) : fact.when(),
                Events.Content.succeeded(
                        fact.message(), fencedTerm ? Map.of("by", "guard", "fenced", term) : Map.of("by", "guard")));
    }

    private void publishDown(ServerState state, Optional<ServerProblem> detected) {
        boolean fenced = state == ServerState.CRASHED && (killedByGuard || (sawServer && leaseExpired.getAsBoolean()));
        Optional<ServerProblem> found = fenced
                ? Optional.of(new ServerProblem(Reason.LEASE_EXPIRED, "This node had no valid lease."))
                : detected;
        String stateName = state == ServerState.HUNG ? "is hung" : fenced ? "was stopped by pgbaton" : "crashed";
        events.emit(
                EventKind.SERVER_DOWN,
                new Events.Content(
                        false,
                        "PostgreSQL " + stateName
                                + found.map(cause -> ": " + cause.details()).orElse(""),
                        found.map(cause -> Map.of(
                                        "state",
                                        state.name(),
                                        "reason",
                                        cause.reason().name()))
                                .orElse(Map.of("state", state.name()))));
    }

    /// Reports each degradation once when it starts, and reports recovery once all have been absent for a while. A
    /// server that is down has its own event. Returns the unresolved reasons.
    private Set<Reason> publishProblems(@Nullable ServerProblem current, boolean degrades, long nowMillis) {
        if (current == null && !degrades) {
            quietSince = -1;
            return reported.troubles(); // The problem may still exist when the server is back.
        }
        Set<Reason> open = EnumSet.noneOf(Reason.class);
        open.addAll(reported.troubles());
        if (current != null) {
            quietSince = -1;
            if (open.add(current.reason())) {
                LOG.warn("{}: {}", current.reason(), current.details());
                publishDegraded(current);
            }
            return Collections.unmodifiableSet(open);
        }
        quietSince = quietSince < 0 ? nowMillis : quietSince;
        if (open.isEmpty() || nowMillis - quietSince < RESOLVE_AFTER_MILLIS) {
            return Collections.unmodifiableSet(open);
        }
        open.forEach(reason -> events.emit(
                EventKind.SERVER_RESTORED,
                Events.Content.succeeded("Resolved: " + reason.meaning(), Map.of("reason", reason.name()))));
        return Set.of();
    }
}
