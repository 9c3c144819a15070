package io.pgbaton.monitor.diagnose;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.fleet.ClusterStatus.Health;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.vitals.ServerVitals;
import io.pgbaton.monitor.diagnose.check.ClusterFinding;
import io.pgbaton.monitor.fixture.Node;
import io.pgbaton.monitor.fixture.Views;
import io.pgbaton.monitor.fleet.MonitoredCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Tests findings about future risks. Each cluster has exactly one risk and is otherwise healthy.
class RiskFindingsTest {

    private static final Instant NOW = Instant.parse("2026-11-23T04:00:00Z");
    private static final long GB = 1L << 30;
    private static final Node N1 = Node.of("orders", 1);
    private static final Node N2 = Node.of("orders", 2);
    private static final ServerVitals.Volume DISK = new ServerVitals.Volume("data", 500 * GB, 1000 * GB);
    private static final Map<String, String> SETTINGS = Map.of("max_connections", "100", "wal_log_hints", "on");

    private static ServerVitals vitals(List<ServerVitals.Slot> slots, @Nullable String archive) {
        return new ServerVitals(List.of(DISK), slots, archive, new ServerVitals.Ages(1, 0), SETTINGS);
    }

    private static ServerVitals with(Map<String, String> settings) {
        return new ServerVitals(List.of(DISK), List.of(), null, new ServerVitals.Ages(1, 0), settings);
    }

    private static ServerVitals aged(long transactions, Duration prepared) {
        return new ServerVitals(
                List.of(DISK), List.of(), null, new ServerVitals.Ages(transactions, prepared.toMillis()), SETTINGS);
    }

    private static MonitoredCluster steady(ClusterView view) {
        return MonitoredCluster.unknown(new ClusterId("orders"))
                .with(view)
                .with(N1.primary(1, 5), NOW)
                .with(N2.standby(1, 1, 5, 5), NOW)
                .with(N1.described(vitals(List.of(), null), NOW), NOW)
                .with(N2.described(vitals(List.of(), null), NOW), NOW);
    }

    private static MonitoredCluster healthy() {
        return steady(Views.steady("orders", 1, 2));
    }

    /// Excludes the advice that every two-node cluster gets.
    private static List<ClusterFinding> problems(MonitoredCluster picture) {
        return Diagnosis.allFindings(picture.at(NOW)).stream()
                .filter(found -> !Diagnosis.isAdvice(found.kind().name()))
                .toList();
    }

    private static void assertFound(MonitoredCluster picture, String finding, String sentence) {
        assertThat(problems(picture))
                .filteredOn(ClusterFinding::isFound)
                .singleElement()
                .satisfies(found -> {
                    assertThat(found.kind().name()).isEqualTo(finding);
                    assertThat(found.sentence()).isEqualTo(sentence);
                });
        assertThat(Diagnosis.of(picture.at(NOW)).health())
                .as("a risk does not affect health")
                .isEqualTo(Health.OK);
    }

    @Test
    void healthyClusterHasNoRisks() {
        assertThat(problems(healthy())).isEmpty();
    }

    @Test
    void detectsRetainingAndInactiveSlots() {
        ServerVitals.Slot ofStandby = new ServerVitals.Slot("repmgr_slot_2", 12 * GB, false);
        assertFound(
                healthy().with(N1.described(vitals(List.of(ofStandby), null), NOW), NOW),
                "slot_retains_wal",
                "The replication slot repmgr_slot_2 on n1 is inactive and retains 12 GB of WAL.");
        assertFound(
                healthy()
                        .with(
                                N1.described(vitals(List.of(new ServerVitals.Slot("reporting", 5, false)), null), NOW),
                                NOW),
                "slot_idle",
                "The replication slot reporting on the primary n1 is inactive.");
    }

    @Test
    void forecastsWhenDiskWillBeFull() {
        MonitoredCluster picture = MonitoredCluster.unknown(new ClusterId("orders"))
                .with(Views.steady("orders", 1, 2))
                .with(N1.primary(1, 5), NOW)
                .with(N2.standby(1, 1, 5, 5), NOW);
        for (int minute = 60; minute >= 0; minute -= 5) {
            ServerVitals.Volume disk = new ServerVitals.Volume("data", (40 + minute) * GB, 1000 * GB);
            ServerVitals vitals =
                    new ServerVitals(List.of(disk), List.of(), null, new ServerVitals.Ages(1, 0), SETTINGS);
            picture = picture.with(N1.described(vitals, NOW), NOW.minusSeconds(minute * 60L));
        }
        assertFound(
                picture,
                "disk_filling",
                "The data disk of n1 will be full on 23 Nov, 04:00 UTC at the current rate (40 GB free).");
    }

    @Test
    void detectsFullDiskWithoutGrowth() {
        ServerVitals.Volume disk = new ServerVitals.Volume("data", 4_096, 1000 * GB);
        ServerVitals vitals = new ServerVitals(List.of(disk), List.of(), null, new ServerVitals.Ages(1, 0), SETTINGS);
        MonitoredCluster picture = healthy();
        for (int minute = 60; minute >= 0; minute -= 5) {
            picture = picture.with(N1.described(vitals, NOW), NOW.minusSeconds(minute * 60L));
        }

        assertFound(picture, "disk_filling", "The data disk of n1 is full (4.0 kB free).");
    }

