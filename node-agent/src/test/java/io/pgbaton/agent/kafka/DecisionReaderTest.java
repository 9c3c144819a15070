package io.pgbaton.agent.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.authority.CaDirectory;
import io.pgbaton.authority.CertificateAuthority;
import io.pgbaton.authority.CredentialsWriter;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.json.Placement;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.signing.KafkaClock;
import io.pgbaton.credentials.signing.RecordSigner;
import io.pgbaton.credentials.signing.SignatureRules;
import io.pgbaton.fleet.junit.RealKafka;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.kafka.KafkaTopics;
import io.pgbaton.kafka.KafkaEndpoint;
import io.pgbaton.kafka.KafkaSecurity;
import io.pgbaton.kafka.RecordSigning;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import javax.management.MBeanServerDelegate;
import javax.management.MBeanServerNotification;
import javax.management.NotificationListener;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@RealKafka
@Tag("agent")
class DecisionReaderTest {
    private static final ClusterId OWN = new ClusterId("filtered");
    private static final ClusterId NEIGHBOR = new ClusterId("filtered-neighbor");
    private static final String TOPIC = Topic.DECISIONS.topicName();

    @TempDir
    Path directory;

    private final List<Long> terms = new CopyOnWriteArrayList<>();

    private final class Recorder implements DecisionReader.Listener {
        volatile boolean caughtUp;

        @Override
        public void read(Decision decision) {
            terms.add(decision.term().value());
        }

        @Override
        public boolean upholds(Decision.Claim claim) {
            return false;
        }

        @Override
        public ClusterView view() {
            return ClusterView.empty(OWN);
        }

        @Override
        public void batchEnded() {}

        @Override
        public void caughtUp() {
            caughtUp = true;
        }

        @Override
        public boolean lacksView() {
            return false;
        }

        @Override
        public void logLost() {}
    }

    private static byte[] key(ClusterId cluster) {
        return cluster.name().getBytes(StandardCharsets.UTF_8);
    }

    private static ProducerRecord<byte[], byte[]> freeze(
            RecordSigner signer, int partition, ClusterId cluster, long term) {
        ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(
                TOPIC,
                partition,
                key(cluster),
                JsonCodec.write(new Decision.Freeze(cluster, 1, new Term(term), false)));
        record.headers().add(RecordSigner.HEADER, signer.sign(TOPIC, partition, record.key(), record.value()));
        return record;
    }

    /// Rule D3: a failover service rejects term 2, because it has read much later records of the same producer.
    @Test
    void rejectsRecordThatSkippedRecordsHaveOvertakenAndDeliversTheOthersOnce(KafkaBroker broker)
            throws InterruptedException {
        KafkaTopics.createAll(broker, 4);
        LiveCredentials credentials = new LiveCredentials(new CredentialsWriter(
                        CertificateAuthority.create(
                                new CaDirectory(directory.resolve("ca")), "prod", InstantSource.system()),
                        CredentialsWriter.DEFAULT_VALIDITY)
                .write(new Identity.Service("prod", Identity.Kind.FAILOVER, "s1"), List.of(), directory.resolve("s1")));
        RecordSigner signer = new RecordSigner(credentials, new KafkaClock(InstantSource.system()));
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", broker.bootstrapServers(), "max.in.flight.requests.per.connection", 1),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            int partition = new Placement(producer.partitionsFor(TOPIC).size()).partitionOf(key(OWN));
            var _ = producer.send(freeze(signer, partition, OWN, 1));
            ProducerRecord<byte[], byte[]> withheld = freeze(signer, partition, OWN, 2);
            for (int term = 1; term <= 70; term++) {
                var _ = producer.send(freeze(signer, partition, NEIGHBOR, term));
            }
            var _ = producer.send(withheld);
            var _ = producer.send(freeze(signer, partition, OWN, 3));
        }
        KafkaEndpoint kafka = new KafkaEndpoint(
                broker.bootstrapServers(),
                KafkaSecurity.NONE,
                Optional.of(RecordSigning.of(credentials, SignatureRules.all(SignatureRules.Mode.REQUIRE))));
        Thread reader = Thread.ofPlatform()
                .start(new DecisionReader(kafka, OWN, "filtered", new Recorder(), Clock.systemUTC()));
        try {
            await().atMost(Duration.ofMinutes(1)).until(() -> terms.contains(3L));
        } finally {
            reader.interrupt();
            reader.join();
        }

