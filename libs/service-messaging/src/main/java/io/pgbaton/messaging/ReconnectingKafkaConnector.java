package io.pgbaton.messaging;

import io.pgbaton.kafka.BrokerList;
import io.pgbaton.kafka.TopicInspector;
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
/// A channel also reopens with a new client when its topic is deleted or gets a new ID ([TopicInspector]). The old
/// client could ignore partitions of the new topic, and `smallrye-kafka` never replaces a client (decision 0026).
///
/// In addition to the `smallrye-kafka` attributes, a channel that reads all partitions without a consumer group has
/// the attribute `from` ([ReadFrom]).
@ApplicationScoped
@Connector(ReconnectingKafkaConnector.NAME)
public class ReconnectingKafkaConnector implements InboundConnector {

    public static final String NAME = "pgbaton-bus";

    private static final String FROM = "from";
    private static final Duration METADATA_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration PARTITION_CHECK_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration INITIAL_BACKOFF = Duration.ofMillis(500);
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(3);
    private static final int CHECK_INTERVAL_MILLIS = 250;
    private static final int TOPIC_CHECK_SECONDS = 2;

    /// SmallRye's retries reuse a client that may never recover. Its commits and health checks are not needed.
    private static final Map<String, String> FIXED_ATTRIBUTES = Map.ofEntries(
            Map.entry("batch", "true"),
            Map.entry("commit-strategy", "ignore"),
            Map.entry("failure-strategy", "ignore"),
            Map.entry("retry", "false"),
            Map.entry("lazy-client", "true"),
            Map.entry("poll-timeout", Integer.toString(CHECK_INTERVAL_MILLIS)),
            Map.entry("max-queue-size-factor", "1"),
            Map.entry("graceful-shutdown", "false"),
            Map.entry("health-enabled", "false"),
            Map.entry("tracing-enabled", "false"),
            Map.entry("cloud-events", "false"),
            Map.entry("value.deserializer", ByteArrayDeserializer.class.getName()));

