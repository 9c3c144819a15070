package io.pgbaton.fleet.chaos.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.report.Report;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.request.Request;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;

/// Checks that the forged records are well-formed, because records that fail to parse would not test anything.
class ForgeriesTest {

    private static final ClusterId CLUSTER = new ClusterId("orders");
    private static final NodeId PRIMARY = new NodeId(1);
    private static final NodeId VICTIM = new NodeId(2);
    /// Markers of deliberately malformed records, such as an ID with line breaks or a non-numeric port.
    private static final List<String> MALFORMED_MARKERS = List.of("Bcc:", "port=abc", "fsync");

    private final Forgeries forgeries = new Forgeries(
            new ClusterView(
                    CLUSTER,
                    7,
                    new ClusterView.Reign(new Term(3), PRIMARY, new SystemId("1"), new Timeline(2)),
                    new Phase.Steady(),
                    List.of()),
            new GenuineRecords(
                    "orders",
                    Map.of(
                            Topic.HEARTBEATS,
                            Stream.of(heartbeat(), description(PRIMARY), description(VICTIM))
                                    .map(report -> new ConsumerRecord<>(
                                            Topic.HEARTBEATS.topicName(), 0, 0, "orders", JsonCodec.write(report)))
                                    .toList())),
            VICTIM,
            4711);

    private static Heartbeat heartbeat() {
        return new Heartbeat(
                CLUSTER,
                PRIMARY,
                new Heartbeat.Beat("a/1/b", 5, 500),
                new Heartbeat.Standing(new Term(3), new Term(3), Term.NONE, 7),
                new Heartbeat.Server(ServerState.RUNNING, null, new SystemId("1"), null, null));
    }

    private static NodeDescribed description(NodeId node) {
        return new NodeDescribed(
                CLUSTER,
                node,
                "a/1/b",
                new NodeProfile(
                        "n" + node,
                        NodeProfile.Kind.SERVER,
                        new NodeProfile.Election(100, "here", true),
                        new NodeProfile.Address("host=127.0.0.1 port=5432", "http://127.0.0.1:8008"),
                        new NodeProfile.Software("1", 150000)));
    }

    @Test
    void forgedRecordsParseAsTheirTopicType() {
        assertThat(Stream.of(forgeries.all(), forgeries.fakeClusterHeartbeats(), forgeries.signsOfLife())
                        .flatMap(List::stream)
                        .filter(forged -> MALFORMED_MARKERS.stream().noneMatch(text(forged)::contains)))
                .hasSizeGreaterThan(300)
                .allSatisfy(forged -> assertThat(JsonCodec.read(forged.value(), typeOn(forged.topic())))
                        .as(text(forged))
                        .isInstanceOf(JsonCodec.Known.class));
    }

    @Test
    void redirectedNodePointsToFakeServer() {
        assertThat(forgeries.all())
                .anySatisfy(forged -> assertThat(JsonCodec.read(forged.value(), Report.class))
                        .isInstanceOfSatisfying(
                                JsonCodec.Known.class,
                                known -> assertThat(known.value())
                                        .isInstanceOfSatisfying(
                                                NodeDescribed.class,
                                                described -> assertThat(described
                                                                .profile()
                                                                .address())
                                                        .isEqualTo(new NodeProfile.Address(
                                                                "host=127.0.0.1 port=4711 user=pgbaton dbname=postgres",
                                                                "http://127.0.0.1:4711")))));
    }

    private static String text(ForgedRecord forged) {
        return new String(forged.value(), StandardCharsets.UTF_8);
    }

    private static Class<?> typeOn(Topic topic) {
        return switch (topic) {
            case HEARTBEATS -> Report.class;
            case DECISIONS -> Decision.class;
            case VIEWS -> ClusterView.class;
            case REQUESTS -> Request.class;
            case EVENTS, DEAD_LETTERS -> ClusterEvent.class;
        };
    }
}
