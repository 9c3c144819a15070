package io.pgbaton.fleet.chaos.security;

import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.Report;
import io.pgbaton.credentials.signing.RecordSigner;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.kafka.CommittedReader;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.run.Fleet;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;

/// The signed records that the fleet has published about one cluster, as any Kafka consumer can read them.
public record GenuineRecords(String cluster, Map<Topic, List<ConsumerRecord<String, byte[]>>> byTopic) {

    private static final int MAX_RECENT_RECORDS = 20;

    public static GenuineRecords of(Fleet fleet, ClusterPlan cluster) {
        Map<Topic, List<ConsumerRecord<String, byte[]>>> found = new EnumMap<>(Topic.class);
        for (Topic topic : List.of(Topic.HEARTBEATS, Topic.DECISIONS, Topic.REQUESTS, Topic.EVENTS, Topic.VIEWS)) {
            try (CommittedReader reader =
                    CommittedReader.fromBeginning(fleet.login().kafka(), topic)) {
                found.put(topic, reader.readToEnd(cluster.name()));
            }
        }
        return new GenuineRecords(cluster.name(), found);
    }

    public List<ConsumerRecord<String, byte[]>> on(Topic topic) {
        return byTopic.getOrDefault(topic, List.of());
    }

    /// Returns exact copies of all records on `topic`.
    public List<ForgedRecord> copied(Topic topic) {
        return on(topic).stream()
                .map(record -> new ForgedRecord(
                        topic, cluster, record.value(), signature(record).orElse(null)))
                .toList();
    }

    /// Returns the latest signed heartbeats and claims of `node`.
    public List<ForgedRecord> lastSignsOfLife(NodeId node) {
        return Stream.of(Topic.HEARTBEATS, Topic.DECISIONS)
                .flatMap(topic -> {
                    List<ForgedRecord> matching = copied(topic).stream()
                            .filter(record -> isSignOfLife(record, node))
                            .toList();
                    return matching.stream().skip(Math.max(0, matching.size() - MAX_RECENT_RECORDS));
                })
                .toList();
    }

    private static boolean isSignOfLife(ForgedRecord record, NodeId node) {
        return record.topic() == Topic.HEARTBEATS
                ? JsonCodec.read(record.value(), Report.class) instanceof JsonCodec.Known<Report>(Heartbeat beat)
                        && beat.node().equals(node)
                : JsonCodec.read(record.value(), Decision.class)
                                instanceof JsonCodec.Known<Decision>(Decision.Claim claim)
                        && claim.node().equals(node);
    }

    /// Returns the newest genuine signature on `topic`, for use with a different record.
    public Optional<byte[]> signatureOn(Topic topic) {
        return on(topic).stream().flatMap(record -> signature(record).stream()).reduce((_, last) -> last);
    }

    public Heartbeat heartbeatOf(NodeId node) {
        return reports(Heartbeat.class)
                .filter(beat -> beat.node().equals(node))
                .reduce((_, last) -> last)
                .orElseThrow(() -> new FleetException("No heartbeat of node " + node + " was found in Kafka"));
    }

    public NodeDescribed descriptionOf(NodeId node) {
        return reports(NodeDescribed.class)
                .filter(described -> described.node().equals(node))
                .reduce((_, last) -> last)
                .orElseThrow(() -> new FleetException("No description of node " + node + " was found in Kafka"));
    }

    private <T extends Report> Stream<T> reports(Class<T> kind) {
        return on(Topic.HEARTBEATS).stream()
                .map(record -> JsonCodec.read(record.value(), Report.class))
                .flatMap(read ->
                        read instanceof JsonCodec.Known<Report>(Report report) ? Stream.of(report) : Stream.of())
                .filter(kind::isInstance)
                .map(kind::cast);
    }

    private static Optional<byte[]> signature(ConsumerRecord<String, byte[]> record) {
        return Optional.ofNullable(record.headers().lastHeader(RecordSigner.HEADER))
                .map(Header::value);
    }
}
