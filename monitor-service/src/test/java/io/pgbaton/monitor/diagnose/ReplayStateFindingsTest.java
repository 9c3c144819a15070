package io.pgbaton.monitor.diagnose;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.vitals.ServerVitals;
import io.pgbaton.monitor.diagnose.check.ClusterFinding;
import io.pgbaton.monitor.fixture.Node;
import io.pgbaton.monitor.fixture.Views;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import io.pgbaton.monitor.fleet.MonitoredCluster;
import io.pgbaton.monitor.fleet.StatusText;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Tests delayed, paused and restoring servers. The primary is on timeline 2, as after a failover.
class ReplayStateFindingsTest {

    private static final Instant NOW = Instant.parse("2026-11-23T04:00:00Z");
    private static final long MB = 1L << 20;
    private static final long HOUR_MILLIS = 3_600_000;
    private static final Node N1 = Node.of("orders", 1);
    private static final Node N2 = Node.of("orders", 2);
    private static final Node N3 = Node.of("orders", 3);
    private static final Node.Stream STREAMING = new Node.Stream(N1.id(), "streaming", 2);
    private static final Node.Stream ON_OLD_TIMELINE = new Node.Stream(null, null, 1);
    private static final String PAUSED = "replay is paused by pg_wal_replay_pause()";

    private static ClusterSnapshot cluster(Heartbeat third, NodeDescribed description) {
        Heartbeat first = N1.primary(1, 900 * MB);
        Heartbeat.Wal wal = new Heartbeat.Wal(new Timeline(2), new Lsn(900 * MB), new Lsn(900 * MB), null, null);
        return MonitoredCluster.unknown(N1.cluster())
                .with(Views.steady("orders", 1, 3))
                .with(with(first, wal, null), NOW)
                .with(N2.standby(1, STREAMING, 900 * MB, 900 * MB), NOW)
                .with(third, NOW)
                .with(description, NOW)
                .at(NOW);
    }

    private static Heartbeat with(Heartbeat base, Heartbeat.@Nullable Wal wal, Heartbeat.@Nullable Replication state) {
        Heartbeat.Server server = base.server();
        return new Heartbeat(
                base.cluster(),
                base.node(),
                base.beat(),
                base.standing(),
                new Heartbeat.Server(server.state(), server.role(), server.systemId(), wal, state));
    }

    /// Returns a heartbeat of n3, whose last replayed commit is an hour old.
    private static Heartbeat third(Node.Stream stream, long received, @Nullable String blockedBy) {
        Heartbeat base = N3.standby(1, stream, received, 100 * MB);
        return with(
                base,
                base.server().wal(),
                new Heartbeat.Replication(
                        stream.upstream(), stream.receiver(), null, HOUR_MILLIS, List.of(), blockedBy));
    }

    private static NodeDescribed described(long delayMillis, @Nullable Reason trouble) {
        Map<String, String> settings = Map.of("recovery_min_apply_delay", Long.toString(delayMillis));
        ServerVitals vitals = new ServerVitals(List.of(), List.of(), null, new ServerVitals.Ages(1, 0), settings);
        return new NodeDescribed(
                N3.cluster(),
                N3.id(),
                N3.boot(),
                N3.profile(),
                N3.described(vitals, NOW).readiness(),
                null,
                trouble == null ? null : new NodeDescribed.Condition(trouble, "Details of the agent.", Map.of()));
    }

    private static List<String> findings(ClusterSnapshot now) {
        return Diagnosis.allFindings(now).stream()
                .filter(ClusterFinding::isFound)
                .map(found -> found.kind().name() + ": " + found.sentence())
                .toList();
    }

    @Test
    void delayedStandbyIsHealthyWhetherOrNotItStreams() {
        assertThat(List.of(third(STREAMING, 900 * MB, null), third(ON_OLD_TIMELINE, 500 * MB, null)))
                .allSatisfy(heartbeat -> {
                    ClusterSnapshot now = cluster(heartbeat, described(HOUR_MILLIS, null));
                    assertThat(findings(now)).isEmpty();
                    assertThat(StatusText.of(now, N3.id())).isEqualTo("  running, delayed");
                });
    }

    @Test
    void delayedStandbyIsReportedIfItFallsFurtherBehind() {
        assertThat(findings(cluster(third(STREAMING, 500 * MB, null), described(HOUR_MILLIS / 2, null))))
                .containsExactly(
                        "standby_lagging: The delayed standby n3 has not received 400 MB of the primary's WAL.",
                        "standby_late: The standby n3 is 30 minutes behind the primary, in addition to its"
                                + " recovery_min_apply_delay.");
    }

    @Test
    void delayDoesNotHideRealFaults() {
        NodeDescribed detached = described(HOUR_MILLIS, Reason.STANDBY_DETACHED);
        assertThat(findings(cluster(third(ON_OLD_TIMELINE, 500 * MB, null), detached)))
                .anyMatch(found -> found.startsWith("standby_detached"))
                .anyMatch(found -> found.startsWith("timeline_differs"));

        Heartbeat onNewerTimeline = third(new Node.Stream(null, null, 3), 500 * MB, null);
        assertThat(findings(cluster(onNewerTimeline, described(HOUR_MILLIS, null))))
                .containsExactly(
                        "timeline_differs: The standby n3 is on timeline 3, but the primary is on timeline 2.");
    }

    @Test
    void pausedStandbyIsReportedOnlyAsPaused() {
        assertThat(List.of(third(STREAMING, 900 * MB, PAUSED), third(ON_OLD_TIMELINE, 500 * MB, PAUSED)))
                .allSatisfy(heartbeat -> {
                    ClusterSnapshot now = cluster(heartbeat, described(0, null));
                    assertThat(findings(now)).containsExactly("replay_stalled: n3: " + PAUSED + ".");
                    assertThat(StatusText.of(now, N3.id())).isEqualTo("  running, paused");
                });
    }

    @Test
    void restoreIsReportedOnlyAsRestore() {
        ClusterSnapshot restoring =
                cluster(third(ON_OLD_TIMELINE, 100 * MB, null), described(0, Reason.RESTORE_IN_PROGRESS));
        ClusterSnapshot restored =
                cluster(third(new Node.Stream(null, null, 3), 100 * MB, PAUSED), described(0, Reason.RESTORE_COMPLETE));

        assertThat(findings(restoring)).containsExactly("server_degraded: n3: Details of the agent.");
        assertThat(findings(restored)).containsExactly("server_degraded: n3: Details of the agent.");
        assertThat(StatusText.of(restoring, N3.id())).isEqualTo("! restoring");
        assertThat(StatusText.of(restored, N3.id())).isEqualTo("! restored");
    }
}
