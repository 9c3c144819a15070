package io.pgbaton.failover.http;

import io.pgbaton.failover.decide.state.FailoverRules;
import io.pgbaton.failover.decide.state.SynchronousRules;
import io.pgbaton.service.ServiceCredentials;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import io.smallrye.config.WithName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/// The failover service's settings, under the prefix `pgbaton`.
@ConfigMapping(prefix = "pgbaton")
interface FailoverConfig {

    /// Kafka bootstrap servers as comma-separated `host:port` pairs. The default is `127.0.0.1:9092`.
    @WithDefault(ServiceCredentials.DEFAULT_BOOTSTRAP_SERVERS)
    String bus();

    /// Kafka client settings; see "Kafka client settings".
    Map<String, String> kafka();

    Topics topics();

    /// Read by the shared HTTP code. It is declared here because unmapped settings are rejected.
    Http http();

    Failover failover();

    Traces traces();

    interface Traces {
        /// The address of the OpenTelemetry collector, as `http://HOST:4318`. Tracing is disabled if it is not
        /// set.
        Optional<String> endpoint();

        /// HTTP headers to send to the collector, such as `authorization`.
        Map<String, String> headers();
    }

    interface Http {
        /// The host names under which clients reach this service, other than the host's own name. Requests for
        /// any other name are rejected.
        Optional<List<String>> hosts();
    }

    interface Topics {
        /// The partition count of new topics. It does not change existing topics. Range: 1 to 1000.
        @WithDefault("24")
        int partitions();

        /// The replication factor of new topics. The default is 3, or the size of a smaller Kafka cluster.
        /// Range: 1 to 9.
        @WithName("replication-factor")
        OptionalInt replicationFactor();
    }

    interface Failover {
        /// How long a primary may accept writes without a lease renewal. The agents must use the same value. At
        /// least 100ms.
        @WithDefault("3s")
        Duration lease();

        /// How long a primary keeps its lease on grants from a majority while Kafka is unavailable. Zero
        /// disables the grace period and standalone operation. At most 1h.
        @WithName("lease-grace")
        @WithDefault("30s")
        Duration leaseGrace();

        /// The maximum relative drift between two monotonic clocks. 0.01 is one percent. Range: 0 to 0.5.
        @WithDefault("0.01")
        double drift();

        /// How long an election waits for the remaining standbys when at least one has responded.
        @WithName("election-timeout")
        @WithDefault("500ms")
        Duration electionTimeout();

        /// How long a promotion may make no progress before a new election opens.
        @WithName("promotion-timeout")
        @WithDefault("30s")
        Duration promotionTimeout();

        /// How long a switchover waits for the primary to shut down, unless its checkpoint makes progress.
        @WithName("switchover-timeout")
        @WithDefault("60s")
        Duration switchoverTimeout();

        /// A standby with more lag than this is not promoted automatically.
        @WithName("maximum-lag")
        @WithDefault("16MiB")
        String maximumLag();

        /// Within this interval of an unacknowledged failover, a failed primary is restarted in place if possible.
        @WithName("minimum-failover-interval")
        @WithDefault("10m")
        Duration minimumFailoverInterval();

        /// Whether a standby takes over within `minimum-failover-interval` if the primary is unreachable or does not
        /// restart within 10 s. If false, that failover requires an acknowledgment.
        @WithName("failover-when-primary-gone")
        @WithDefault("true")
        boolean failoverWhenPrimaryGone();

        /// A switchover is refused, unless forced, while more WAL segments than this are waiting to be
        /// archived.
        @WithName("switchover-archive-ready")
        @WithDefault("128")
        long switchoverArchiveReady();

        /// A switchover is refused, unless forced, while a transaction on the primary is older than this.
        @WithName("switchover-oldest-transaction")
        @WithDefault("60s")
        Duration switchoverOldestTransaction();

        /// A switchover is refused, unless forced, if the new primary has less free disk space for WAL than
        /// this.
        @WithName("switchover-spare-wal")
        @WithDefault("256MiB")
        String switchoverSpareWal();

        /// How long the copy of the old primary's WAL tail may make no progress.
        @WithName("tail-rescue-timeout")
        @WithDefault("2s")
        Duration tailRescueTimeout();

        /// What to do when the WAL tail of a crashed primary cannot be fetched from its host: `promote` the
        /// standby without it, or `restart` the old primary and choose it again.
        @WithName("on-server-crash")
        @WithDefault("promote")
        FailoverRules.OnServerCrash onServerCrash();

        /// Whether commits wait for standbys: `off`, `on`, `strict`. With `off`, pgbaton does not change
        /// `synchronous_standby_names`.
        @WithName("synchronous-mode")
        @WithDefault("off")
        SynchronousRules.Mode synchronousMode();

        /// The number of standbys that must confirm a commit. At least 1.
        @WithName("synchronous-standbys")
        @WithDefault("1")
        int synchronousStandbys();

        /// Per-cluster overrides, by cluster name.
        Map<String, ClusterOverrides> clusters();
    }

    /// The settings that can be overridden for one cluster.
    interface ClusterOverrides {
        /// Overrides `synchronous-mode` for the cluster NAME.
        @WithName("synchronous-mode")
        Optional<SynchronousRules.Mode> synchronousMode();

        /// Overrides `synchronous-standbys` for the cluster NAME.
        @WithName("synchronous-standbys")
        Optional<Integer> synchronousStandbys();
    }
}
