package io.pgbaton.fleet.simulated;

import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.json.JsonCodec;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/// Publishes the records of many simulated three-node clusters to a real broker, evenly spread over time. Each node
/// sends a heartbeat every second and its description every ten seconds. The fleet also publishes each cluster's
/// view and occasional events.
///
/// Usage as a standalone process: `SimulatedFleet BOOTSTRAP-SERVERS CLUSTERS`. It runs until it is killed.
public final class SimulatedFleet implements AutoCloseable {

    private static final int SLICES = 50;
    private static final int DESCRIBE_SECONDS = 10;
    private static final int CLUSTERS_PER_EVENT = 1_000;
    private static final Duration SLICE = Duration.ofSeconds(1).dividedBy(SLICES);

    private final KafkaProducer<byte[], byte[]> producer;
    private final List<SimulatedCluster> clusters;
    private final AtomicLong standbyHeartbeats = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();
    private final Thread publisher =
            Thread.ofPlatform().name("simulated-fleet").daemon().unstarted(this::publish);
    private final Clock clock = Clock.systemUTC();
    private volatile boolean closed;

    public SimulatedFleet(String bootstrapServers, int clusters) {
        this.clusters = IntStream.range(0, clusters)
                .mapToObj(SimulatedCluster::numbered)
                .toList();
        this.producer = new KafkaProducer<>(
                Map.of(
                        ProducerConfig.BOOTSTRAP_SERVERS_CONFIG,
                        bootstrapServers,
                        ProducerConfig.LINGER_MS_CONFIG,
                        100,
                        ProducerConfig.BATCH_SIZE_CONFIG,
                        128 * 1024,
                        ProducerConfig.BUFFER_MEMORY_CONFIG,
                        64L << 20),
                new ByteArraySerializer(),
                new ByteArraySerializer());
    }

    public static void main(String[] arguments) throws InterruptedException {
        try (SimulatedFleet fleet = new SimulatedFleet(arguments[0], Integer.parseInt(arguments[1]))) {
            fleet.start();
            fleet.publisher.join();
        }
    }

    public void start() {
        publisher.start();
    }

    /// Returns the number of standby heartbeats that Kafka acknowledged. Each yields one history row. The count is
    /// exact after `close`.
    public long standbyHeartbeats() {
        return standbyHeartbeats.get();
    }

    /// Returns the number of failed sends. Kafka may or may not have stored those records.
    public long failed() {
        return failed.get();
    }

    @Override
    public void close() {
        closed = true;
        try {
            publisher.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        producer.close();
    }

    private void publish() {
        clusters.forEach(cluster -> send(Topic.VIEWS, cluster.id(), cluster.view(), 0));
        long begin = System.nanoTime();
        for (long slice = 0; !closed; slice++) {
            long early = begin + slice * SLICE.toNanos() - System.nanoTime();
            if (early > 0) {
                LockSupport.parkNanos(early);
            }
            long second = slice / SLICES;
            for (int at = (int) (slice % SLICES); at < clusters.size(); at += SLICES) {
                publish(clusters.get(at), at, second);
            }
        }
    }

    private void publish(SimulatedCluster cluster, int number, long second) {
        boolean sendDescription = (number / SLICES + second) % DESCRIBE_SECONDS == 0;
        for (int node = 1; node <= SimulatedCluster.NODES; node++) {
            if (sendDescription) {
                send(Topic.HEARTBEATS, cluster.id(), cluster.description(node, clock.instant()), 0);
            }
            send(Topic.HEARTBEATS, cluster.id(), cluster.heartbeat(node, second + 1), node == 1 ? 0 : 1);
        }
        if ((number + second) % CLUSTERS_PER_EVENT == 0) {
            send(Topic.EVENTS, cluster.id(), cluster.event(clock.instant()), 0);
        }
    }

    private void send(Topic topic, ClusterId cluster, Object record, int standbys) {
        byte[] key = cluster.name().getBytes(StandardCharsets.UTF_8);
        Future<?> _ =
                producer.send(new ProducerRecord<>(topic.topicName(), key, JsonCodec.write(record)), (_, failure) -> {
                    if (failure == null) {
                        standbyHeartbeats.addAndGet(standbys);
                    } else {
                        failed.incrementAndGet();
                    }
                });
    }
}
