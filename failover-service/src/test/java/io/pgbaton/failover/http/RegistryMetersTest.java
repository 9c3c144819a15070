package io.pgbaton.failover.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.prometheus.PrometheusConfig;
import io.micrometer.prometheus.PrometheusMeterRegistry;
import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.failover.instance.FailoverThread;
import io.pgbaton.failover.kafka.KafkaSettings;
import io.pgbaton.failover.script.World;
import io.pgbaton.fleet.access.MetricsReference;
import io.pgbaton.fleet.access.Promtool;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.kafka.KafkaEndpoint;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/// Uses the deprecated registry because Quarkus provides no newer one.
@SuppressWarnings("deprecation")
class RegistryMetersTest {

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final List<ClusterEvent> forwarded = new ArrayList<>();
    private final RegistryMeters meters = new RegistryMeters(registry, forwarded::add);

    private double millisOf(String phase) {
        return registry.get("pgbaton.failover.phase")
                .tag("phase", phase)
                .timer()
                .totalTime(TimeUnit.MILLISECONDS);
    }

    private static ClusterEvent promoted(Map<String, String> data) {
        return new ClusterEvent(
                "e1",
                Instant.EPOCH,
                new ClusterId("orders"),
                new ClusterEvent.Subject(EventKind.FAILOVER_PROMOTE.wireName(), null, new Term(2), null),
                new ClusterEvent.Outcome(true, Severity.INFO, "", data));
    }

    @Test
    void recordsWaitForFirstResponseAsSeparatePhase() {
        meters.eventStored(
                promoted(Map.of("frozen_ms", "20", "answered_ms", "61", "decided_ms", "63", "promoted_ms", "90")));

        assertThat(millisOf("answered")).isEqualTo(41);
        assertThat(millisOf("decided")).isEqualTo(2);
        assertThat(registry.get("pgbaton.failover.duration").timer().totalTime(TimeUnit.MILLISECONDS))
                .isEqualTo(90);
        assertThat(forwarded).hasSize(1);
    }

    /// The metrics match docs/reference/metrics.md and pass promtool's checks.
    @Test
    void registersAllDocumentedMetricsAtStartup() {
        meters.watch(new FailoverThread(
                new KafkaSettings(KafkaEndpoint.plain(FreePort.closedAddress()), 2),
                World.RULES,
                meters,
                new FailoverThread.Origin(InstantSource.system(), "nobody")));
        String metrics = registry.scrape();

        assertThat(metrics).contains("pgbaton_failover_phase_seconds_bucket{phase=\"promoted\",le=\"0.25\",} 0.0");
        assertThat(Promtool.problems(metrics)).isEmpty();
        assertThat(MetricsReference.difference("failover", metrics)).isEmpty();
    }
}
