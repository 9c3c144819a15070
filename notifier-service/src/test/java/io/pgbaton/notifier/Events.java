package io.pgbaton.notifier;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.incident.Notice;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Events for tests.
public final class Events {

    public static final Instant AT = Instant.parse("2026-11-23T04:05:06.789Z");

    private static final String SPECIAL_CHARACTERS = "<&>\"'\\ é中😀%s${x} ";

    private Events() {}

    public static ClusterEvent failover(String cluster) {
        return of(
                EventKind.FAILOVER_PROMOTE,
                cluster,
                "n2 is primary, n1 was lost: its server stopped and its agent released the lease");
    }

    public static ClusterEvent of(EventKind kind, String cluster, String details) {
        return new ClusterEvent(
                UUID.randomUUID().toString(),
                AT,
                new ClusterId(cluster),
                new ClusterEvent.Subject(kind.wireName(), new NodeId(2), new Term(5), null),
                new ClusterEvent.Outcome(
                        true,
                        kind.severity(),
                        details,
                        Map.of("lsn", "0/5000060", "timeline", "5", "lost_bytes", "0")));
    }

    public static Delivery delivery(ClusterEvent event, String subscription, ReceiverId target) {
        return Delivery.of(Notice.of(event), subscription, target);
    }

    /// Returns every event type, plus an unknown one, in typical, oversized and empty variants.
    public static Stream<ClusterEvent> all() {
        Map<String, String> facts = IntStream.range(0, 100)
                .boxed()
                .collect(Collectors.toMap(
                        number -> "fact " + number, number -> SPECIAL_CHARACTERS.repeat(number < 3 ? 1_000 : 10)));
        return Stream.concat(
                        Arrays.stream(EventKind.values()).map(EventKind::wireName),
                        Stream.of("moon_eclipsed".repeat(7)))
                .flatMap(kind -> Stream.of(
                                new ClusterEvent.Outcome(true, Severity.NOTICE, "as usual", Map.of("lsn", "0/5000060")),
                                new ClusterEvent.Outcome(
                                        false, Severity.CRITICAL, SPECIAL_CHARACTERS.repeat(400), facts),
                                new ClusterEvent.Outcome(true, Severity.INFO, "", Map.of()))
                        .map(outcome -> new ClusterEvent(
                                UUID.randomUUID().toString(),
                                AT,
                                new ClusterId("c".repeat(63)),
                                new ClusterEvent.Subject(kind, new NodeId(2_000_000_000), new Term(5), null),
                                outcome)));
    }

    public static ClusterEvent ofKind(String kind, Severity severity, String cluster) {
        return new ClusterEvent(
                UUID.randomUUID().toString(),
                AT,
                new ClusterId(cluster),
                new ClusterEvent.Subject(kind, null, Term.NONE, null),
                new ClusterEvent.Outcome(true, severity, "something new", Map.of()));
    }
}
