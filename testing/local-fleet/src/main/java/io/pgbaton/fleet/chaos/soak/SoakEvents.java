package io.pgbaton.fleet.chaos.soak;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.fleet.kafka.CommittedReader;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.run.Fleet;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/// The events that the cluster has published since the soak started, without duplicates.
final class SoakEvents implements AutoCloseable {

    private final CommittedReader reader;
    private final String cluster;
    private final Map<String, ClusterEvent> events = new LinkedHashMap<>();
    private final Instant start = Instant.now();
    private final long startNanos = System.nanoTime();

    SoakEvents(Fleet fleet, ClusterPlan cluster) {
        this.reader = CommittedReader.fromNow(fleet.login().kafka(), Topic.EVENTS);
        this.cluster = cluster.name();
    }

    /// Whether `node` was promoted after `since`.
    boolean wasPromoted(NodePlan node, Instant since) {
        return Stream.concat(ofKind(EventKind.STANDBY_PROMOTE), ofKind(EventKind.FAILOVER_PROMOTE))
                .anyMatch(event -> event.at().isAfter(since) && nodeOf(event) == node.number());
    }

    List<SoakHistory.ReportedLoss> reportedLosses() {
        return ofKind(EventKind.NODE_REJOIN)
                .flatMap(event -> lossIn(event).stream())
                .toList();
    }

    List<String> lines() {
        return all().map(event -> event.at().truncatedTo(ChronoUnit.MILLIS)
                        + (nodeOf(event) == 0 ? " " : " n" + nodeOf(event) + " ")
                        + event.subject().kind() + ": " + event.outcome().details())
                .toList();
    }

    @Override
    public void close() {
        reader.close();
    }

    private Optional<SoakHistory.ReportedLoss> lossIn(ClusterEvent event) {
        Map<String, String> data = event.outcome().data();
        String timeline = data.get("diverged_timeline");
        String transactions = data.get("discarded_transactions");
        if (timeline == null || "0".equals(data.get("discarded_bytes"))) {
            return Optional.empty();
        }
        return Optional.of(new SoakHistory.ReportedLoss(
                nodeOf(event),
                Integer.parseInt(timeline),
                transactions == null ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(transactions)),
                startNanos + Duration.between(start, event.at()).toNanos()));
    }

    private Stream<ClusterEvent> ofKind(EventKind kind) {
        return all().filter(event -> event.knownKind().equals(Optional.of(kind)));
    }

    private Stream<ClusterEvent> all() {
        for (ConsumerRecord<String, byte[]> record : reader.readToEnd(cluster)) {
            if (JsonCodec.read(record.value(), ClusterEvent.class)
                    instanceof JsonCodec.Known<ClusterEvent>(ClusterEvent event)) {
                events.putIfAbsent(event.id(), event);
            }
        }
        return List.copyOf(events.values()).stream();
    }

    private static int nodeOf(ClusterEvent event) {
        NodeId node = event.subject().node();
        return node == null ? 0 : node.value();
    }
}
