package io.pgbaton.notifier.config;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import io.smallrye.config.WithName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The `pgbaton.notifier.*` settings.
@ConfigMapping(prefix = "pgbaton.notifier")
public interface NotifierConfig {

    /// Kafka bootstrap servers. Defaults to `pgbaton.bus`.
    String bus();

    /// Path of the subscriptions file. The default is `subscriptions.yaml`. The notifier reloads the file when it
    /// changes.
    String subscriptions();

    /// Directory for state that this instance keeps across restarts. Defaults to the directory of the subscriptions
    /// file.
    Optional<String> state();

    /// Kafka consumer group. All notifiers of a fleet must use the same group.
    @WithDefault("pgbaton-notifier")
    String group();

    /// Name under which this instance claims deliveries in the delivery log. It must be stable across restarts. A
    /// leading `auto` is replaced by the host name. The default is `auto:PORT`.
    String instance();

    /// Maximum age of events that are still notified when the consumer group starts for the first time.
    @WithDefault("10m")
    Duration lookBack();

    /// Timeout for one delivery attempt.
    @WithDefault("15s")
    Duration timeout();

    /// Retention of completed deliveries in the delivery log. The default equals the retention of events in Kafka.
    @WithDefault("30d")
    Duration keep();

    Retry retry();

    Incident incident();

    Alerts alerts();

    /// Maximum number of deliveries held in memory while the history database is unavailable (about 2 KiB each).
    @WithName("memory-limit")
    @WithDefault("5000")
    int memoryLimit();

    /// Delays that suppress short-lived incidents. A lost primary and its replacement are always notified
    /// immediately.
    interface Incident {

        /// How long a problem must last before a notification is sent. For a detached standby, the time is three
        /// times as long.
        @WithDefault("10s")
        Duration grace();

        /// How long a problem must stay cleared before the resolved notification is sent.
        @WithDefault("1m")
        Duration settle();
    }

    /// Intervals for Alertmanager receivers.
    interface Alerts {

        /// Interval at which firing alerts are re-sent. Alertmanager loses its alerts when it restarts.
        @WithDefault("1m")
        Duration repeat();

        /// Interval at which silences are synchronized with Alertmanager.
        @WithDefault("10s")
        Duration silences();
    }

    interface Retry {

        /// Delay before each delivery attempt. After the last attempt fails, the delivery goes to the
        /// dead-letter topic.
        @WithDefault("0s,5s,30s,2m,10m,30m,2h,5h,10h,14h,20h,24h")
        List<Duration> waits();

        /// Maximum random jitter added to a delay, as a fraction from 0 to 1.
        @WithDefault("0.1")
        double jitter();

        /// Maximum number of concurrent deliveries to one receiver.
        @WithDefault("16")
        int perTarget();

        /// Number of consecutive failures that opens a receiver's circuit breaker.
        @WithDefault("5")
        int breakerFailures();

        /// How long the circuit breaker initially stays open. The pause doubles after each failure, up to 5
        /// minutes.
        @WithDefault("15s")
        Duration breakerPause();

        /// How long an undelivered message blocks later messages for the same cluster and receiver.
        @WithDefault("2m")
        Duration holdBack();
    }
}
