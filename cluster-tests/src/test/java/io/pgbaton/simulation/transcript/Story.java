package io.pgbaton.simulation.transcript;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventFact;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.simulation.SimulatedCluster;
import io.pgbaton.simulation.bus.SimulatedTopic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// Records a cluster's views, events and agent steps in order. Values that vary by seed, such as positions and
/// times, are replaced with placeholders.
final class Story {

    private static final Pattern LSN = Pattern.compile("\\b[0-9A-F]+/[0-9A-F]{3,}\\b");
    private static final Pattern INSTANT = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT[0-9:.]+Z");
    private static final Pattern AGO = Pattern.compile("\\b\\d+ s ago");
    private static final Pattern MILLIS = Pattern.compile(" \\(\\d+ ms\\)");
    private static final Pattern MUCH = Pattern.compile("behind by (\\d+)\\d{6} bytes");
    private static final Pattern LITTLE = Pattern.compile("behind by \\d{1,6} bytes");

    private final SimulatedCluster cluster;
    private final List<String> lines = new ArrayList<>();
    private final Map<String, String> last = new HashMap<>();
    private int decisionsTo;
    private int eventsTo;
    private String phase = "Unregistered";

    Story(SimulatedCluster cluster) {
        this.cluster = cluster;
        cluster.invariants().ambush(this::step);
    }

    List<String> lines() {
        return List.copyOf(lines);
    }

    boolean tells(String what) {
        return !lines.isEmpty() && lines.getLast().endsWith(what);
    }

    /// Discards everything recorded so far.
    void forget() {
        catchUp();
        lines.clear();
    }

    void command(String said) {
        lines.add("> " + said);
        last.clear();
    }

    /// Records the views and events stored since the last call.
    void catchUp() {
        SimulatedTopic.Batch<Decision> decisions = cluster.bus().decisions().from(decisionsTo, Integer.MAX_VALUE);
        decisionsTo = decisions.next();
        for (Decision decision : decisions.records()) {
            if (decision instanceof Decision.ViewChanged changed) {
                tell(changed);
            }
        }
        SimulatedTopic.Batch<ClusterEvent> events = cluster.bus().events().from(eventsTo, Integer.MAX_VALUE);
        eventsTo = events.next();
        events.records().forEach(this::tell);
    }

    private void tell(Decision.ViewChanged changed) {
        String next = Words.of(changed.view());
        String change = next.equals(phase) ? next : phase + " -> " + next;
        phase = next;
        add("failover", change + "  " + changed.reason() + ": " + changed.explanation());
    }

    private void tell(ClusterEvent event) {
        assertThat(event.outcome().data().keySet())
                .as(
                        "the data fields of %s, which its schema must declare",
                        event.subject().kind())
                .isSubsetOf(EventFact.of(event.knownKind().orElseThrow()).stream()
                        .map(EventFact::wireName)
                        .toList());
        NodeId about = event.subject().node();
        String reason = event.outcome().data().get("reason");
        add(
                "event",
                event.subject().kind() + (about == null ? "" : " n" + about) + "  "
                        + (reason == null ? "" : reason + ": ")
                        + event.outcome().details());
    }

    private void step(NodeId node, Object step) {
        catchUp();
        Words.of(step).ifPresent(words -> add("agent n" + node, words));
    }

    /// Skips a line that repeats the source's previous line, because an election resends its request every second.
    private void add(String who, String what) {
        String said = steady(what);
        if (!said.equals(last.put(who, said))) {
            lines.add(String.format("%-9s %s", who, said));
        }
    }

    private static String steady(String said) {
        String without =
                INSTANT.matcher(LSN.matcher(said).replaceAll("<lsn>")).replaceAll("<time>");
        String untimed = MILLIS.matcher(without).replaceAll("");
        String rounded = MUCH.matcher(untimed).replaceAll("behind by $1 MB");
        return LITTLE.matcher(AGO.matcher(rounded).replaceAll("<n> s ago"))
                .replaceAll("behind by <n> bytes");
    }
}
