package io.pgbaton.monitor.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.pgbaton.fleet.junit.RealKafka;
import io.pgbaton.fleet.junit.RealPostgres;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.kafka.KafkaEndpoint;
import io.pgbaton.kafka.TopicInspector;
import io.pgbaton.monitor.history.History;
import io.pgbaton.monitor.history.table.HistoryDatabase;
import io.pgbaton.monitor.history.table.Partitions;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/// Opens a history database whose offsets were stored without topic IDs.
@RealKafka
@RealPostgres
@Tag("monitor")
class TopicIdUpgradeTest {

    private static final String KEPT = "upgrade-kept";
    private static final String SHORTER = "upgrade-shorter";
    private static final String NARROWER = "upgrade-narrower";

    @Test
    void oldOffsetsStayValidUnlessTheyAreBeyondTheLog(KafkaBroker broker, PostgresServer postgres) throws Exception {
        createTopicsWithTwoRecords(broker);
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setUrl(postgres.jdbcUrl());
        flyway(source).target("34").load().migrate();
        postgres.execute("""
                INSERT INTO repmgr.positions
                VALUES ('upgrade-kept', 0, 2), ('upgrade-shorter', 0, 3), ('upgrade-narrower', 0, 1),
                       ('upgrade-narrower', 1, 1);
                INSERT INTO repmgr.events (cluster, node_id, event, event_id, severity, term, logged)
                VALUES ('orders', 1, 'server_down', 'old', 'ERROR', 3, now())
                """);
        History history = history(source);
        History second = history(source);

        try (TopicInspector topics = new TopicInspector(KafkaEndpoint.plain(broker.bootstrapServers()), "test")) {
            assertThat(offsets(history, topics, KEPT)).isEqualTo(Map.of(0, 2L));
            assertThat(offsets(history, topics, SHORTER)).isEmpty();
            assertThat(offsets(history, topics, NARROWER)).isEmpty();

            assertThat(second.positionKey(SHORTER, topics.describe(SHORTER).id(), _ -> true))
                    .as("a second monitor agrees after the log has grown")
                    .isNotEqualTo(SHORTER);
            assertThat(second.storedUpTo(second.positionKey(KEPT, "another-cluster", _ -> true)))
                    .isEmpty();
            assertThat(offsets(history, topics, KEPT))
                    .as("a monitor on the old Kafka cluster keeps its offsets")
                    .isEqualTo(Map.of(0, 2L));
        }
        assertThat(postgres.query("SELECT event_id FROM repmgr.events")).isEqualTo("old");
    }

    private static Map<Integer, Long> offsets(History history, TopicInspector topics, String topic)
            throws History.Unavailable {
        return history.storedUpTo(
                history.positionKey(topic, topics.describe(topic).id(), stored -> topics.reaches(topic, stored)));
    }

    private static FluentConfiguration flyway(PGSimpleDataSource source) {
        return Flyway.configure().dataSource(source).locations("db/history").schemas("repmgr");
    }

    private static History history(PGSimpleDataSource source) {
        SimpleMeterRegistry metrics = new SimpleMeterRegistry();
        return new History(new HistoryDatabase(source, flyway(source).load(), metrics), new Partitions(), metrics);
    }

    private static void createTopicsWithTwoRecords(KafkaBroker broker) throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", broker.bootstrapServers());
        try (Admin admin = Admin.create(settings);
                KafkaProducer<String, String> producer =
                        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            for (String topic : List.of(KEPT, SHORTER, NARROWER)) {
                admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1)))
                        .all()
                        .get();
                producer.send(new ProducerRecord<>(topic, "first")).get();
                producer.send(new ProducerRecord<>(topic, "second")).get();
            }
        }
    }
}
