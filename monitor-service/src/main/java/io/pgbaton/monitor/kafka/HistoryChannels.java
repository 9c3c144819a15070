package io.pgbaton.monitor.kafka;

import io.micrometer.core.instrument.MeterRegistry;
import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Report;
import io.pgbaton.messaging.ReconnectingKafkaConnector;
import io.pgbaton.monitor.history.HeartbeatSampler;
import io.pgbaton.monitor.history.History;
import io.pgbaton.monitor.history.table.Sample;
import io.pgbaton.monitor.live.LiveFleet;
import io.quarkus.runtime.ShutdownEvent;
import io.smallrye.common.annotation.Identifier;
import io.smallrye.mutiny.Uni;
import io.smallrye.reactive.messaging.kafka.KafkaConsumerRebalanceListener;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.Optional;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.spi.Connector;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Feeds the history database from Kafka. A consumer group assigns partitions to monitors, while the database holds
/// the offsets and prevents duplicates. The next batch is read only after the previous one is committed, so during
/// a database outage the backlog stays in Kafka.
@ApplicationScoped
@Identifier(HistoryChannels.LISTENER)
class HistoryChannels implements KafkaConsumerRebalanceListener {

    static final String LISTENER = "history";
    static final String HEARTBEATS = "history-heartbeats";
    static final String EVENTS = "history-events";

    private static final Logger LOG = LoggerFactory.getLogger(HistoryChannels.class);
    private static final String STORED = "history-";
    private static final byte[] DESCRIPTION = "{\"type\":\"node\",".getBytes(StandardCharsets.US_ASCII);

    private final LiveFleet fleet;
    private final ReaderStatus status;
    private final HeartbeatSampler sampler = new HeartbeatSampler();
    private final StoredLog<Sample> samples;
    private final StoredLog<ClusterEvent> events;
    private final ChannelThread samplesThread = new ChannelThread(HEARTBEATS);
    private final ChannelThread eventsThread = new ChannelThread(EVENTS);

    HistoryChannels(
            History history,
            LiveFleet fleet,
            ReaderStatus status,
            @Connector(ReconnectingKafkaConnector.NAME) ReconnectingKafkaConnector bus,
            MeterRegistry metrics) {
        this.fleet = fleet;
        this.status = status;
        MeteredDecoder<Report> reports =
                new MeteredDecoder<>(Topic.HEARTBEATS, STORED, Report.class, metrics, LOG::warn);
        this.samples = new StoredLog<>(
                Topic.HEARTBEATS.topicName(),
                history,
                bus.topics(),
                entry -> isDescription(entry.value())
                        ? Optional.empty()
                        : reports.map(entry, report -> sample(report, entry)),
                history::storeSamples);
        MeteredDecoder<ClusterEvent> eventDecoder =
                new MeteredDecoder<>(Topic.EVENTS, STORED, ClusterEvent.class, metrics, LOG::warn);
        this.events = new StoredLog<>(
                Topic.EVENTS.topicName(),
                history,
                bus.topics(),
                entry -> eventDecoder.map(entry, event -> Optional.of(event.loggedAt(MeteredDecoder.timestamp(entry)))),
                history::storeEvents);
    }

    /// Detects node descriptions without parsing them. They are not stored, and parsing them would cost more than
    /// parsing all heartbeats.
    private static boolean isDescription(byte @Nullable [] value) {
        return value != null
                && value.length > DESCRIPTION.length
                && Arrays.equals(value, 0, DESCRIPTION.length, DESCRIPTION, 0, DESCRIPTION.length);
    }

    private Optional<Sample> sample(Report report, ConsumerRecord<byte[], byte[]> entry) {
        return report instanceof Heartbeat heartbeat && fleet.isFromActiveAgent(heartbeat)
                ? sampler.sample(heartbeat, MeteredDecoder.timestamp(entry))
                : Optional.empty();
    }

    @Incoming(HEARTBEATS)
    Uni<Void> heartbeats(ConsumerRecords<byte[], byte[]> batch) {
        return samplesThread.submit(() -> samples.verifyAndProcess(batch));
    }

    @Incoming(EVENTS)
    Uni<Void> events(ConsumerRecords<byte[], byte[]> batch) {
        return eventsThread.submit(() -> events.process(batch));
    }

    @Override
    public void onPartitionsAssigned(Consumer<?, ?> consumer, Collection<TopicPartition> partitions) {
        boolean heartbeats = consumer.subscription().contains(Topic.HEARTBEATS.topicName());
        String channel = heartbeats ? HEARTBEATS : EVENTS;
        (heartbeats ? samples : events).seek(status.topicId(channel), consumer, partitions);
        status.onReading(channel, consumer.assignment().size());
    }

    void stop(@Observes ShutdownEvent stopping) {
        samplesThread.stop();
        eventsThread.stop();
    }
}
