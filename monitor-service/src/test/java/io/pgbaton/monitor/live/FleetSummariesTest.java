package io.pgbaton.monitor.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.fleet.ClusterStatus.Health;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.monitor.diagnose.FailoverParameters;
import io.pgbaton.monitor.fixture.Node;
import io.pgbaton.monitor.fixture.Views;
import io.pgbaton.monitor.fleet.FindingThresholds;
import io.pgbaton.monitor.fleet.FleetPicture;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests summaries of 1,000 two-node clusters, refreshed explicitly.
class FleetSummariesTest {

    private static final Instant NOW = Instant.parse("2026-11-23T04:00:00Z");
    private static final long MB = 1L << 20;
    private static final int CLUSTERS = 1_000;

    private final FleetPicture picture = new FleetPicture(FindingThresholds.DEFAULTS);
    private final FleetSummaries summaries =
            new FleetSummaries(new LiveFleet(FindingThresholds.DEFAULTS), FailoverParameters.DEFAULTS);
    private long beat;

    FleetSummariesTest() {
        for (int number = 0; number < CLUSTERS; number++) {
            picture.apply(Views.steady(name(number), 1, 2));
            picture.apply(Node.of(name(number), 1).described(), NOW);
            sendHeartbeats(name(number), 0);
        }
        summaries.refresh(picture.clusters(), NOW);
    }

    private static String name(int number) {
        return "c" + (CLUSTERS + number);
    }

    private void sendHeartbeats(String cluster, long lag) {
        beat++;
        picture.apply(Node.of(cluster, 1).primary(beat, 100 * MB), NOW);
        picture.apply(Node.of(cluster, 2).standby(beat, 1, 100 * MB - lag, 100 * MB - lag), NOW);
    }

    private List<String> changedSince(long edition) {
        summaries.refresh(picture.clusters(), NOW);
        return summaries.current().changedSince(edition).stream()
                .map(summary -> summary.cluster().name())
                .toList();
    }

    /// Otherwise a stream would treat the old status as current and never send the new one.
    @Test
    void summariesAreConsistentWithStatusInSnapshot() {
        ClusterId orders = new ClusterId("orders");
        LiveFleet fleet = new LiveFleet(FindingThresholds.DEFAULTS);
        FleetSummaries all = new FleetSummaries(fleet, FailoverParameters.DEFAULTS);
        fleet.apply(Views.steady("orders", 1, 2), 0, 0);
        all.refresh(fleet.clusters(), fleet.instant());

        FleetTick beat = new FleetTick(1, fleet, List.of());
        FleetSummaries.Edition first = beat.summaries(all);
        assertThat(beat.status(orders)).isPresent();
        fleet.apply(Views.steady("orders", 1, 3), 0, 1);
        all.refresh(fleet.clusters(), fleet.instant());

        assertThat(beat.summaries(all)).as("as another stream sees it").isEqualTo(first);
        assertThat(new FleetTick(2, fleet, List.of()).summaries(all)).isNotEqualTo(first);
    }

    @Test
    void failureAndViewChangeAppearAtNextRefresh() {
        long edition = summaries.current().edition();

        picture.apply(Node.of("c1999", 2).withState(++beat, ServerState.CRASHED), NOW);
        picture.apply(Views.steady("c1700", 2, 2));

        assertThat(changedSince(edition)).containsExactly("c1700", "c1999");
        assertThat(summaries
                        .visibleTo(new ClusterId("c1999")::equals)
                        .entries()
                        .getFirst()
                        .summary()
                        .health())
                .isEqualTo(Health.DEGRADED);
        picture.apply(Views.event("c1500", "e1", EventKind.SERVER_UP, "it is up", NOW));
        assertThat(changedSince(edition + 1))
                .as("an event alone changes no summary")
                .isEmpty();
    }

    @Test
    void onlySignificantLagAppearsWithinOneRotation() {
        long edition = summaries.current().edition();
        sendHeartbeats("c1990", 8 * MB);
        sendHeartbeats("c1991", 1_000);
        int refreshes = 1;
        while (changedSince(edition).isEmpty()) {
            refreshes++;
        }

        assertThat(refreshes).isBetween(2, 20);
        assertThat(summaries.current().changedSince(edition)).singleElement().satisfies(summary -> {
            assertThat(summary.cluster().name()).isEqualTo("c1990");
            assertThat(summary.lagBytes()).isEqualTo(8 * MB);
        });
    }

    @Test
    void lagOfStandbyWithoutReportIsUnknown() {
        picture.apply(Views.steady("orders", 1, 3));
        sendHeartbeats("orders", 0);
        summaries.refresh(picture.clusters(), NOW);

        assertThat(summaries.current().changedSince(0))
                .filteredOn(ClusterSummary::lagUnknown)
                .extracting(summary -> summary.cluster().name())
                .containsExactly("orders");
    }

    @Test
    void unchangedFleetKeepsItsEdition() {
        long edition = summaries.current().edition();
        for (int refresh = 0; refresh < 20; refresh++) {
            sendHeartbeats("c1234", refresh);
            assertThat(changedSince(edition)).isEmpty();
        }

        assertThat(summaries.current().edition()).isEqualTo(edition);
        assertThat(summaries.current().entries()).hasSize(CLUSTERS);
    }
}
