package io.pgbaton.monitor.findings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.fleet.junit.RealPostgres;
import io.pgbaton.fleet.kafka.CommittedReader;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.kafka.KafkaTopics;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.postgres.StopMode;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.kafka.KafkaEndpoint;
import io.pgbaton.monitor.fixture.HistorySchema;
import io.pgbaton.monitor.fixture.Node;
import io.pgbaton.monitor.fixture.Views;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import io.pgbaton.monitor.fleet.MonitoredCluster;
import io.pgbaton.service.EventWriter;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@RealPostgres
@Tag("monitor")
class FindingReporterTest {

    /// Other tests publish events to the same broker, so this cluster name is unique.
    private static final String CLUSTER = "findings";

    private static final long MB = 1024 * 1024;

    private final Instant start = Instant.parse("2026-11-23T04:00:00Z");
    private long sequence;

    @BeforeEach
    void dropFindings(PostgresServer server) {
        HistorySchema.drop(server);
    }

    private List<ClusterSnapshot> lagging(int second, long bytes) {
        Instant now = start.plusSeconds(second);
        return List.of(MonitoredCluster.unknown(new ClusterId(CLUSTER))
                .with(Views.steady(CLUSTER, 1, 2))
                .with(Node.of(CLUSTER, 1).primary(++sequence, 100 * MB), now)
                .with(Node.of(CLUSTER, 2).standby(sequence, 1, 100 * MB, 100 * MB - bytes), now)
                .at(now));
    }

    @Test
    void multipleMonitorsEmitEachFindingEventOnce(PostgresServer server) throws Exception {
        KafkaBroker broker = KafkaBroker.shared();
        KafkaTopics.createAll(broker, 3);
        try (CommittedReader events =
                        CommittedReader.fromNow(Map.of("bootstrap.servers", broker.bootstrapServers()), Topic.EVENTS);
                EventWriter writer = new EventWriter(KafkaEndpoint.plain(broker.bootstrapServers()));
                EventWriter unreachable = new EventWriter(KafkaEndpoint.plain(FreePort.closedAddress()))) {
            FindingReporter first = new FindingReporter(HistorySchema.open(server), unreachable);
            FindingReporter second = new FindingReporter(HistorySchema.open(server), writer);
            for (int at : List.of(0, 20, 40)) {
                first.evaluate(() -> lagging(at, 40 * MB));
                assertThat(second.evaluate(() -> lagging(at, 40 * MB))).hasSize(at == 40 ? 1 : 0);
            }
            first.publish(); // This monitor cannot reach Kafka and is then killed.
            second.publish();
            FindingReporter third = new FindingReporter(HistorySchema.open(server), writer);
            for (int at : List.of(60, 90, 121)) {
                third.evaluate(() -> lagging(at, 0));
                third.publish();
            }
            second.evaluate(() -> lagging(125, 0));
            second.publish();

            List<ClusterEvent> published = read(events, 2);
            ClusterEvent opened = published.getFirst();
            assertThat(opened.subject().kind()).isEqualTo("finding_opened");
            assertThat(opened.subject().node()).isEqualTo(new NodeId(2));
            assertThat(opened.outcome().severity()).isEqualTo(Severity.WARNING);
            assertThat(opened.outcome().data())
                    .containsEntry("finding", "standby_lagging")
                    .containsEntry("figure", Long.toString(40 * MB))
                    .containsEntry("threshold", Long.toString(16 * MB))
                    .containsEntry("unit", "bytes");
            ClusterEvent resolved = published.getLast();
            assertThat(resolved.subject().kind()).isEqualTo("finding_resolved");
            assertThat(resolved.outcome().details()).isEqualTo("Resolved: The standby n2 is 40 MB behind the primary.");
            assertThat(resolved.outcome().data())
                    .containsEntry("figure", Long.toString(40 * MB))
                    .containsEntry("threshold", Long.toString(16 * MB))
                    .containsEntry("unit", "bytes");
            assertThat(resolved.outcome().data().get("finding_id"))
                    .isEqualTo(opened.outcome().data().get("finding_id"));
            assertThat(server.query("SELECT count(*) || ' ' || count(resolved) FROM repmgr.findings"))
                    .isEqualTo("1 1");
            assertThat(server.query("SELECT count(*) FROM repmgr.unsent_events"))
                    .isEqualTo("0");
        }
    }

    @Test
    void adviceIsListedButEmitsNoEvent(PostgresServer server) throws Exception {
        try (EventWriter unused = new EventWriter(KafkaEndpoint.plain(FreePort.closedAddress()))) {
            FindingReporter reporter = new FindingReporter(HistorySchema.open(server), unused);
            reporter.evaluate(() -> lagging(0, 0));

            assertThat(reporter.evaluate(() -> lagging(601, 0)))
                    .extracting(open -> open.key().finding())
                    .contains("witness_recommended");
            assertThat(server.query("SELECT count(*) FROM repmgr.unsent_events WHERE event::text LIKE '%witness%'"))
                    .isEqualTo("0");
        }
    }

    private static List<ClusterEvent> read(CommittedReader events, int count) {
        List<ClusterEvent> read = new ArrayList<>();
        await().atMost(Duration.ofSeconds(20)).until(() -> {
            events.poll(Duration.ofMillis(100)).forEach(entry -> {
                if (JsonCodec.read(entry.value(), ClusterEvent.class)
                                instanceof JsonCodec.Known<ClusterEvent>(ClusterEvent event)
                        && event.cluster().name().equals(CLUSTER)) {
                    read.add(event);
                }
            });
            return read.size() >= count;
        });
        events.poll(Duration.ofMillis(100)).forEach(entry -> {
            if (entry.key().equals(CLUSTER)) {
                throw new AssertionError("Duplicate event");
            }
        });
        return read;
    }

    @Test
    void opensDueFindingAfterDatabaseRecovers(PostgresServer server) throws Exception {
        try (EventWriter unreachable = new EventWriter(KafkaEndpoint.plain(FreePort.closedAddress()))) {
            FindingReporter reporter = new FindingReporter(HistorySchema.open(server), unreachable);
            List<ClusterSnapshot> other = lagging(0, 40 * MB);
            reporter.evaluate(() -> other);
            server.stop(StopMode.IMMEDIATE);
            try {
                reporter.evaluate(() -> lagging(40, 40 * MB));
                throw new AssertionError("Expected a failure while the database is down");
            } catch (SQLException expected) {
                server.start();
            }

            assertThat(reporter.evaluate(() -> lagging(45, 40 * MB))).isNotEmpty();
        }
    }
}
