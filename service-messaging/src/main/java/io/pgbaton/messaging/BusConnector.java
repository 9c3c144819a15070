package io.pgbaton.messaging;

import io.pgbaton.service.SteadyClock;
import io.quarkus.runtime.ShutdownEvent;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.smallrye.reactive.messaging.connector.InboundConnector;
import io.smallrye.reactive.messaging.kafka.KafkaConnector;
import io.smallrye.reactive.messaging.kafka.KafkaConsumer;
import io.smallrye.reactive.messaging.providers.impl.Configs;
import io.vertx.core.Vertx;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.spi.Connector;

/// Wraps SmallRye's Kafka connector for channels that last for the lifetime of the service. A channel starts once
/// its topic exists, which may be long after startup. It reopens with a new client if the client or the batch
/// handler fails.
///
/// `@Incoming` methods receive `ConsumerRecords<byte[], byte[]>`, one batch at a time. The next batch is delivered
/// when the previous one is acknowledged; in the meantime the consumer pauses and keeps its position.
///
/// A channel also reopens with a new client when its topic is deleted or gets a new ID ([TopicInspector]).
///
/// In addition to the `smallrye-kafka` attributes, a channel that reads all partitions without a consumer group has
/// the attribute `from` ([ReadFrom]).
@ApplicationScoped
@Connector(BusConnector.NAME)
public class BusConnector implements InboundConnector {

    public static final String NAME = "pgbaton-bus";

    private static final String FROM = "from";
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final Duration SHORT = Duration.ofSeconds(1);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(500);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(3);
    private static final int LOOK_EVERY_MILLIS = 250;
    private static final int TOPIC_CHECK_SECONDS = 2;

    /// SmallRye's retries reuse a client that may never recover. Its commits and health checks are not needed.
    private static final Map<String, String> ALWAYS = Map.ofEntries(
            Map.entry("batch", "true"),
            Map.entry("commit-strategy", "ignore"),
            Map.entry("failure-strategy", "ignore"),
            Map.entry("retry", "false"),
            Map.entry("lazy-client", "true"),
            Map.entry("poll-timeout", Integer.toString(LOOK_EVERY_MILLIS)),
            Map.entry("max-queue-size-factor", "1"),
            Map.entry("graceful-shutdown", "false"),
            Map.entry("health-enabled", "false"),
            Map.entry("tracing-enabled", "false"),
            Map.entry("cloud-events", "false"),
            Map.entry("value.deserializer", ByteArrayDeserializer.class.getName()));