    private final KafkaConnector kafka;
    private final ChannelSettings settings;
    private final ChannelListener listener;
    private final Vertx vertx;
    private final TopicInspector topics;
    private final SteadyClock time = new SteadyClock();
    private final ExecutorService executor = Executors.newCachedThreadPool(
            Thread.ofPlatform().name("channel-begin-", 1).daemon().factory());
    private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("channel-watch").daemon().factory());
    private volatile boolean shuttingDown;

    ReconnectingKafkaConnector(
            @Connector(KafkaConnector.CONNECTOR_NAME) KafkaConnector kafka,
            ChannelSettings settings,
            ChannelListener listener,
            Vertx vertx) {
        this.kafka = kafka;
        this.vertx = vertx;
        this.settings = settings;
        this.listener = listener;
        this.topics = settings.topicInspector();
    }

    void onShutdown(@Observes @Priority(1) ShutdownEvent stopping) {
        shuttingDown = true;
        scheduler.shutdownNow();
        executor.shutdown();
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
                .invoke(cause -> reportFailure(channel, cause))
                .onFailure()
                .retry()
                .withBackOff(INITIAL_BACKOFF, MAX_BACKOFF)
                .indefinitely();
    }

    private void reportFailure(Channel channel, Throwable cause) {
        if (!shuttingDown) {
            listener.onFailure(channel.name(), cause);
        }
    }

    private Multi<Message<?>> run(Channel channel) {
        if (shuttingDown) {
            return Multi.createFrom().nothing();
        }
        return Uni.createFrom()
                .item(() -> start(channel))
                .runSubscriptionOn(executor)
                .onItem()
                .transformToMulti(start -> read(channel, start.topicId(), start.startOffsets()));
    }

    private record Start(String topicId, Map<TopicPartition, Long> startOffsets) {}

    /// The ID is read before the offsets, so a replacement between the two is noticed by the next check.
    private Start start(Channel channel) {
        String topicId;
        try {
            topicId = topics.describe(channel.topic()).id();
        } catch (UnknownTopicOrPartitionException _) {
            throw missing(channel);
        }
        listener.onOpening(channel.name(), topicId);
        return new Start(topicId, startOffsets(channel));
    }

    private static UnknownTopicOrPartitionException missing(Channel channel) {
        return new UnknownTopicOrPartitionException(
                "topic " + channel.topic() + " does not exist yet (the failover service creates it)");
    }

    /// Returns the start offset of each partition. Empty for a consumer group, whose rebalance listener seeks
    /// instead.
    private Map<TopicPartition, Long> startOffsets(Channel channel) {
        try (var consumer = new org.apache.kafka.clients.consumer.KafkaConsumer<byte[], byte[]>(
                settings.consumer(channel.name() + "-begin"))) {
            List<TopicPartition> partitions = consumer.partitionsFor(channel.topic(), METADATA_TIMEOUT).stream()
                    .map(partition -> new TopicPartition(partition.topic(), partition.partition()))
                    .toList();
            if (partitions.isEmpty()) {
                throw missing(channel);
            }
            consumer.assign(partitions);
            return channel.from()
                    .map(from -> from.startOffsets(consumer, partitions, time.instant()))
                    .orElse(Map.of());
        }
    }

    private Multi<Message<?>> read(Channel channel, String topicId, Map<TopicPartition, Long> startOffsets) {
        ChannelSession session = new ChannelSession(channel.name(), listener, this::onLoop);
        Map<String, Object> attributes = new HashMap<>(FIXED_ATTRIBUTES);
        attributes.put(BatchingInterceptor.COUNT, session.polled());
        if (!startOffsets.isEmpty()) {
            attributes.put("assign-seek", formatOffsets(startOffsets));
        }
        Multi<Message<?>> batches = Multi.createFrom()
                .publisher(kafka.getPublisher(Configs.override(channel.config(), attributes)))
                .onItem()
                .transform(session::toMessage);
        KafkaConsumer<byte[], byte[]> consumer =
                kafka.<byte[], byte[]>getConsumers(channel.name()).getLast();
        if (!startOffsets.isEmpty()) {
            listener.onReading(channel.name(), startOffsets.size());
        }
        BrokerList brokers = settings.brokers(channel.config());
        ScheduledFuture<?> progressCheck = scheduler.scheduleWithFixedDelay(
                () -> session.checkProgress(consumer, client -> {
                    // SmallRye creates the client on its own thread, at some time after this method.
                    brokers.applyTo(client);
                    checkPartitionCount(channel, startOffsets.size(), client);
                }),
                CHECK_INTERVAL_MILLIS,
                CHECK_INTERVAL_MILLIS,
                TimeUnit.MILLISECONDS);
        Future<?> topicCheck = executor.submit(() -> watchTopic(channel, topicId, session));
        return Multi.createBy()
                .merging()
                .withConcurrency(2)
                .withRequests(1)
                .streams(batches, Multi.createFrom().<Message<?>>emitter(session::setFailureEmitter))
                .onTermination()
                .invoke(() -> {
                    progressCheck.cancel(false);
                    topicCheck.cancel(true);
                    session.ended();
                });
    }

    /// Runs until the channel ends. A consumer that kept its offsets would skip the start of a replaced topic.
    private void watchTopic(Channel channel, String topicId, ChannelSession session) {
        while (!shuttingDown) {
            try {
                TimeUnit.SECONDS.sleep(TOPIC_CHECK_SECONDS);
                if (!topics.describe(channel.topic()).id().equals(topicId)) {
                    session.end(new TopicReplacedException(channel.topic()));
                }
            } catch (InterruptedException _) {
                return;
            } catch (UnknownTopicOrPartitionException _) {
                session.end(missing(channel));
            } catch (KafkaException _) {
                // Kafka is unavailable; the consumer reconnects, and the next check decides
            }
        }
    }

    private void onLoop(Runnable task) {
        vertx.runOnContext(_ -> task.run());
    }

    private static String formatOffsets(Map<TopicPartition, Long> startOffsets) {
        return startOffsets.entrySet().stream()
                .map(entry -> entry.getKey().topic() + ":" + entry.getKey().partition() + ":" + entry.getValue())
                .collect(Collectors.joining(","));
    }

    private static void checkPartitionCount(Channel channel, int partitions, Consumer<?, ?> client) {
        if (partitions > 0
                && client.partitionsFor(channel.topic(), PARTITION_CHECK_TIMEOUT)
                                .size()
                        != partitions) {
            throw new PartitionCountChangedException(channel.topic());
        }
    }

    /// Reopens a channel that reads all partitions, so that it includes the new ones.
    private static final class PartitionCountChangedException extends RuntimeException {
        private static final long serialVersionUID = 1;

        PartitionCountChangedException(String topic) {
            super("the partition count of topic " + topic + " changed");
        }
    }
}
