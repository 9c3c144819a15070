package io.pgbaton.agent.kafka;

import io.pgbaton.agent.lease.LeaseClock;
import io.pgbaton.agent.report.Reports;
import io.pgbaton.agent.state.LeaseState;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.PrimaryPosition;
import io.pgbaton.contracts.report.Report;
import io.pgbaton.kafka.KafkaErrors;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends reports on a dedicated thread, because the producer can block while Kafka is unavailable and fencing must
/// not wait for it. If the queue is full, the oldest report is dropped.
final class ReportSender implements Reports, Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(ReportSender.class);
    private static final int QUEUE_CAPACITY = 64;

    private final AgentProducer producer;
    private final String bootstrap;
    private final LeaseState leases;
    private final BlockingQueue<Report> queue = new ArrayBlockingQueue<>(QUEUE_CAPACITY);
    private final AtomicLong acknowledged = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();
    private final AtomicBoolean descriptionLost = new AtomicBoolean();
    private volatile long lastAcknowledged = System.nanoTime();
    private volatile boolean acknowledging = true;

    ReportSender(AgentProducer producer, String bootstrap, LeaseState leases) {
        this.producer = producer;
        this.bootstrap = bootstrap;
        this.leases = leases;
    }

    @Override
    public void report(Report report) {
        if (report instanceof Heartbeat heartbeat && leases.lease().begun()) {
            PrimaryPosition.of(heartbeat).ifPresent(leases.facts()::notePosition);
        }
        while (!queue.offer(report)) {
            noteLoss(queue.poll());
        }
    }

    @Override
    public boolean takeLostDescription() {
        return acknowledging && descriptionLost.getAndSet(false);
    }

    private void noteLoss(@Nullable Report report) {
        if (report instanceof NodeDescribed) {
            descriptionLost.set(true);
        }
    }

    @Override
    public void run() {
        // A restarted agent has little lease time left, so connect while the first heartbeat is being built.
        producer.prepare(Topic.HEARTBEATS);
        try {
            while (!Thread.currentThread().isInterrupted()) {
                send(queue.take());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void send(Report report) {
        if (report instanceof FreezeAnswer) {
            // A claim may follow.
            producer.refreshLeaders();
        }
        long sentAt = System.nanoTime();
        // Take the time before sending (rule L1).
        long leasedFrom = leases.sendTime();
        byte[] key = report.cluster().name().getBytes(StandardCharsets.UTF_8);
        ProducerRecord<byte[], byte[]> message =
                new ProducerRecord<>(Topic.HEARTBEATS.topicName(), key, JsonCodec.write(report));
        CompletableFuture<Void> _ = producer.send(message).whenComplete((_, failure) -> {
            if (failure == null) {
                renew(report, leasedFrom);
                acknowledged(report, sentAt);
            } else {
                onFailure(failure);
                noteLoss(report);
            }
        });
    }

    /// Renews the lease for every acknowledged heartbeat of the current term, in any order (rule L1).
    private void renew(Report report, long sentAt) {
        if (report instanceof Heartbeat heartbeat) {
            leases.acknowledged(
                    new LeaseClock.SentHeartbeat(heartbeat.standing().term(), sentAt));
        }
    }

    private void acknowledged(Report report, long sentAt) {
        acknowledged.incrementAndGet();
        if (report instanceof Heartbeat && sentAt - lastAcknowledged > 0) {
            lastAcknowledged = sentAt;
        }
        if (!acknowledging) {
            acknowledging = true;
            producer.refreshLeaders();
            LOG.info("Kafka at {} is acknowledging heartbeats again", bootstrap);
        }
    }

    private void onFailure(Throwable failure) {
        failed.incrementAndGet();
        if (acknowledging) {
            acknowledging = false;
            LOG.warn("Failed to send heartbeats to Kafka at {}: {}", bootstrap, KafkaErrors.describe(failure));
        }
    }

    boolean isIdle() {
        return queue.isEmpty();
    }

    /// Returns the time since the last acknowledged heartbeat was sent.
    long ackAgeMillis() {
        return (System.nanoTime() - lastAcknowledged) / 1_000_000;
    }

    long acknowledgedCount() {
        return acknowledged.get();
    }

    long failedCount() {
        return failed.get();
    }
}
