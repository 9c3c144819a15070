package io.pgbaton.agent.rejoin;

import io.pgbaton.agent.decide.RejoinRecord;
import io.pgbaton.agent.decide.RejoinRecord.Discard;
import io.pgbaton.agent.decide.RejoinRecord.Method;
import io.pgbaton.agent.decide.RejoinRecord.Rebuild;
import io.pgbaton.agent.decide.TimelineHistory;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.report.Events;
import io.pgbaton.agent.state.DurableFiles;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.json.JsonCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the facts of a rewind or clone in the file `rejoin` of the state directory, from before the data directory
/// changes until Kafka has the event (rule R2). A failure to read or write the file never blocks a rejoin.
final class RejoinReport {

    private static final Logger LOG = LoggerFactory.getLogger(RejoinReport.class);

    private final Path file;
    private final Events events;
    private final Function<TimelineHistory.Divergence, Discard> examine;
    private Stored stored;

    /// The record before the current rebuild started.
    private RejoinRecord beforeRebuild;

    /// [#healthy] emitted `node_rejoin` and the node has been healthy since. A pending move must not contradict it.
    private boolean justReported;

    /// The file's content. `id` changes with `record` and identifies the event, so a repeated event is a duplicate.
    record Stored(String id, RejoinRecord record) {

        static final Stored EMPTY = new Stored("", RejoinRecord.EMPTY);

        Stored {
            Objects.requireNonNull(id);
            Objects.requireNonNull(record);
        }

        static Stored of(RejoinRecord record) {
            return new Stored(UUID.randomUUID().toString(), record);
        }
    }

    /// `rewound` is whether the node is otherwise known to have been rewound since it last streamed. `examine`
    /// measures and preserves diverged WAL.
    RejoinReport(
            Path stateDirectory,
            boolean rewound,
            Events events,
            Function<TimelineHistory.Divergence, Discard> examine) {
        this.file = stateDirectory.resolve("rejoin");
        this.events = events;
        this.examine = examine;
        this.stored = read(file, rewound);
        this.beforeRebuild = stored.record();
    }

    private static Stored read(Path file, boolean rewound) {
        try {
            if (JsonCodec.read(Files.readAllBytes(file), Stored.class) instanceof JsonCodec.Known<Stored>(var known)) {
                return known;
            }
            LOG.warn("Failed to parse {}. The rejoin will report the discarded WAL as unknown.", file);
        } catch (NoSuchFileException e) {
            if (!rewound) {
                return Stored.EMPTY;
            }
        } catch (IOException e) {
            LOG.warn("Failed to read {}: {}. The rejoin will report the discarded WAL as unknown.", file, e.toString());
        }
        return Stored.of(RejoinRecord.withoutDetails(rewound ? Rebuild.REWIND : Rebuild.UNKNOWN));
    }

    /// Records what the next rebuild will discard, which may be nothing. The server must be stopped.
    synchronized void plan(Optional<TimelineHistory.Divergence> discarded) {
        discarded.ifPresentOrElse(this::plan, () -> plan(Discard.NOTHING));
    }

    synchronized void plan(TimelineHistory.Divergence divergence) {
        RejoinRecord record = stored.record();
        // after a failed rewind, pg_wal is no longer what it was when it was examined
        boolean discarded = record.discards().stream().anyMatch(discard -> startsAt(discard, divergence));
        Discard planned = record.planned();
        boolean examined = planned != null
                && startsAt(planned, divergence)
                && Long.toString(divergence.bytes()).equals(planned.facts().get("discarded_bytes"));
        if (!discarded && !examined) {
            plan(examine.apply(divergence));
        }
    }

    synchronized void plan(Discard discard) {
        store(stored.record().planning(discard));
    }

    private static boolean startsAt(Discard discard, TimelineHistory.Divergence divergence) {
        Map<String, String> facts = discard.facts();
        return divergence.timeline().toString().equals(facts.get("diverged_timeline"))
                && divergence.fork().map(Object::toString).orElse("").equals(facts.getOrDefault("diverged_at", ""));
    }

    /// Called after the rebuild marker is written and before the data directory changes. [Rebuild#NONE] stands for
    /// a requested clone, which is part of a rejoin only if one is in progress.
    synchronized void started(Rebuild rebuild) {
        RejoinRecord record = stored.record();
        beforeRebuild = record;
        if (rebuild.method() != Method.NONE) {
            store(record.started(rebuild));
        } else if (record.wasRebuilt() || record.planned() != null) {
            store(record.started(new Rebuild(Method.CLONE, "a clone was requested", "")));
        }
    }

    /// The rebuild that was started last left the data directory unchanged.
    synchronized void changedNothing() {
        store(beforeRebuild);
    }

    synchronized Rebuild lastRebuild() {
        return stored.record().rebuild();
    }

    /// A requested clone is in place. Its event is emitted when the server streams.
    synchronized void cloned(String details) {
        store(stored.record().withPendingClone(details));
    }

    synchronized boolean hasPendingClone() {
        return !stored.record().pendingClone().isEmpty();
    }

    /// The node is healthy, by whatever route: emits the pending events. `state` describes its role.
    synchronized void healthy(String state) {
        justReported |= stored.record().wasRebuilt();
        emit(state, "");
    }

    /// The node is neither streaming nor primary, so its next rejoin is a new one.
    synchronized void detached() {
        justReported = false;
    }

    /// A rejoin has completed: emits `node_rejoin`, also if nothing was rebuilt. `remark` may be empty.
    synchronized void rejoined(String state, String remark) {
        if (!stored.record().wasRebuilt() && !justReported) {
            String how = remark.isEmpty() ? stored.record().details() : remark;
            events.emit(EventKind.NODE_REJOIN, Events.Content.succeeded(state + ", " + how));
        }
        justReported = false;
        if (stored.record().wasRebuilt()) {
            emit(state, remark.isEmpty() ? "" : "; " + remark);
        }
    }

    private void emit(String state, String suffix) {
        Stored sent = stored;
        if (sent.equals(Stored.EMPTY)) {
            return;
        }
        stored = Stored.EMPTY;
        RejoinRecord record = sent.record();
        if (!record.pendingClone().isEmpty()) {
            events.emit(
                    EventKind.STANDBY_CLONE,
                    sent.id(),
                    Events.Content.succeeded(record.pendingClone() + "; the standby is streaming"));
        }
        if (record.wasRebuilt()) {
            events.emit(
                    EventKind.NODE_REJOIN,
                    sent.id(),
                    Events.Content.succeeded(state + ", " + record.details() + suffix, record.data()));
        }
        events.afterDelivery(this::deleteFile);
    }

    private synchronized void deleteFile() {
        if (!stored.equals(Stored.EMPTY)) {
            return; // the file belongs to a newer rejoin
        }
        try {
            DurableFiles.delete(file);
        } catch (IOException e) {
            LOG.warn("Failed to delete {}: {}", file, ServerContext.oneLine(e));
        }
    }

    private void store(RejoinRecord record) {
        stored = Stored.of(record);
        try {
            DurableFiles.replace(file, JsonCodec.write(stored));
        } catch (IOException e) {
            LOG.warn(
                    "Failed to write {}: {}. If the agent restarts, the rejoin event will lack details.",
                    file,
                    ServerContext.oneLine(e));
        }
    }
}
