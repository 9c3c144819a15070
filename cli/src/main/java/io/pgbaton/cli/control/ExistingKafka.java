package io.pgbaton.cli.control;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.contracts.text.PrintableText;
import io.pgbaton.kafka.ClientSettings;
import io.pgbaton.kafka.KafkaEndpoint;
import io.pgbaton.kafka.KafkaErrors;
import io.pgbaton.kafka.PlaintextPortCheck;
import io.pgbaton.topics.TopicCheck;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthorizationException;

/// The Kafka cluster of `init --kafka`.
record ExistingKafka(Session session, KafkaEndpoint endpoint) {

    private static final Duration CONNECT_TIMEOUT = Duration.ofMinutes(1);

    /// Prints the problems of the topics, and fails if one is unsafe.
    void checkTopics() {
        TopicCheck.Result result = check();
        result.warnings().forEach(warning -> session.progress("warning: " + PrintableText.of(warning)));
        if (!result.refusals().isEmpty()) {
            session.print("Send this request to the team that runs Kafka at " + endpoint.bootstrapServers() + ":");
            session.print(
                    "  pgbaton stores its PostgreSQL failover decisions in the topics below. Please create or change them as follows,");
            session.print("  or allow these settings in the topic policy.");
            result.refusals().forEach(refusal -> session.print("  - " + PrintableText.of(refusal)));
            throw CommandFailed.badConfig("the topics would be unsafe or missing, as the request above describes");
        }
    }

    private TopicCheck.Result check() {
        Map<String, Object> settings = ClientSettings.admin(endpoint, "pgbaton-init");
        settings.put(CommonClientConfigs.DEFAULT_API_TIMEOUT_MS_CONFIG, (int) CONNECT_TIMEOUT.toMillis());
        PlaintextPortCheck.problem(endpoint, "").ifPresent(problem -> {
            throw CommandFailed.badConfig(problem);
        });
        try (Admin admin = Admin.create(settings)) {
            return TopicCheck.run(admin);
        } catch (ExecutionException | KafkaException e) {
            boolean denied = KafkaErrors.find(e, AuthorizationException.class).isPresent();
            throw new CommandFailed(
                    ExitCode.CONNECTION,
                    KafkaErrors.describe(e)
                            + (denied
                                    ? " (ask the team that runs Kafka for the ACLs in docs/installation/kafka.md)"
                                    : ""));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CommandFailed(ExitCode.INTERNAL, "interrupted");
        }
    }
}
