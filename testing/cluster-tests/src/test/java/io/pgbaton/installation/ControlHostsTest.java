package io.pgbaton.installation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pgbaton.fleet.hosts.HostRequirements;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Takes a fleet through the life of its control hosts, while a client keeps writing.
class ControlHostsTest {

    private static final Map<String, String> ADDRESSES = Map.of(
            "control", "10.0.0.5",
            "control2", "10.0.0.6",
            "control3", "10.0.0.7",
            "db1", "10.0.0.11",
            "db2", "10.0.0.12");

    @Test
    @Tag("control-upgrade")
    void fleetOfThePreviousReleaseIsUpgradedAndGrows() throws IOException {
        try (DebianHosts hosts = newHosts()) {
            bootFirstHosts(hosts);
            ReleaseUpgrade release = new ReleaseUpgrade(hosts, "da4a7636");
            release.installPreviousRelease();
            release.assertFaulty();
            release.upgrade(List.of("control"));
            release.assertRepaired();
            ControlPlane control = new ControlPlane(hosts);
            control.installOnNewHosts();
            control.grow();
            control.subscribe();
            control.lose("control");
        }
    }

    @Test
    @Tag("control-upgrade")
    void threeControlHostsAreUpgradedWithTheirPolicies() throws IOException {
        try (DebianHosts hosts = newHosts()) {
            bootFirstHosts(hosts);
            ReleaseUpgrade release = new ReleaseUpgrade(hosts, "10a44804");
            release.installPreviousRelease();
            hosts.run("control", "pgbaton cluster policy set orders --preset tolerant");
            release.growWithPreviousRelease();

            release.upgrade(ControlPlane.HOSTS);

            assertThat(hosts.run("control3", "pgbaton cluster policy show orders"))
                    .containsPattern("lease\\W+30s");
            new OrdersCluster(hosts).crashAndRecover("control3");
        }
    }

    @Test
    @Tag("control")
    void fleetSurvivesTheLossOfEachControlHost() throws IOException {
        try (DebianHosts hosts = newHosts()) {
            ControlPlane control = threeControlHosts(hosts);
            for (String host : ControlPlane.HOSTS) {
                control.lose(host);
            }
            control.restartInTurn();
            control.restartKafkaWithOtherQuorum();
            control.losePowerTogether();
        }
    }

    @Test
    @Tag("control")
    void clusterIsCreatedAfterTheControlHosts() throws IOException {
        try (DebianHosts hosts = newHosts()) {
            ControlPlane control = new ControlPlane(hosts);
            control.installWithoutClusters();
            control.createClusterOfAnotherOwner("db1");
        }
    }

    @Test
    @Tag("control-recovery")
    void controlHostsAreReplacedRekeyedAndRestored() throws IOException {
        try (DebianHosts hosts = newHosts()) {
            ControlPlane control = threeControlHosts(hosts);
            control.replaceFirstHost();
            control.renewAndRotate();
            control.restoreOnNewHost();
        }
    }

    private static DebianHosts newHosts() {
        String missing = HostRequirements.missing().orElse("");
        assumeTrue(missing.isEmpty(), missing);
        return new DebianHosts(ADDRESSES);
    }

    private static void bootFirstHosts(DebianHosts hosts) throws IOException {
        for (String host : ControlPlane.FIRST_HOSTS) {
            hosts.create(host);
        }
    }

    private static ControlPlane threeControlHosts(DebianHosts hosts) throws IOException {
        bootFirstHosts(hosts);
        ControlPlane control = new ControlPlane(hosts);
        control.installFleet(".");
        control.installOnNewHosts();
        control.grow();
        control.subscribe();
        return control;
    }
}
