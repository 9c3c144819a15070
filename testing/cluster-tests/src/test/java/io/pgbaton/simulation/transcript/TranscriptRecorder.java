package io.pgbaton.simulation.transcript;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventFact;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.simulation.SimulatedCluster;
import io.pgbaton.simulation.kafka.SimulatedTopic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// Records a cluster's views, events and agent steps in order. Values that vary by seed, such as positions and
/// times, are replaced with placeholders.
final class TranscriptRecorder {

    private static final Pattern LSN = Pattern.compile("\\b[0-9A-F]+/[0-9A-F]{3,}\\b");
    private static final Pattern INSTANT = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT[0-9:.]+Z");
    private static final Pattern AGO = Pattern.compile("\\b\\d+ s ago");
    private static final Pattern MILLIS = Pattern.compile(" \\(\\d+ ms\\)");
    private static final Pattern LARGE_LAG = Pattern.compile("behind by (\\d+)\\d{6} bytes");
    private static final Pattern SMALL_LAG = Pattern.compile("behind by \\d{1,6} bytes");

    private final SimulatedCluster cluster;
    private final List<String> lines = new ArrayList<>();
    private final Map<String, String> last = new HashMap<>();
    private int decisionsTo;
    private int eventsTo;
    private String phase = "Unregistered";

    TranscriptRecorder(SimulatedCluster cluster) {
        this.cluster = cluster;
        cluster.invariants().stepHook(this::step);
    }

    List<String> lines() {
        return List.copyOf(lines);
    }

    /// Whether a line since the last command ends with `message`.
    boolean hasNewLineEndingWith(String message) {
        return lines.reversed().stream()
                .takeWhile(line -> !line.startsWith("> "))
                .anyMatch(line -> line.endsWith(message));
    }

    /// Discards everything recorded so far.
    void clear() {
        catchUp();
        lines.clear();
    }

    void command(String text) {
        lines.add("> " + text);
        last.clear();
    }

    /// Records the views and events stored since the last call.
    void catchUp() {
        SimulatedTopic.Batch<Decision> decisions = cluster.kafka().decisions().from(decisionsTo, Integer.MAX_VALUE);
        decisionsTo = decisions.next();
        for (Decision decision : decisions.records()) {
            if (decision instanceof Decision.ViewChanged changed) {
                record(changed);
            }
        }
        SimulatedTopic.Batch<ClusterEvent> events = cluster.kafka().events().from(eventsTo, Integer.MAX_VALUE);
        eventsTo = events.next();
        events.records().forEach(this::record);
    }

    private void record(Decision.ViewChanged changed) {
        String next = TranscriptFormat.of(changed.view());
        String change = next.equals(phase) ? next : phase + " -> " + next;
        phase = next;
        add("failover", change + "  " + changed.reason() + ": " + changed.explanation());
    }

    private void record(ClusterEvent event) {
        assertThat(event.outcome().data().keySet())
                .as(
                        "the data fields of %s, which its schema must declare",
                        event.subject().kind())
                .isSubsetOf(EventFact.of(event.knownKind().orElseThrow()).stream()
                        .map(EventFact::wireName)
                        .toList());
        NodeId node = event.subject().node();
        String reason = event.outcome().data().get("reason");
        add(
                "event",
                event.subject().kind() + (node == null ? "" : " n" + node) + "  "
                        + (reason == null ? "" : reason + ": ")
                        + event.outcome().details());
    }

    private void step(NodeId node, Object step) {
        catchUp();
        TranscriptFormat.of(step).ifPresent(words -> add("agent n" + node, words));
    }

    /// Skips a line that repeats the source's previous line, because an election resends its request every second.
    private void add(String source, String message) {
        String text = normalize(message);
        if (!text.equals(last.put(source, text))) {
            lines.add(String.format("%-9s %s", source, text));
        }
    }

    private static String normalize(String text) {
        String without = INSTANT.matcher(LSN.matcher(text).replaceAll("<lsn>")).replaceAll("<time>");
        String untimed = MILLIS.matcher(without).replaceAll("");
        String rounded = LARGE_LAG.matcher(untimed).replaceAll("behind by $1 MB");
        return SMALL_LAG.matcher(AGO.matcher(rounded).replaceAll("<n> s ago")).replaceAll("behind by <n> bytes");
    }
}
