package io.pgbaton.installation;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pgbaton.fleet.hosts.HostRequirements;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Takes a fleet of the previous release through the life of its control hosts, while a client keeps writing.
@Tag("control")
class ControlHostsTest {

    @Test
    @Timeout(value = 2, unit = TimeUnit.HOURS)
    void upgradedFleetGrowsAndSurvivesTheLossOfItsControlHosts() throws IOException {
        String missing = HostRequirements.missing().orElse("");
        assumeTrue(missing.isEmpty(), missing);
        try (DebianHosts hosts = new DebianHosts(Map.of(
                "control",
                "10.0.0.5",
                "db1",
                "10.0.0.11",
                "db2",
                "10.0.0.12",
                "control2",
                "10.0.0.6",
                "control3",
                "10.0.0.7"))) {
            ReleaseUpgrade release = new ReleaseUpgrade(hosts);
            release.installPreviousRelease();
            release.upgrade();
            release.assertRepaired();
            ControlPlane control = new ControlPlane(hosts);
            control.installOnNewHosts();
            control.grow();
            control.loseEachHost();
            control.replaceFirstHost();
            control.renewAndRotate();
            control.restoreOnNewHost();
        }
    }
}
