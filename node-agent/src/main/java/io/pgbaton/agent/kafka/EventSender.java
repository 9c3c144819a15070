package io.pgbaton.agent.kafka;

import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.report.Events;
import io.pgbaton.agent.state.DurableNodeState;
import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.json.CloudEvents;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.text.Labels;
import io.pgbaton.contracts.text.Traceparent;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends events in order and retries each until Kafka acknowledges it. Retries keep the event ID.
final class EventSender implements Events, Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(EventSender.class);
    private static final int BACKLOG = 1_000;
    private static final long ACK_TIMEOUT_MILLIS = 3_000;
    private static final long MAX_BACKOFF_MILLIS = 5_000;

    /// Events that are steps of a primary change and belong to its trace.
    private static final Set<EventKind> TRACED_KINDS = EnumSet.of(
            EventKind.NODE_FENCED,
            EventKind.STANDBY_PROMOTE,
            EventKind.PROMOTE_ERROR,
            EventKind.FAILOVER_FOLLOW,
            EventKind.STANDBY_FOLLOW,
            EventKind.NODE_REJOIN);

    private final AgentProducer producer;
    private final AgentConfig.Node node;
    private final DurableNodeState durable;
    private final Supplier<ClusterView> view;
    private final Clock clock;
    private final BlockingDeque<ClusterEvent> backlog = new LinkedBlockingDeque<>(BACKLOG);
    private final List<Runnable> afterDelivery = new ArrayList<>();
    private int unacknowledged;
    private volatile long dropped;
    private volatile int inFlight;

    EventSender(
            AgentProducer producer,
            AgentConfig.Node node,
            DurableNodeState durable,
            Supplier<ClusterView> view,
            Clock clock) {
        this.producer = producer;
        this.node = node;
        this.durable = durable;
        this.view = view;
        this.clock = clock;
    }

    @Override
    public void emit(EventKind kind, Content content) {
        announce(UUID.randomUUID(), kind, content);
    }

    @Override
    public void emit(EventKind kind, String occurrence, Content content) {
        String fact = String.join("/", node.cluster().name(), node.id().toString(), kind.wireName(), occurrence);
        announce(UUID.nameUUIDFromBytes(fact.getBytes(StandardCharsets.UTF_8)), kind, content);
    }

    private synchronized void announce(UUID id, EventKind kind, Content content) {
        ClusterView currentView = view.get();
        Map<String, String> data = new HashMap<>(dataWithTrace(kind, content, currentView));
        data.put("node_name", node.name());
        ClusterEvent event = new ClusterEvent(
                        id.toString(),
                        clock.instant(),
                        node.cluster(),
                        new ClusterEvent.Subject(
                                kind.wireName(), node.id(), durable.current().term(), null),
                        new ClusterEvent.Outcome(content.successful(), content.severity(kind), content.details(), data))
                .labelled(Labels.merged(List.of(node.labels(), currentView.labels())));
        if (backlog.offerLast(event)) {
            unacknowledged++;
        } else {
            if (dropped == 0) {
                LOG.error(
                        "The event queue is full ({} events are waiting for Kafka); dropping further events, starting with {}",
                        BACKLOG,
                        kind);
            }
            dropped = dropped + 1;
        }
    }

    @Override
    public synchronized void afterDelivery(Runnable action) {
        if (unacknowledged == 0) {
            action.run();
        } else {
            afterDelivery.add(action);
        }
    }

    /// Counts one acknowledgement and returns the actions that are due.
    private synchronized List<Runnable> acknowledged() {
        if (--unacknowledged > 0) {
            return List.of();
        }
        List<Runnable> due = List.copyOf(afterDelivery);
        afterDelivery.clear();
        return due;
    }

    /// Returns the event data, with the view's trace context added if the event is a step of a primary change.
    static Map<String, String> dataWithTrace(EventKind kind, Content content, ClusterView currentView) {
        String trace = currentView.traceparent();
        if (trace == null || !TRACED_KINDS.contains(kind)) {
            return content.data();
        }
        Map<String, String> data = new HashMap<>(content.data());
        data.put(Traceparent.NAME, trace);
        return data;
    }

    @Override
    public void run() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                ClusterEvent event = backlog.takeFirst();
                inFlight = 1;
                sendUntilAcknowledged(event);
                acknowledged().forEach(Runnable::run);
                inFlight = 0;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void sendUntilAcknowledged(ClusterEvent event) throws InterruptedException {
        long pause = 100;
        while (!trySend(event)) {
            Pause.millis(pause);
            if (Thread.currentThread().isInterrupted()) {
                backlog.offerFirst(event);
                throw new InterruptedException();
            }
            pause = Math.min(MAX_BACKOFF_MILLIS, pause * 2);
        }
    }

    private boolean trySend(ClusterEvent event) throws InterruptedException {
        byte[] key = event.cluster().name().getBytes(StandardCharsets.UTF_8);
        ProducerRecord<byte[], byte[]> message =
                new ProducerRecord<>(Topic.EVENTS.topicName(), key, JsonCodec.write(event));
        CloudEvents.kafkaHeaders(event)
                .forEach((name, value) -> message.headers().add(name, value.getBytes(StandardCharsets.UTF_8)));
        try {
            producer.send(message).get(ACK_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
            return true;
        } catch (ExecutionException | TimeoutException e) {
            return false;
        }
    }

    /// Returns the number of events that Kafka has not acknowledged.
    int pendingCount() {
        return backlog.size() + inFlight;
    }

    long droppedCount() {
        return dropped;
    }
}