    @Test
    void detectsFailingArchiver() {
        assertFound(
                healthy().with(N1.described(vitals(List.of(), "00000001000000000000000A"), NOW), NOW),
                "archiver_failing",
                "n1 cannot archive WAL: archive_command fails for 00000001000000000000000A.");
    }

    @Test
    void detectsWraparoundRiskAndOldPreparedTransaction() {
        assertFound(
                healthy().with(N1.described(aged(1_400_000_000, Duration.ZERO), NOW), NOW),
                "wraparound_ahead",
                "The oldest unfrozen transaction ID on n1 is 1400 million transactions old.");
        assertFound(
                healthy().with(N1.described(aged(1, Duration.ofHours(2)), NOW), NOW),
                "prepared_transaction_old",
                "A transaction on n1 was prepared 120 minutes ago and is still open.");
    }

    @Test
    void detectsSettingsThatAffectFailover() {
        assertFound(
                healthy().with(N2.described(with(Map.of("max_connections", "50", "wal_log_hints", "on")), NOW), NOW),
                "settings_differ",
                "max_connections is '50' on n2 and '100' on the primary.");
        Map<String, String> noHints = Map.of("wal_log_hints", "off", "data_checksums", "off");
        assertFound(
                healthy().with(N1.described(with(noHints), NOW), NOW).with(N2.described(with(Map.of()), NOW), NOW),
                "rewind_impossible",
                "n1 cannot be rewound after a failover because wal_log_hints and data_checksums are off.");
    }

    @Test
    void detectsClockSkewIndependentlyOfMonitorClock() {
        Instant skewed = NOW.plusSeconds(3_600);
        assertFound(
                healthy()
                        .with(N1.described(vitals(List.of(), null), skewed), NOW)
                        .with(N2.described(vitals(List.of(), null), skewed.minusSeconds(7)), NOW),
                "clocks_apart",
                "The clock of n2 is 7 s behind the primary's.");
    }

    @Test
    void detectsMissingElectableStandby() {
        ClusterView two = Views.steady("orders", 1, 2);
        ClusterView.Member second = two.members().getLast();
        ClusterView none = new ClusterView(
                two.cluster(),
                two.version() + 1,
                two.reign(),
                two.phase(),
                List.of(
                        two.members().getFirst(),
                        new ClusterView.Member(second.node(), second.profile(), false, second.upstream())));

        assertFound(steady(none), "no_electable_standby", "No standby can be promoted if n1 fails.");
    }

    @Test
    void detectsLongPauseAndDegradedSynchronousReplication() {
        ClusterPolicy.Pause pause = new ClusterPolicy.Pause("alice", "new disks", NOW.minusSeconds(90_000), null);
        assertFound(
                steady(with(ClusterPolicy.NONE.with(pause))),
                "pause_forgotten",
                "alice paused failover 25 hours ago (new disks). A failed primary will not be replaced.");
        MonitoredCluster empty = steady(with(ClusterPolicy.NONE.with(new ClusterPolicy.Synchronous(0, List.of()))));
        assertThat(problems(empty)).as("synchronous mode may be disabled").isEmpty();
        assertFound(
                empty.with(Views.event("orders", "e1", EventKind.SYNCHRONOUS_DEGRADED, "none is left", NOW)),
                "synchronous_degraded",
                "No synchronous standby is available. A failover could lose committed transactions.");
    }

    private static ClusterView with(ClusterPolicy policy) {
        ClusterView view = Views.steady("orders", 1, 2);
        return new ClusterView(view.cluster(), view.version(), view.reign(), view.phase(), view.members(), policy);
    }

    @Test
    void recommendsWitnessForTwoVotersWithoutAffectingHealth() {
        assertThat(Diagnosis.allFindings(healthy().at(NOW)))
                .extracting(found -> found.kind().name())
                .containsExactly("witness_recommended");
        assertThat(Diagnosis.of(healthy().at(NOW)).findings()).isEmpty();
        assertThat(ClusterReadiness.of(healthy().at(NOW), FailoverParameters.DEFAULTS)
                        .score())
                .isEqualTo(100);
    }

    @Test
    void onlyWitnessesAndElectableStandbysCountAsVoters() {
        assertThat(recommendsWitness(Views.steady("orders", 1, 1))).isFalse();
        assertThat(recommendsWitness(Views.steady("orders", 1, 3))).isFalse();
        assertThat(recommendsWitness(withUnelectableThird(NodeProfile.Kind.WITNESS)))
                .isFalse();
        assertThat(recommendsWitness(withUnelectableThird(NodeProfile.Kind.SERVER)))
                .isTrue();
    }

    private static boolean recommendsWitness(ClusterView view) {
        return Diagnosis.allFindings(steady(view).at(NOW)).stream()
                .anyMatch(found -> found.kind().name().equals("witness_recommended"));
    }

    private static ClusterView withUnelectableThird(NodeProfile.Kind kind) {
        ClusterView two = Views.steady("orders", 1, 2);
        Node third = Node.of("orders", 3);
        NodeProfile server = third.profile();
        NodeProfile profile =
                new NodeProfile(server.name(), kind, server.election(), server.address(), server.software());
        return new ClusterView(
                two.cluster(),
                two.version(),
                two.reign(),
                two.phase(),
                List.of(
                        two.members().getFirst(),
                        two.members().getLast(),
                        new ClusterView.Member(third.id(), profile, false, null)));
    }
}
