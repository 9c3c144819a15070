package io.pgbaton.fleet.kafka;

import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.json.Placement;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.process.Deadline;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;

/// Creates pgbaton's topics for tests of components that run without the failover service.
public final class KafkaTopics {

    private static final long TIMEOUT_SECONDS = 30;

    private KafkaTopics() {}

    /// Creates all missing topics with the settings from the contracts. Returns when the broker reports them.
    public static void createAll(KafkaBroker broker, int partitions) {
        createAll(broker.bootstrapServers(), partitions);
    }

    public static void createAll(String bootstrapServers, int partitions) {
        try (Admin admin = Admin.create(Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers))) {
            Set<String> existing = new HashSet<>(admin.listTopics().names().get(TIMEOUT_SECONDS, TimeUnit.SECONDS));
            List<NewTopic> missing = Arrays.stream(Topic.values())
                    .filter(topic -> !existing.contains(topic.topicName()))
                    .map(topic -> new NewTopic(topic.topicName(), partitions, (short) 1).configs(topic.settings()))
                    .toList();
            admin.createTopics(missing).all().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            awaitCounts(admin, reported -> reported.size() == Topic.values().length);
        } catch (ExecutionException | TimeoutException e) {
            throw new FleetException("Cannot create the topics on " + bootstrapServers + ": " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FleetException("Interrupted while creating topics", e);
        }
    }

    /// Adds enough partitions to the existing topics that the cluster's key maps to a new one. Returns when the
    /// broker reports them.
    public static void moveByAddingPartitions(String bootstrapServers, String cluster) {
        try (Admin admin = Admin.create(Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers))) {
            Map<String, Integer> counts = counts(admin);
            int maxCount = Collections.max(counts.values());
            byte[] key = cluster.getBytes(StandardCharsets.UTF_8);
            int newCount = IntStream.iterate(maxCount + 1, count -> count + 1)
                    .filter(count -> new Placement(count).partitionOf(key) >= maxCount)
                    .findFirst()
                    .orElseThrow();
            Map<String, NewPartitions> increases = new HashMap<>();
            counts.keySet().forEach(topic -> increases.put(topic, NewPartitions.increaseTo(newCount)));
            admin.createPartitions(increases).all().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            awaitCounts(admin, reported -> Collections.min(reported.values()) >= newCount);
        } catch (ExecutionException | TimeoutException e) {
            throw new FleetException("Cannot add partitions on " + bootstrapServers + ": " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FleetException("Interrupted while adding partitions", e);
        }
    }

    private static void awaitCounts(Admin admin, Predicate<Map<String, Integer>> condition)
            throws ExecutionException, InterruptedException, TimeoutException {
        Deadline deadline = Deadline.in(Duration.ofSeconds(TIMEOUT_SECONDS));
        while (!condition.test(counts(admin))) {
            if (deadline.isExpired()) {
                throw new TimeoutException("the broker did not report them within " + TIMEOUT_SECONDS + " s");
            }
            Thread.sleep(50);
        }
    }

    private static Map<String, Integer> counts(Admin admin)
            throws ExecutionException, InterruptedException, TimeoutException {
        Set<String> existing = admin.listTopics().names().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        Map<String, Integer> counts = new HashMap<>();
        admin.describeTopics(Arrays.stream(Topic.values())
                        .map(Topic::topicName)
                        .filter(existing::contains)
                        .toList())
                .allTopicNames()
                .get(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .forEach((name, topic) -> counts.put(name, topic.partitions().size()));
        return counts;
    }
}
