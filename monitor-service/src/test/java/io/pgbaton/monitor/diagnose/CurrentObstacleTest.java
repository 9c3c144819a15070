package io.pgbaton.monitor.diagnose;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.fleet.Obstacle;
import io.pgbaton.contracts.report.Defect;
import io.pgbaton.contracts.report.Fitness;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.monitor.fixture.Node;
import io.pgbaton.monitor.fixture.Views;
import io.pgbaton.monitor.fleet.ControlPlaneState;
import io.pgbaton.monitor.fleet.FindingThresholds;
import io.pgbaton.monitor.fleet.FleetPicture;
import io.pgbaton.monitor.fleet.MonitoredCluster;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CurrentObstacleTest {

    private static final Instant NOW = Instant.parse("2026-11-23T04:00:00Z");
    private static final Node N1 = Node.of("orders", 1);
    private static final Node N2 = Node.of("orders", 2);
    private static final Obstacle REPORTED = Obstacle.of(Reason.LAG_UNKNOWN, "n2 is behind", false, "Act", "pgbaton x");

    private ControlPlaneState control = ControlPlaneState.WORKING;
    private final FleetPicture fleet = new FleetPicture(FindingThresholds.DEFAULTS, () -> control);
    private final ClusterView view = Views.steady("orders", 1, 2);

    @BeforeEach
    void healthy() {
        fleet.apply(view);
        fleet.apply(N1.described(), NOW);
        fleet.apply(N1.primary(1, 100), NOW);
        fleet.apply(N2.standby(1, 1, 100, 100), NOW);
    }

    private ClusterStatus status(int secondsLater) {
        return StatusReport.of(fleet.at(NOW.plusSeconds(secondsLater)).getFirst());
    }

    private Optional<Obstacle> obstacle(int secondsLater) {
        return Optional.ofNullable(status(secondsLater).obstacle());
    }

    private void report(long version) {
        Map<String, String> data = new HashMap<>(REPORTED.facts());
        data.put("view", Long.toString(version));
        fleet.apply(new ClusterEvent(
                "refused",
                NOW,
                view.cluster(),
                new ClusterEvent.Subject("failover_refused", null, view.term(), null),
                new ClusterEvent.Outcome(false, Severity.ERROR, "", data)));
    }

    @Test
    void healthyClusterHasOneOnlyWithoutItsControlPlane() {
        assertThat(obstacle(0)).isEmpty();

        control = new ControlPlaneState(Instant.MAX, true);
        assertThat(obstacle(0).map(Obstacle::reason)).contains(Reason.FAILOVER_SERVICE_UNAVAILABLE);
        assertThat(status(0).failover())
                .extracting(ClusterStatus.Outlook::ready)
                .isEqualTo(false);

        control = new ControlPlaneState(NOW.minusSeconds(60), false);
        assertThat(obstacle(0).map(Obstacle::reason)).contains(Reason.KAFKA_UNAVAILABLE);
    }

    @Test
    void namesWhatWouldPreventAFailover() {
        fleet.apply(N1.primary(2, 1L << 30), NOW);
        assertThat(obstacle(0).map(Obstacle::reason)).contains(Reason.LAG_ABOVE_LIMIT);

        fleet.apply(N2.withState(2, ServerState.CRASHED), NOW);
        assertThat(obstacle(0).map(Obstacle::reason)).contains(Reason.NO_CANDIDATE);
    }

    @Test
    void namesAStandbyThatWouldFailItsClients() {
        Defect defect = Defect.of("data_volume", Defect.Impact.CLIENTS, "has almost no disk space left", "free some");
        fleet.apply(
                new NodeDescribed(
                        N2.cluster(),
                        N2.id(),
                        N2.boot(),
                        N2.profile(),
                        null,
                        null,
                        null,
                        null,
                        null,
                        null,
                        new Fitness(List.of(defect), Map.of(), List.of())),
                NOW);

        assertThat(obstacle(0).map(Obstacle::reason)).contains(Reason.STANDBY_UNFIT);
        assertThat(status(0).messageOf("server_degraded", N2.id()))
                .contains("n2 has almost no disk space left; free some.");
    }

    @Test
    void newClusterNeedsItsRegistration() {
        assertThat(StatusReport.of(MonitoredCluster.unknown(view.cluster()).at(NOW))
                        .obstacle())
                .extracting(Obstacle::reason)
                .isEqualTo(Reason.NO_PRIMARY_REGISTERED);
    }

    @Test
    void keepsTheReportOfTheFailoverServiceUntilThePrimaryReturns() {
        fleet.apply(N1.withState(2, ServerState.CRASHED), NOW);
        report(view.version());
        for (int event = 0; event < 2 * MonitoredCluster.RECENT_EVENTS; event++) {
            fleet.apply(Views.event("orders", "e" + event, EventKind.SERVER_DOWN, "", NOW.plusMillis(event + 1)));
        }
        assertThat(obstacle(0)).contains(REPORTED);

        fleet.apply(N1.primary(3, 100), NOW);
        assertThat(obstacle(0)).isEmpty();
    }

    @Test
    void ignoresTheReportForAnotherViewAndExpectsAnElectionOnlyBriefly() {
        report(view.version() - 1);

        assertThat(obstacle(5).map(Obstacle::automatic)).contains(true);
        assertThat(obstacle(30).map(Obstacle::reason)).contains(Reason.FAILOVER_SERVICE_UNAVAILABLE);
    }

    @Test
    void showsTheCauseOfAServerThatIsDown() {
        fleet.apply(N2.withState(2, ServerState.CRASHED), NOW);
        fleet.apply(
                new NodeDescribed(
                        N2.cluster(),
                        N2.id(),
                        N2.boot(),
                        N2.profile(),
                        null,
                        null,
                        new NodeDescribed.Condition(Reason.READ_ONLY_FILE_SYSTEM, "mounted read-only", Map.of())),
                NOW);

        assertThat(status(0).messageOf("server_degraded", N2.id())).contains("n2: mounted read-only.");
    }
}
