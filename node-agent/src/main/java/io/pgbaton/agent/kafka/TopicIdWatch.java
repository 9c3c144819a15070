package io.pgbaton.agent.kafka;

import io.pgbaton.contracts.Topic;
import io.pgbaton.kafka.ClientSettings;
import io.pgbaton.kafka.ClockWatch;
import io.pgbaton.kafka.KafkaEndpoint;
import io.pgbaton.kafka.KafkaErrors;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Detects a new decision log by its topic ID (rule O6). A consumer does not: it keeps its offset when the new log has
/// already grown past it.
///
/// The ID is read once after the start, and again after heartbeats have failed, because Kafka cannot be emptied or
/// replaced without that. The admin client is closed in between, so it holds no broker connection.
final class TopicIdWatch {

    private static final Logger LOG = LoggerFactory.getLogger(TopicIdWatch.class);
    static final long CHECK_EVERY_MILLIS = 5_000;

    private final KafkaEndpoint kafka;
    private final String client;

    private final ReportSender reports;
    private final DecisionReader reader;
    private @Nullable Uuid known;
    private long checkedAtFailures;
    private long checkedAtRestarts;
    /// The first run leaves the CPU to the startup of the agent.
    private boolean started;

    TopicIdWatch(KafkaEndpoint kafka, String client, ReportSender reports, DecisionReader reader) {
        this.kafka = kafka;
        this.client = client;

        this.reports = reports;
        this.reader = reader;
    }

    void update() throws InterruptedException {

        long failures = reports.failedCount();
        long restarts = reader.restarts();
        if (restarts != checkedAtRestarts) {
            // The reader has already detected the new topic and must not read it twice.
            checkedAtRestarts = restarts;
            known = null;
        }
        if (started
                && (known == null || failures != checkedAtFailures)
                && reports.ackAgeMillis() < CHECK_EVERY_MILLIS
                && check()) {
            checkedAtFailures = failures;
        }
        started = true;
    }

    private boolean check() throws InterruptedException {
        String topic = Topic.DECISIONS.topicName();
        try (Admin admin = Admin.create(ClientSettings.admin(kafka, client));
                var _ = ClockWatch.of(admin)) {
            Uuid id = Objects.requireNonNull(admin.describeTopics(List.of(topic))
                            .allTopicNames()
                            .get()
                            .get(topic))
                    .topicId();
            if (known != null && !known.equals(id) && reader.restarts() == checkedAtRestarts) {
                LOG.warn("Topic {} was recreated: its ID changed from {} to {}.", topic, known, id);
                reader.reopen();
            }
            if (known == null) {
                LOG.info("Topic {} has ID {}.", topic, id);
            }
            known = id;
            return true;
        } catch (ExecutionException | KafkaException e) {
            LOG.debug("Failed to read the ID of topic {}: {}", topic, KafkaErrors.describe(e));
            return false;
        }
    }
}
