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
    private final Decoder<ClusterView> views;
    private final Decoder<Report> reports;
    private final Decoder<ClusterEvent> events;
    private final ChannelThread viewsThread = new ChannelThread(VIEWS);
    private final ChannelThread reportsThread = new ChannelThread(HEARTBEATS);
    private final ChannelThread eventsThread = new ChannelThread(EVENTS);

    LiveChannels(LiveFleet fleet, MeterRegistry metrics) {
        this.fleet = fleet;
        this.views = new Decoder<>(Topic.VIEWS, LIVE, ClusterView.class, metrics, LOG::warn);
        // The history channels log malformed records.
        this.reports = new Decoder<>(Topic.HEARTBEATS, LIVE, Report.class, metrics, _ -> {});
        this.events = new Decoder<>(Topic.EVENTS, LIVE, ClusterEvent.class, metrics, _ -> {});
    }

    @Incoming(VIEWS)
    Uni<Void> views(ConsumerRecords<byte[], byte[]> read) {
        return viewsThread.take(() ->
                read.forEach(entry -> views.read(entry, view -> fleet.fold(view, entry.partition(), entry.offset()))));
    }

    @Incoming(HEARTBEATS)
    Uni<Void> heartbeats(ConsumerRecords<byte[], byte[]> read) {
        return reportsThread.take(() ->
                read.forEach(entry -> reports.read(entry, report -> fleet.fold(report, Decoder.stamped(entry)))));
    }

    @Incoming(EVENTS)
    Uni<Void> events(ConsumerRecords<byte[], byte[]> read) {
        return eventsThread.take(() ->
                read.forEach(entry -> events.read(entry, event -> fleet.fold(event.loggedAt(Decoder.stamped(entry))))));
    }

    void end(@Observes ShutdownEvent stopping) {
        viewsThread.end();
        reportsThread.end();
        eventsThread.end();
    }
}
