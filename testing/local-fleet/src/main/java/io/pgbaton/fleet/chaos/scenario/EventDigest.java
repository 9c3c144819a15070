package io.pgbaton.fleet.chaos.scenario;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.id.NodeId;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Evaluates what an operator can learn from a list of events in publication order.
record EventDigest(List<ClusterEvent> events) {

    /// A standby may detach and reattach for two different reasons in one scenario. More repetitions indicate a
    /// loop.
    private static final int MAX_REPEATS = 3;

    /// Events after which a node is healthy again.
    private static final Set<EventKind> RECOVERY_EVENTS = EnumSet.of(
            EventKind.SERVER_UP,
            EventKind.SERVER_RESTORED,
            EventKind.STANDBY_RECOVERY,
            EventKind.STANDBY_FOLLOW,
            EventKind.FAILOVER_FOLLOW,
            EventKind.CHILD_NODE_RECONNECT,
            EventKind.NODE_REJOIN);

    /// Events that report that a node is unavailable, without a cause or a remedy.
    private static final Set<EventKind> NON_ACTIONABLE_EVENTS = EnumSet.of(
            EventKind.CHILD_NODE_DISCONNECT,
            EventKind.NODE_FENCED,
            EventKind.FAILOVER_STARTED,
            EventKind.FAILOVER_PROMOTE);

    EventDigest {
        events = List.copyOf(events);
    }

    /// Whether an event since `node` was last healthy explains what is wrong with it, beyond reporting that it is
    /// unavailable.
    boolean explainsProblemOf(NodeId node) {
        boolean explained = false;
        for (ClusterEvent event : events) {
            if (node.equals(event.subject().node())) {
                boolean recovered = event.outcome().successful() && isOneOf(RECOVERY_EVENTS, event);
                explained = !recovered && (explained || (isWarning(event) && !isOneOf(NON_ACTIONABLE_EVENTS, event)));
            }
        }
        return explained;
    }

    private static boolean isOneOf(Set<EventKind> kinds, ClusterEvent event) {
        return event.knownKind().filter(kinds::contains).isPresent();
    }

    /// Returns the events that were repeated without an opposite event for that node in between, and warnings that
    /// recur too often. Numbers in a warning are ignored, because the messages of a loop differ only in an LSN or a
    /// time. Names are not ignored.
    List<String> repeated() {
        Map<@Nullable NodeId, Set<String>> bad = new HashMap<>();
        Map<@Nullable NodeId, Set<String>> good = new HashMap<>();
        Map<String, Integer> times = new HashMap<>();
        Set<String> repeated = new LinkedHashSet<>();
        for (ClusterEvent event : events) {
            boolean warning = isWarning(event);
            if (warning || isUnrequestedNotice(event)) {
                NodeId node = event.subject().node();
                String fact = fact(event, warning);
                Set<String> activeFacts = (warning ? bad : good).computeIfAbsent(node, _ -> new HashSet<>());
                boolean isLoop = times.merge(fact, 1, Integer::sum) > MAX_REPEATS && warning;
                if (!activeFacts.add(fact) || isLoop) {
                    repeated.add(fact);
                }
                (warning ? good : bad).remove(node);
            }
        }
        return repeated.stream()
                .map(fact -> fact + " (" + times.get(fact) + " times)")
                .toList();
    }

    /// Excludes events caused by a request, because an operator may repeat a request.
    private static boolean isUnrequestedNotice(ClusterEvent event) {
        return event.outcome().severity() == Severity.NOTICE && event.subject().request() == null;
    }

    private static boolean isWarning(ClusterEvent event) {
        return event.outcome().severity().compareTo(Severity.WARNING) >= 0
                && !event.outcome().details().isBlank();
    }

    private static String fact(ClusterEvent event, boolean withoutNumbers) {
        NodeId node = event.subject().node();
        String details = event.outcome().details();
        return event.subject().kind() + (node == null ? "" : " of node " + node) + ": "
                + (withoutNumbers ? details.replaceAll("[0-9A-F]+/[0-9A-F]+|\\b\\d+", "#") : details);
    }
}