        assertThat(terms).containsExactly(1L, 3L);
    }

    /// Rule O5. The topic keeps the producer's timestamps, so that its records can be old.
    @Test
    void skipsTheOldRecordsOfALargeFleet() throws Exception {
        try (KafkaBroker broker = KafkaBroker.startIn(directory.resolve("kafka"))) {
            Map<String, Object> client = Map.of("bootstrap.servers", broker.bootstrapServers());
            try (Admin admin = Admin.create(client);
                    KafkaProducer<byte[], byte[]> producer =
                            new KafkaProducer<>(client, new ByteArraySerializer(), new ByteArraySerializer())) {
                admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short) 1)))
                        .all()
                        .get();
                var _ = producer.send(daysOld(3, OWN, 1)).get();
                for (int term = 1; term <= 3_000; term++) {
                    var _ = producer.send(daysOld(3, NEIGHBOR, term));
                }
                var _ = producer.send(daysOld(1, OWN, 2)).get();
            }
            Recorder recorder = new Recorder();
            Thread reader = Thread.ofPlatform()
                    .start(new DecisionReader(
                            KafkaEndpoint.plain(broker.bootstrapServers()), OWN, "old", recorder, Clock.systemUTC()));
            try {
                await().atMost(Duration.ofMinutes(1)).until(() -> recorder.caughtUp);
            } finally {
                reader.interrupt();
                reader.join();
            }
        }

        assertThat(terms).containsExactly(2L);
    }

    private static ProducerRecord<byte[], byte[]> daysOld(int days, ClusterId cluster, long term) {
        return new ProducerRecord<>(
                TOPIC,
                0,
                System.currentTimeMillis() - Duration.ofDays(days).toMillis(),
                key(cluster),
                JsonCodec.write(new Decision.Freeze(cluster, 1, new Term(term), false)));
    }

    @Test
    void keepsItsConsumerWhileTheTopicIsMissing() throws Exception {
        // each Kafka client registers one app-info MBean
        AtomicInteger consumers = new AtomicInteger();
        NotificationListener counter = (event, _) -> {
            if (event instanceof MBeanServerNotification change
                    && change.getType().equals(MBeanServerNotification.REGISTRATION_NOTIFICATION)
                    && change.getMBeanName().getCanonicalName().equals("kafka.consumer:id=waiting,type=app-info")) {
                consumers.incrementAndGet();
            }
        };
        var beans = ManagementFactory.getPlatformMBeanServer();
        beans.addNotificationListener(MBeanServerDelegate.DELEGATE_NAME, counter, null, null);
        try (KafkaBroker empty = KafkaBroker.startIn(directory.resolve("kafka"))) {
            Recorder recorder = new Recorder();
            Thread reader = Thread.ofPlatform()
                    .start(new DecisionReader(
                            KafkaEndpoint.plain(empty.bootstrapServers()),
                            OWN,
                            "waiting",
                            recorder,
                            Clock.systemUTC()));
            try {
                AtomicInteger before = new AtomicInteger();
                await("a constant number of consumers")
                        .atMost(Duration.ofMinutes(1))
                        .during(Duration.ofSeconds(3))
                        .until(consumers::get, count -> count > 0 && before.getAndSet(count) == count);
                KafkaTopics.createAll(empty, 1);
                await().atMost(Duration.ofMinutes(1)).until(() -> recorder.caughtUp);
            } finally {
                reader.interrupt();
                reader.join();
            }
        } finally {
            beans.removeNotificationListener(MBeanServerDelegate.DELEGATE_NAME, counter);
        }
    }
}
