package io.pgbaton.agent.kafka;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.lease.LeaseClock;
import io.pgbaton.agent.state.LeaseState;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.report.PrimaryPosition;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends claims to the decision log when they are due (rule L1c), as plain records outside any transaction. A claim
/// that is lost, or held back by an open transaction, is sent again with a new nonce.
final class ClaimSender implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(ClaimSender.class);

    private static final long POLL_MILLIS = 100;
    private static final long IDLE_MILLIS = 1_000;

    private final AgentProducer producer;
    private final LeaseState leases;
    private final DecisionReader.Listener log;
    private final AgentConfig.Node node;
    private @Nullable PrimaryPosition published;
    private long publishedAt;

    ClaimSender(AgentProducer producer, LeaseState leases, DecisionReader.Listener log, AgentConfig.Node node) {
        this.producer = producer;
        this.leases = leases;
        this.log = log;
        this.node = node;
    }

    @Override
    public void run() {
        boolean prepared = false;
        try {
            while (!Thread.currentThread().isInterrupted()) {
                // Prefetch metadata for the first claim. If a view exists, so does the topic.
                prepared = prepared || (log.view().version() > 0 && producer.prepare(Topic.DECISIONS));
                LeaseClock lease = leases.lease();
                if (lease.claimDue(leases.now()) || isPositionDue(lease)) {
                    claim(lease);
                }
                leases.awaitLeadership(IDLE_MILLIS);
                // Wake up on a new term, so that the first claim of a promotion is sent immediately.
                leases.awaitTerm(POLL_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// A standby that receives no grant requests learns the primary's WAL position only from claims (rule F5b).
    private boolean isPositionDue(LeaseClock lease) {
        PrimaryPosition position = leases.facts().position();
        long now = leases.now();
        return position != null
                && position.supersedes(published)
                && lease.lacksPeerContact(now)
                && now - publishedAt >= leases.rules().claimRetryInterval();
    }

    private void claim(LeaseClock lease) {
        String nonce = UUID.randomUUID().toString();
        PrimaryPosition position = lease.begun() ? leases.facts().position() : null;
        Decision.Claim claim =
                new Decision.Claim(node.cluster(), lease.leadership().view(), lease.term(), node.id(), nonce, position);
        if (!log.upholds(claim)) {
            return; // The claim would be void.
        }
        // Take the time before sending (rule L1c).
        long sentAt = leases.sendTime();
        published = position;
        publishedAt = sentAt;
        leases.change(clock -> clock.term().equals(claim.term()) ? clock.claimSent(nonce, sentAt) : clock);
        byte[] key = node.cluster().name().getBytes(StandardCharsets.UTF_8);
        ProducerRecord<byte[], byte[]> message =
                new ProducerRecord<>(Topic.DECISIONS.topicName(), key, JsonCodec.write(claim));
        CompletableFuture<Void> _ = producer.send(message).whenComplete((_, failure) -> {
            if (failure != null) {
                LOG.debug("Failed to send a claim for term {}: {}", claim.term(), failure.getMessage());
            }
        });
        LOG.debug("Claimed term {} with nonce {}", claim.term(), nonce);
    }
}
