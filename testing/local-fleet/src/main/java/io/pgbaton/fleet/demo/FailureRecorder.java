package io.pgbaton.fleet.demo;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.access.MonitorApi;
import io.pgbaton.fleet.chaos.Testbed;
import io.pgbaton.fleet.client.AcknowledgedRow;
import io.pgbaton.fleet.client.WriteGap;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Records the timeline of one failure until the cluster has recovered: observations of the servers and the client,
/// and pgbaton's events.
final class FailureRecorder {

    /// Events that add no information to the timeline.
    private static final List<String> OMITTED_EVENTS =
            List.of(EventKind.CHILD_NODE_DISCONNECT.wireName(), EventKind.REQUEST_ACCEPTED.wireName());

    private final Testbed testbed;
    private final List<TimedNote> notes = new ArrayList<>();
    private final Instant startedAt = Instant.now();
    private final long startNanos = System.nanoTime();

    FailureRecorder(Testbed testbed) {
        this.testbed = testbed;
    }

    /// Adds an observation at the current time.
    void note(String source, String text) {
        notes.add(new TimedNote(millis(), source, text));
    }

    long millis() {
        return (System.nanoTime() - startNanos) / 1_000_000;
    }

    /// Returns the longest write gap since the failure started.
    WriteGap gap() {
        return WriteGap.longest(testbed.client().log(), startNanos, System.nanoTime())
                .orElseThrow(() -> new FleetException("The client wrote no rows"));
    }

    /// Returns the observations and pgbaton's events in chronological order.
    List<TimedNote> timeline() {
        List<TimedNote> timeline = new ArrayList<>(notes);
        WriteGap gap = gap();
        timeline.add(new TimedNote(
                since(gap.before()),
                "client",
                "last acknowledged write, on " + gap.before().node()));
        timeline.add(new TimedNote(
                since(gap.after()),
                "client",
                "first acknowledged write on " + gap.after().node() + ", after a gap of " + gap.millis() + " ms"));
        for (ClusterEvent event : new MonitorApi(testbed.fleet().login()).events(testbed.name(), 200)) {
            if (!event.at().isBefore(startedAt)
                    && !OMITTED_EVENTS.contains(event.subject().kind())) {
                timeline.add(new TimedNote(
                        Duration.between(startedAt, event.at()).toMillis(),
                        event.subject().kind(),
                        event.outcome().details()));
            }
        }
        timeline.sort(Comparator.comparingLong(TimedNote::millis));
        return timeline;
    }

    private long since(AcknowledgedRow row) {
        return (row.atNanos() - startNanos) / 1_000_000;
    }
}
