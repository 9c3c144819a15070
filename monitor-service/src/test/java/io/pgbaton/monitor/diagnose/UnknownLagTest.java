package io.pgbaton.monitor.diagnose;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.vitals.ServerVitals;
import io.pgbaton.monitor.diagnose.check.ClusterCheck;
import io.pgbaton.monitor.fixture.Node;
import io.pgbaton.monitor.fixture.Views;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import io.pgbaton.monitor.fleet.MonitoredCluster;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// An unknown lag is neither shown as zero nor resolves a finding.
class UnknownLagTest {

    private static final Instant START = Instant.parse("2026-11-23T04:00:00Z");
    private static final Instant NOW = START.plusSeconds(60);
    private static final Node N1 = Node.of("orders", 1);
    private static final Node N2 = Node.of("orders", 2);

    private final MonitoredCluster silentPrimary = MonitoredCluster.unknown(new ClusterId("orders"))
            .with(Views.steady("orders", 1, 2))
            .with(N1.primary(1, 5_000), START);

    @Test
    void lastPositionOfSilentPrimaryIsOnlyLowerBound() {
        assertThat(with(N2.standby(1, 1, 9_000, 6_000)).lagBytes(N2.id())).hasValue(3_000);
        assertThat(with(disconnected(4_000)).lagBytes(N2.id())).hasValue(1_000);
        assertThat(with(disconnected(6_000)).lagBytes(N2.id())).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"standby_lagging", "standby_late"})
    void findingResolvesOnlyWithKnownLag(String finding) {
        ClusterCheck check = Diagnosis.check(finding).orElseThrow();

        assertThat(check.canEvaluate(with(N2.standby(1, 1, 6_000, 6_000)), N2.id()))
                .isTrue();
        assertThat(check.canEvaluate(with(disconnected(6_000)), N2.id())).isFalse();
        assertThat(check.canEvaluate(with(N2.withState(1, ServerState.STOPPED)), N2.id()))
                .isFalse();
    }

    private ClusterSnapshot with(Heartbeat standby) {
        ServerVitals vitals = new ServerVitals(List.of(), List.of(), null, new ServerVitals.Ages(0, 0), Map.of());
        return silentPrimary
                .with(N2.described(vitals, NOW), NOW)
                .with(standby, NOW)
                .at(NOW);
    }

    private static Heartbeat disconnected(long replayed) {
        Heartbeat base = N2.standby(1, 1, replayed, replayed);
        return new Heartbeat(
                base.cluster(),
                base.node(),
                base.beat(),
                base.standing(),
                new Heartbeat.Server(
                        ServerState.RUNNING,
                        Role.STANDBY,
                        base.server().systemId(),
                        base.server().wal(),
                        new Heartbeat.Replication(N1.id(), null, null, null, List.of())));
    }
}
