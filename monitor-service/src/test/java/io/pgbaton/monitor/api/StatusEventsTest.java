package io.pgbaton.monitor.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.fleet.Obstacle;
import io.pgbaton.monitor.fixture.Views;
import io.pgbaton.monitor.history.History;
import io.pgbaton.monitor.history.table.StoredOffsets.Span;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The events are only in the history database, like those from before the start of the monitor.
@QuarkusTest
@QuarkusTestResource(SharedKafkaAndHistory.class)
@Tag("monitor")
class StatusEventsTest extends MonitorApiTestBase {

    @Inject
    @SuppressWarnings("NullAway.Init")
    History history;

    private Instant logged = Instant.now().minusSeconds(600);

    @Test
    void obstacleFollowsTheHistory() throws InterruptedException {
        ClusterView steady = Views.steady("missed-obstacle", 1, 2);
        Phase election = new Phase.Freezing(steady.term().next(), Reason.PRIMARY_SILENT, false, null);
        ClusterView view = Views.of("missed-obstacle", 1, 2, election);
        Obstacle waiting = Obstacle.of(Reason.NO_CANDIDATE, "every promotion failed", false, "Repair n2", null);
        store(view, EventKind.PROMOTE_ERROR, waiting.facts());
        store(view, EventKind.PROMOTE_ERROR, Map.of());
        publisher.publish(view);
        publisher.flush();

        awaitText("missed-obstacle", "Repair n2.");

        store(view, EventKind.FAILOVER_PROMOTE, Map.of());
        awaitText("missed-obstacle", "Follow its progress");
    }

    @Test
    void degradedSynchronousReplicationIsFound() throws InterruptedException {
        ClusterView view = Views.steady("missed-degradation", 1, 1)
                .with(ClusterPolicy.NONE.with(new ClusterPolicy.Synchronous(0, List.of())));
        store(view, EventKind.SYNCHRONOUS_CHANGED, Map.of());
        store(view, EventKind.SYNCHRONOUS_DEGRADED, Map.of());
        publisher.publish(view);
        publisher.flush();

        awaitText("missed-degradation/readiness", "synchronous_degraded");
    }

    private void store(ClusterView view, EventKind kind, Map<String, String> data) throws InterruptedException {
        logged = logged.plusSeconds(1);
        ClusterEvent event = new ClusterEvent(
                UUID.randomUUID().toString(),
                logged,
                view.cluster(),
                new ClusterEvent.Subject(kind.wireName(), null, view.term(), null),
                new ClusterEvent.Outcome(false, kind.severity(), "", data));
        history.storeEvents(List.of(event), Span.NONE);
    }

    private void awaitText(String path, String text) {
        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(get("/api/v1/clusters/" + path).body()).contains(text));
    }
}
