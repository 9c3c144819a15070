package io.pgbaton.agent.kafka;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.contracts.Topic;
import io.pgbaton.kafka.KafkaEndpoint;
import io.pgbaton.kafka.Producers;
import io.pgbaton.kafka.SignedSend;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.errors.RetriableException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The agent's single Kafka producer. It is recreated after a fatal error.
public final class AgentProducer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(AgentProducer.class);

    private final KafkaEndpoint kafka;
    private final String client;
    private volatile Producers.@Nullable Refreshable producer;
    private boolean closed;

    AgentProducer(KafkaEndpoint kafka, String client) {
        this.kafka = kafka;
        this.client = client;
    }

    public static AgentProducer of(AgentConfig config) {
        return new AgentProducer(config.network().kafka(), clientOf(config.node()));
    }

    static String clientOf(AgentConfig.Node node) {
        return "agent-" + node.cluster() + "-" + node.id();
    }

    /// Fetches the metadata of `topic` ahead of the first send. Returns false if Kafka is unavailable.
    public boolean prepare(Topic topic) {
        try {
            List<PartitionInfo> _ = open().producer().partitionsFor(topic.topicName());
            return true;
        } catch (KafkaException | IllegalStateException e) {
            LOG.debug("Cannot fetch the metadata of {} yet: {}", topic.topicName(), e.toString());
            return false;
        }
    }

    /// Sends a record. The future completes when Kafka acknowledges it. An acknowledged record must be valid for
    /// consumers, because a lease depends on it (rule L1).
    CompletableFuture<Void> send(ProducerRecord<byte[], byte[]> message) {
        CompletableFuture<Void> acknowledged = new CompletableFuture<>();
        try {
            Producers.Refreshable open = open();
            SignedSend.send(kafka, open.producer(), message, (_, failure) -> {
                if (failure == null) {
                    acknowledged.complete(null);
                } else {
                    discardWhenBroken(open, failure);
                    acknowledged.completeExceptionally(failure);
                }
            });
        } catch (KafkaException | IllegalStateException e) {
            acknowledged.completeExceptionally(e);
        }
        return acknowledged;
    }

    /// Looks up the partition leaders again, so that the next claim is not sent to a broker that is gone.
    void refreshLeaders() {
        Producers.Refreshable current = producer;
        if (current != null) {
            current.requestRefresh();
        }
    }

    /// Probes the broker port outside the lock, so that an unresponsive broker cannot delay shutdown.
    private Producers.Refreshable open() {
        Producers.Refreshable current = producer;
        if (current != null) {
            return current;
        }
        AgentKafkaSettings.requireBroker(kafka);
        return create();
    }

    private synchronized Producers.Refreshable create() {
        if (closed) {
            throw new IllegalStateException("the agent is shutting down");
        }
        Producers.Refreshable current = producer;
        if (current == null) {
            current = Producers.refreshable(AgentKafkaSettings.producer(kafka, client));
            producer = current;
        }
        return current;
    }

    private synchronized void discardWhenBroken(Producers.Refreshable failed, Exception failure) {
        if (!(failure instanceof RetriableException) && failed == producer) {
            producer = null;
            Thread.ofVirtual().start(() -> failed.producer().close(java.time.Duration.ZERO));
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        Producers.Refreshable current = producer;
        if (current != null) {
            current.producer().close(java.time.Duration.ofSeconds(1));
        }
    }
}
