package io.pgbaton.fleet.chaos;

import io.pgbaton.authority.kafka.KafkaAcls;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.process.TestDirectories;
import io.pgbaton.fleet.run.Fleet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/// The Kafka administration tasks of the outage scenarios.
public final class KafkaOperator {

    private static final int REPLICAS = 3;
    private static final int TIMEOUT_MILLIS = 5_000;

    private final Fleet fleet;

    KafkaOperator(Fleet fleet) {
        this.fleet = fleet;
    }

    /// Whether every partition, including those of Kafka's internal topics, is in sync on every broker.
    public boolean isFullyReplicated() {
        try (Admin admin = admin()) {
            Set<String> topics = admin.listTopics(new ListTopicsOptions().listInternal(true))
                    .names()
                    .get();
            return !topics.isEmpty()
                    && admin.describeTopics(topics).allTopicNames().get().values().stream()
                            .flatMap(topic -> topic.partitions().stream())
                            .allMatch(partition ->
                                    partition.isr().size() == fleet.plan().brokers());
        } catch (ExecutionException _) {
            return false;
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    /// Deletes the data of all brokers, which must not be running.
    public void deleteData() {
        for (int broker = 1; broker <= fleet.plan().brokers(); broker++) {
            TestDirectories.delete(fleet.folder().broker(broker).resolve("data"));
        }
    }

    /// Restores the ACLs, as `pgbaton security kafka --apply` does. Returns false if the caller should retry.
    public boolean applyAcls() {
        if (!fleet.plan().secured()) {
            return true;
        }
        try (Admin admin = admin()) {
            KafkaAcls.apply(admin);
            return true;
        } catch (ExecutionException | TimeoutException _) {
            return false;
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    /// Runs `fault`, which removes `broker`, and measures when Kafka accepts writes again, on the monotonic clock.
    ///
    /// The probe partition has the lost broker as a follower. Its leader acknowledges a write as soon as the
    /// controller has fenced that broker, which is also when the broker's own partitions get new leaders. No client
    /// timeout or metadata refresh adds to the measurement.
    public long measureRecovery(int broker, Runnable fault) {
        String topic = "chaos.probe-" + UUID.randomUUID();
        List<Integer> replicas = List.of(broker % REPLICAS + 1, (broker + 1) % REPLICAS + 1, broker);
        Map<String, Object> settings = new HashMap<>(fleet.login().kafka());
        settings.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, false);
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            try (Admin admin = admin()) {
                admin.createTopics(List.of(new NewTopic(topic, Map.of(0, replicas))))
                        .all()
                        .get();
            }
            producer.send(new ProducerRecord<>(topic, "before")).get();
            fault.run();
            producer.send(new ProducerRecord<>(topic, "after")).get();
            return System.nanoTime();
        } catch (ExecutionException e) {
            throw new FleetException("Kafka did not accept the probe record: " + e.getMessage(), e);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    private Admin admin() {
        Map<String, Object> settings = new HashMap<>(fleet.login().kafka());
        settings.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, TIMEOUT_MILLIS);
        settings.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, 2 * TIMEOUT_MILLIS);
        return Admin.create(settings);
    }

    private static FleetException interrupted(InterruptedException cause) {
        Thread.currentThread().interrupt();
        return new FleetException("Interrupted while waiting for Kafka", cause);
    }
}
