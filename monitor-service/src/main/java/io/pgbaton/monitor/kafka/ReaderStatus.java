package io.pgbaton.monitor.kafka;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.pgbaton.contracts.Topic;
import io.pgbaton.kafka.KafkaAvailability;
import io.pgbaton.kafka.KafkaEndpoint;
import io.pgbaton.kafka.KafkaErrors;
import io.pgbaton.messaging.ChannelListener;
import io.pgbaton.messaging.TopicReplacedException;
import io.pgbaton.monitor.live.LiveFleet;
import io.pgbaton.service.HealthGauges;
import io.pgbaton.service.ServiceCredentials;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tracks whether the channels are consuming from Kafka, and logs a rate-limited warning while they are not.
@ApplicationScoped
public class ReaderStatus implements ChannelListener {

    private static final Logger LOG = LoggerFactory.getLogger(ReaderStatus.class);
    private static final long LOG_INTERVAL_NANOS = Duration.ofSeconds(10).toNanos();

    private static final Map<String, Topic> LIVE = Map.of(
            LiveChannels.VIEWS, Topic.VIEWS,
            LiveChannels.HEARTBEATS, Topic.HEARTBEATS,
            LiveChannels.EVENTS, Topic.EVENTS);

    private static final String KAFKA = "pgbaton.kafka";

    private final KafkaEndpoint bus;
    private final LiveFleet fleet;
    private final long startedNanos = System.nanoTime();
    private final KafkaAvailability kafka;
    private final Set<String> reading = new ConcurrentSkipListSet<>();
    private final Map<String, Long> caughtUpNanos = new ConcurrentHashMap<>();
    /// By channel: the ID of the topic that its consumer was opened on.
    private final Map<String, String> topicIds = new ConcurrentHashMap<>();

    /// Channels whose partitions are all assigned to other monitors.
    private final Set<String> idle = ConcurrentHashMap.newKeySet();
    private final AtomicLong lastLoggedNanos = new AtomicLong(System.nanoTime() - LOG_INTERVAL_NANOS);

    ReaderStatus(
            @ConfigProperty(name = "pgbaton.bus") String servers,
            ServiceCredentials credentials,
            LiveFleet fleet,
            MeterRegistry metrics) {
        this.bus = credentials.kafkaEndpoint(servers);
        this.fleet = fleet;
        // The state is unknown until the heartbeats have been read for the first time.
        fleet.readUntil(Topic.HEARTBEATS, Instant.EPOCH);
        this.kafka = new KafkaAvailability(bus, Topic.HEARTBEATS.topicName());
        Gauge.builder("pgbaton.history.behind", this, ReaderStatus::secondsBehind)
                .baseUnit("seconds")
                .description("Time since the history database was last caught up with Kafka")
                .register(metrics);
        bus.warning(KAFKA + ".").ifPresent(LOG::warn);
    }

    void start(@Observes StartupEvent started, MeterRegistry metrics) {
        HealthGauges.register(metrics, "pgbaton.monitor", this::isReady, kafka);
        kafka.start();
    }

    void stop(@Observes ShutdownEvent stopping) {
        kafka.close();
    }

    @Override
    public void onOpening(String channel, String topicId) {
        String before = topicIds.put(channel, topicId);
        if (channel.equals(LiveChannels.VIEWS) && before != null && !before.equals(topicId)) {
            LOG.warn(
                    "Topic {} is a new log (topic ID {}, was {}). Clusters are reported as view_missing until the"
                            + " failover service restores their views. See docs/troubleshooting/kafka-outage.md.",
                    Topic.VIEWS.topicName(),
                    topicId,
                    before);
            fleet.markViewsLost();
        }
    }

    String topicId(String channel) {
        return Objects.requireNonNull(topicIds.get(channel), channel);
    }

    @Override
    public void onReading(String channel, int partitions) {
        reading.add(channel);
        if (partitions == 0) {
            idle.add(channel);
        } else {
            idle.remove(channel);
        }
        LOG.info("Channel {} is reading {} partitions from Kafka at {}", channel, partitions, bus.bootstrapServers());
    }

    @Override
    public void onFailure(String channel, Throwable cause) {
        reading.remove(channel);
        if (channel.equals(LiveChannels.VIEWS) && cause instanceof UnknownTopicOrPartitionException) {
            fleet.markViewsLost();
        }
        if (cause instanceof TopicReplacedException) {
            LOG.debug("Reopening channel {}: {}", channel, cause.getMessage());
        } else if (cause instanceof KafkaException) {
            logThrottled("Waiting for Kafka at %s: %s".formatted(bus.bootstrapServers(), KafkaErrors.describe(cause)));
        } else {
            LOG.warn("Channel {} failed and is restarting: {}", channel, cause.getMessage());
        }
    }

    @Override
    public void onCaughtUp(String channel, Duration ago) {
        caughtUpNanos.put(channel, System.nanoTime() - ago.toNanos());
        Topic topic = LIVE.get(channel);
        // Reaching the end of a topic that rejects writes proves nothing about the agents.
        if (topic != null && kafka.problem().isEmpty()) {
            fleet.readUntil(topic, fleet.instant().minus(ago));
        }
    }

    /// Whether all live channels are consuming and the fleet state is current. The history channels do not affect
    /// the result.
    public boolean isReady() {
        return reading.containsAll(LIVE.keySet()) && fleet.isCurrent();
    }

    /// Returns the seconds since the history database was last caught up with Kafka: -1 if it has not caught up
    /// since startup, and 0 if other monitors own all partitions.
    long historySecondsBehind() {
        return Set.of(HistoryChannels.HEARTBEATS, HistoryChannels.EVENTS).stream()
                .filter(channel -> !idle.contains(channel))
                .mapToLong(channel -> {
                    Long caughtUp = caughtUpNanos.get(channel);
                    return caughtUp == null
                            ? -1
                            : Duration.ofNanos(System.nanoTime() - caughtUp).toSeconds();
                })
                .reduce((one, other) -> one < 0 || other < 0 ? -1 : Math.max(one, other))
                .orElse(0);
    }

    /// Counts from startup if the database has never caught up.
    private double secondsBehind() {
        long seconds = historySecondsBehind();
        return (double)
                (seconds < 0
                        ? Duration.ofNanos(System.nanoTime() - startedNanos).toSeconds()
                        : seconds);
    }

    KafkaEndpoint bus() {
        return bus;
    }

    private void logThrottled(String line) {
        long now = System.nanoTime();
        long previous = lastLoggedNanos.get();
        if (now - previous >= LOG_INTERVAL_NANOS && lastLoggedNanos.compareAndSet(previous, now)) {
            LOG.warn("{}", line);
        }
    }
}
