package io.pgbaton.monitor.kafka;

import io.micrometer.core.instrument.MeterRegistry;
import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.report.Report;
import io.pgbaton.monitor.live.LiveFleet;
import io.quarkus.runtime.ShutdownEvent;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Feeds the in-memory fleet state from Kafka. Every monitor reads all partitions and commits no offsets.
@ApplicationScoped
class LiveChannels {

    static final String VIEWS = "live-views";
    static final String HEARTBEATS = "live-heartbeats";
    static final String EVENTS = "live-events";

    private static final Logger LOG = LoggerFactory.getLogger(LiveChannels.class);
    private static final String LIVE = "live-";

    private final LiveFleet fleet;
    private final MeteredDecoder<ClusterView> views;
    private final MeteredDecoder<Report> reports;
    private final MeteredDecoder<ClusterEvent> events;
    private final ChannelThread viewsThread = new ChannelThread(VIEWS);
    private final ChannelThread reportsThread = new ChannelThread(HEARTBEATS);
    private final ChannelThread eventsThread = new ChannelThread(EVENTS);

    LiveChannels(LiveFleet fleet, MeterRegistry metrics) {
        this.fleet = fleet;
        this.views = new MeteredDecoder<>(Topic.VIEWS, LIVE, ClusterView.class, metrics, LOG::warn);
        // The history channels log malformed records.
        this.reports = new MeteredDecoder<>(Topic.HEARTBEATS, LIVE, Report.class, metrics, _ -> {});
        this.events = new MeteredDecoder<>(Topic.EVENTS, LIVE, ClusterEvent.class, metrics, _ -> {});
    }

    @Incoming(VIEWS)
    Uni<Void> views(ConsumerRecords<byte[], byte[]> batch) {
        return viewsThread.submit(() -> batch.forEach(
                entry -> views.read(entry, view -> fleet.apply(view, entry.partition(), entry.offset()))));
    }

    @Incoming(HEARTBEATS)
    Uni<Void> heartbeats(ConsumerRecords<byte[], byte[]> batch) {
        return reportsThread.submit(() -> batch.forEach(
                entry -> reports.read(entry, report -> fleet.apply(report, MeteredDecoder.timestamp(entry)))));
    }

    @Incoming(EVENTS)
    Uni<Void> events(ConsumerRecords<byte[], byte[]> batch) {
        return eventsThread.submit(() -> batch.forEach(
                entry -> events.read(entry, event -> fleet.apply(event.loggedAt(MeteredDecoder.timestamp(entry))))));
    }

    void stop(@Observes ShutdownEvent stopping) {
        viewsThread.stop();
        reportsThread.stop();
        eventsThread.stop();
    }
}
