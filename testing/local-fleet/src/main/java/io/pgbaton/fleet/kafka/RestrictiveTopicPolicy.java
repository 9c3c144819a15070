package io.pgbaton.fleet.kafka;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.server.policy.CreateTopicPolicy;

/// A topic policy as a central Kafka team might have it: few settings, a limited retention and no explicit placement.
/// Kafka's internal topics are exempt.
public final class RestrictiveTopicPolicy implements CreateTopicPolicy {

    private static final Set<String> ALLOWED =
            Set.of("cleanup.policy", "message.timestamp.type", "min.insync.replicas", "retention.ms");
    private static final long MAX_RETENTION_MILLIS = Duration.ofDays(7).toMillis();

    @Override
    public void validate(RequestMetadata request) {
        if (request.topic().startsWith("__")) {
            return;
        }
        Map<String, String> settings = request.configs();
        if (!ALLOWED.containsAll(settings.keySet())
                || !settings.containsKey("min.insync.replicas")
                || Long.parseLong(settings.getOrDefault("retention.ms", "0")) > MAX_RETENTION_MILLIS
                || request.replicasAssignments() != null) {
            throw new PolicyViolationException("The topic violates the company's rules");
        }
    }

    @Override
    public void configure(Map<String, ?> settings) {}

    @Override
    public void close() {}
}
