package io.pgbaton.fleet.simulated;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.fleet.load.LoadAgent;
import java.nio.charset.StandardCharsets;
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

    private static final int NODES = 3;
    private static final long WAL_PER_SECOND = 0x1_0000;
    private static final int SLICES = 50;
    private static final int DESCRIBE_SECONDS = 10;
    private static final int CLUSTERS_PER_EVENT = 1_000;
    private static final Duration SLICE = Duration.ofSeconds(1).dividedBy(SLICES);

    private final KafkaProducer<byte[], byte[]> producer;
    private final List<List<LoadAgent>> clusters;
    private final AtomicLong standbyHeartbeats = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();
    private final Thread publisher =
            Thread.ofPlatform().name("simulated-fleet").daemon().unstarted(this::publish);

    private volatile boolean closed;

    public SimulatedFleet(String bootstrapServers, int clusters) {
        this.clusters = IntStream.range(0, clusters).mapToObj(this::agentsOf).toList();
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

    /// Returns the number of standby heartbeats sent. Each yields one history row. Kafka has stored all of them
    /// after `close`, unless a send has [failed][#failed].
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
        clusters.stream()
                .map(LoadAgent::firstView)
                .forEach(view -> send(Topic.VIEWS, view.cluster(), JsonCodec.write(view)));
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

    private List<LoadAgent> agentsOf(int number) {
        ClusterId id = new ClusterId("cluster-%05d".formatted(number));
        return IntStream.rangeClosed(1, NODES)
                .mapToObj(node -> new LoadAgent(
                        id, new NodeId(node), Duration.ofSeconds(1), (topic, value) -> send(topic, id, value)))
                .toList();
    }

    private void publish(List<LoadAgent> agents, int number, long second) {
        for (LoadAgent agent : agents) {
            if ((number / SLICES + second) % DESCRIBE_SECONDS == 0) {
                agent.describe();
            }
            agent.advanceTo(0x1000_0000L + second * WAL_PER_SECOND);
            agent.tick(second, false);
        }
        standbyHeartbeats.addAndGet(NODES - 1);
        if ((number + second) % CLUSTERS_PER_EVENT == 0) {
            agents.get(1).emit(EventKind.SERVER_UP);
        }
    }

    private void send(Topic topic, ClusterId cluster, byte[] value) {

        byte[] key = cluster.name().getBytes(StandardCharsets.UTF_8);
        Future<?> _ = producer.send(new ProducerRecord<>(topic.topicName(), key, value), (_, failure) -> {
            if (failure != null) {
                failed.incrementAndGet();
            }
        });
    }
}