    private final KafkaConnector kafka;
    private final ChannelSettings settings;
    private final ChannelWatch watch;
    private final Vertx vertx;
    private final TopicInspector topics;
    private final SteadyClock time = new SteadyClock();
    private final ExecutorService beginning = Executors.newCachedThreadPool(
            Thread.ofPlatform().name("channel-begin-", 1).daemon().factory());
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("channel-watch").daemon().factory());
    private volatile boolean ending;

    BusConnector(
            @Connector(KafkaConnector.CONNECTOR_NAME) KafkaConnector kafka,
            ChannelSettings settings,
            ChannelWatch watch,
            Vertx vertx) {
        this.kafka = kafka;
        this.vertx = vertx;
        this.settings = settings;
        this.watch = watch;
        this.topics = settings.topicInspector();
    }

    void end(@Observes @Priority(1) ShutdownEvent stopping) {
        ending = true;
        clock.shutdownNow();
        beginning.shutdown();
        topics.close();
    }

    /// The inspector that the channels use. It is closed when the service stops.
    public TopicInspector topics() {
        return topics;
    }

    /// The configuration of one channel.
    private record Channel(String name, String topic, Optional<ReadFrom> from, Config config) {

        static Channel of(Config config) {
            String name = config.getValue("channel-name", String.class);
            return new Channel(
                    name,
                    config.getOptionalValue("topic", String.class).orElse(name),
                    config.getOptionalValue(FROM, String.class).map(ReadFrom::parse),
                    config);
        }
    }

    @Override
    public Flow.Publisher<? extends Message<?>> getPublisher(Config config) {
        Channel channel = Channel.of(config);
        return Multi.createFrom()
                .deferred(() -> run(channel))
                .onFailure()
                .invoke(why -> lost(channel, why))
                .onFailure()
                .retry()
                .withBackOff(FIRST_PAUSE, LONGEST_PAUSE)
                .indefinitely();
    }

    private void lost(Channel channel, Throwable why) {
        if (!ending) {
            watch.lost(channel.name(), why);
        }
    }

    private Multi<Message<?>> run(Channel channel) {
        if (ending) {
            return Multi.createFrom().nothing();
        }
        return Uni.createFrom()
                .item(() -> start(channel))
                .runSubscriptionOn(beginning)
                .onItem()
                .transformToMulti(start -> read(channel, start.topicId(), start.places()));
    }

    private record Start(String topicId, Map<TopicPartition, Long> places) {}

    /// The ID is read before the offsets, so a replacement between the two is noticed by the next check.
    private Start start(Channel channel) {
        String topicId;
        try {
            topicId = topics.describe(channel.topic()).id();
        } catch (UnknownTopicOrPartitionException _) {
            throw missing(channel);
        }
        watch.opens(channel.name(), topicId);
        return new Start(topicId, places(channel));
    }

    private static UnknownTopicOrPartitionException missing(Channel channel) {
        return new UnknownTopicOrPartitionException(
                "topic " + channel.topic() + " does not exist yet (the failover service creates it)");
    }

    /// Returns the start offset of each partition. Empty for a consumer group, whose rebalance listener seeks
    /// instead.
    private Map<TopicPartition, Long> places(Channel channel) {
        try (var asking = new org.apache.kafka.clients.consumer.KafkaConsumer<byte[], byte[]>(
                settings.consumer(channel.name() + "-begin"))) {
            List<TopicPartition> logs = asking.partitionsFor(channel.topic(), PATIENCE).stream()
                    .map(log -> new TopicPartition(log.topic(), log.partition()))
                    .toList();
            if (logs.isEmpty()) {
                throw missing(channel);
            }
            asking.assign(logs);
            return channel.from()
                    .map(from -> from.places(asking, logs, time.instant()))
                    .orElse(Map.of());
        }
    }

    private Multi<Message<?>> read(Channel channel, String topicId, Map<TopicPartition, Long> places) {
        Reading reading = new Reading(channel.name(), watch, this::onLoop);
        Map<String, Object> attributes = new HashMap<>(ALWAYS);
        attributes.put(PolledBatches.COUNT, reading.polled());
        if (!places.isEmpty()) {
            attributes.put("assign-seek", written(places));
        }
        Multi<Message<?>> batches = Multi.createFrom()
                .publisher(kafka.getPublisher(Configs.override(channel.config(), attributes)))
                .onItem()
                .transform(reading::handOut);
        KafkaConsumer<byte[], byte[]> consumer =
                kafka.<byte[], byte[]>getConsumers(channel.name()).getLast();
        if (!places.isEmpty()) {
            watch.reads(channel.name(), places.size());
        }
        ScheduledFuture<?> looking = clock.scheduleWithFixedDelay(
                () -> reading.look(consumer, client -> count(channel, places.size(), client)),
                LOOK_EVERY_MILLIS,
                LOOK_EVERY_MILLIS,
                TimeUnit.MILLISECONDS);
        Future<?> checking = beginning.submit(() -> watchTopic(channel, topicId, reading));
        return Multi.createBy()
                .merging()
                .withConcurrency(2)
                .withRequests(1)
                .streams(batches, Multi.createFrom().<Message<?>>emitter(reading::endBy))
                .onTermination()
                .invoke(() -> {
                    looking.cancel(false);
                    checking.cancel(true);
                    reading.ended();
                });
    }

    /// Runs until the channel ends. A consumer that kept its offsets would skip the start of a replaced topic.
    private void watchTopic(Channel channel, String topicId, Reading reading) {
        while (!ending) {
            try {
                TimeUnit.SECONDS.sleep(TOPIC_CHECK_SECONDS);
                if (!topics.describe(channel.topic()).id().equals(topicId)) {
                    reading.end(new TopicReplacedException(channel.topic()));
                }
            } catch (InterruptedException _) {
                return;
            } catch (UnknownTopicOrPartitionException _) {
                reading.end(missing(channel));
            } catch (KafkaException _) {
                // Kafka is unavailable; the consumer reconnects, and the next check decides
            }
        }
    }

    private void onLoop(Runnable task) {
        vertx.runOnContext(_ -> task.run());
    }

    private static String written(Map<TopicPartition, Long> places) {
        return places.entrySet().stream()
                .map(place -> place.getKey().topic() + ":" + place.getKey().partition() + ":" + place.getValue())
                .collect(Collectors.joining(","));
    }

    private static void count(Channel channel, int partitions, Consumer<?, ?> client) {
        if (partitions > 0 && client.partitionsFor(channel.topic(), SHORT).size() != partitions) {
            throw new PartitionsAdded(channel.topic());
        }
    }

    /// Reopens a channel that reads all partitions, so that it includes the new ones.
    private static final class PartitionsAdded extends RuntimeException {
        private static final long serialVersionUID = 1;

        PartitionsAdded(String topic) {
            super("the partition count of topic " + topic + " changed");
        }
    }
}
