package io.pgbaton.fleet.load;

import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.credentials.NativeSignatures;
import io.pgbaton.credentials.signing.RecordSigner;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.run.Fleet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/// Runs the simulated clusters on two threads: one sends the heartbeats, and one delivers the decisions.
final class LoadFleet implements AutoCloseable {

    private static final int SLICES = 20;
    private static final long SLICE_NANOS = LoadCluster.HEARTBEAT.toNanos() / SLICES;
    private static final int JOINS_PER_SLICE = 10;

    private final LoadProducer kafka;
    private final RecordSigner service;
    private final List<LoadCluster> clusters;
    private final Map<String, Object> login;
    private final ExecutorService threads = Executors.newFixedThreadPool(2);
    private final List<Future<?>> tasks = new ArrayList<>();
    private final AtomicLong maxDelay = new AtomicLong();
    private volatile int joined;
    private volatile boolean closed;

    LoadFleet(Fleet fleet, int size, boolean monitored) {
        NativeSignatures.load();
        LoadSigners signers = new LoadSigners(fleet.folder(), monitored);
        this.login = fleet.login().kafka();
        // the suite that a broker with default settings chooses
        login.put("ssl.cipher.suites", "TLS_AES_256_GCM_SHA384");
        // the reconnection timings of an agent
        login.put(CommonClientConfigs.SOCKET_CONNECTION_SETUP_TIMEOUT_MS_CONFIG, 1_000);
        login.put(CommonClientConfigs.SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS_CONFIG, 2_000);
        login.put(CommonClientConfigs.RECONNECT_BACKOFF_MAX_MS_CONFIG, 500);
        this.kafka = new LoadProducer(login);
        this.service = signers.failoverService();
        this.clusters = IntStream.range(0, size)
                .parallel()
                .mapToObj(number -> new LoadCluster(number, signers, kafka))
                .toList();
    }

    /// Adds the clusters gradually.
    void start() {
        tasks.add(threads.submit(this::deliverDecisions));
        tasks.add(threads.submit(this::sendHeartbeats));
    }

    boolean haveAllJoined() {
        return joined == clusters.size();
    }

    private void sendHeartbeats() {
        long due = System.nanoTime();
        for (int slice = 0; !closed; slice = (slice + 1) % SLICES) {
            LockSupport.parkNanos(due - System.nanoTime());
            long now = System.nanoTime();
            maxDelay.accumulateAndGet(now - due, Math::max);
            // an agent does not make up for missed heartbeats
            due = Math.max(due + SLICE_NANOS, now - LoadCluster.HEARTBEAT.toNanos());
            int active = Math.min(clusters.size(), joined + JOINS_PER_SLICE);
            clusters.subList(joined, active).forEach(cluster -> cluster.writeView(service));
            joined = active;
            int sliceEnd = Math.min(active, (slice + 1) * clusters.size() / SLICES);
            for (int number = slice * clusters.size() / SLICES; number < sliceEnd; number++) {
                clusters.get(number).beat();
            }
        }
    }

    private void deliverDecisions() {
        Map<ClusterId, LoadCluster> byId =
                clusters.stream().collect(Collectors.toMap(LoadCluster::id, Function.identity()));
        Map<String, Object> settings = new HashMap<>(login);
        settings.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");
        settings.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
        try (KafkaConsumer<byte[], byte[]> consumer =
                new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(consumer.partitionsFor(Topic.DECISIONS.topicName()).stream()
                    .map(partition -> new TopicPartition(partition.topic(), partition.partition()))
                    .toList());
            while (!closed) {
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofSeconds(1))) {
                    if (JsonCodec.read(record.value(), Decision.class)
                            instanceof JsonCodec.Known<Decision>(Decision decision)) {
                        Optional.ofNullable(byId.get(decision.cluster())).ifPresent(cluster -> cluster.read(decision));
                    }
                }
            }
        }
    }

    void requireRunning() {
        for (Future<?> task : tasks) {
            if (task.state() == Future.State.FAILED) {
                throw new FleetException("The simulator failed: " + task.exceptionNow());
            }
        }
    }

    List<LoadCluster> clusters() {
        return clusters;
    }

    LoadProducer kafka() {
        return kafka;
    }

    /// The longest delay of a heartbeat since the last call.
    Duration takeMaxDelay() {
        return Duration.ofNanos(maxDelay.getAndSet(0));
    }

    @Override
    public void close() {
        closed = true;
        threads.close();
        kafka.close();
    }
}
