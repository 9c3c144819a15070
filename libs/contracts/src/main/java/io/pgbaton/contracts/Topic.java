package io.pgbaton.contracts;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// The Kafka topics and their required settings. All topics are keyed by cluster and have the same partition count,
/// so that one service instance receives all records of a cluster.
public enum Topic {
    HEARTBEATS("pgbaton.heartbeats", Optional.of(Duration.ofHours(1))),
    EVENTS("pgbaton.events", Optional.of(Duration.ofDays(30))),
    DECISIONS("pgbaton.decisions", Optional.of(Duration.ofDays(14))),
    /// A compacted topic with the latest view of each cluster, for consumers that make no safety-critical
    /// decisions.
    VIEWS("pgbaton.views", Optional.empty()),
    REQUESTS("pgbaton.requests", Optional.of(Duration.ofDays(7))),
    /// Notifications that could not be delivered.
    DEAD_LETTERS("pgbaton.dead-letters", Optional.of(Duration.ofDays(30)));

    /// The partition count must not change after the topics are created: clusters would move between partitions and
    /// their records would lose their order.
    public static final int DEFAULT_PARTITIONS = 24;

    private final String topicName;
    private final Optional<Duration> retention;

    Topic(String topicName, Optional<Duration> retention) {
        this.topicName = topicName;
        this.retention = retention;
    }

    public String topicName() {
        return topicName;
    }

    /// Returns the Kafka topic settings. `min.insync.replicas` is omitted because it depends on the replication
    /// factor.
    public Map<String, String> settings() {
        Map<String, String> settings = new HashMap<>();
        settings.put("cleanup.policy", retention.isPresent() ? "delete" : "compact");
        retention.ifPresent(duration -> settings.put("retention.ms", Long.toString(duration.toMillis())));
        // the broker must not reject records from a host whose clock is ahead
        settings.put("message.timestamp.type", "LogAppendTime");
        settings.put("unclean.leader.election.enable", "false");
        if (this == DECISIONS) {
            // a broker-wide size limit must not delete the current views
            settings.put("retention.bytes", "-1");
        }
        if (this == HEARTBEATS) {
            // Kafka deletes only closed segments, and by default closes one after a week
            settings.put("segment.ms", Long.toString(Duration.ofMinutes(10).toMillis()));
        }
        return Map.copyOf(settings);
    }

    /// Whether a single broker must write each record to disk before it acknowledges it.
    public boolean needsFlush() {
        return this == DECISIONS || this == REQUESTS;
    }
}
