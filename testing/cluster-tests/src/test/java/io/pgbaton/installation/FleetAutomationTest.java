package io.pgbaton.installation;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pgbaton.fleet.hosts.HostRequirements;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Installs and upgrades a fleet from a package repository, and joins servers that already exist.
@Tag("automation")
class FleetAutomationTest {

    @Test
    void playbooksAndJoinHandleAllKindsOfHosts() throws IOException {
        String missing = HostRequirements.missing().orElse("");
        assumeTrue(missing.isEmpty(), missing);
        try (DebianHosts hosts = new DebianHosts(Map.of(
                "control",
                "10.0.0.5",
                "db1",
                "10.0.0.11",
                "db2",
                "10.0.0.12",
                "db3",
                "10.0.0.13",
                "db4",
                "10.0.0.14"))) {
            AnsibleFleet ansible = new AnsibleFleet(hosts);
            ansible.prepare();
            ansible.install();
            ansible.upgrade();
            ExistingServers existing = new ExistingServers(hosts);
            existing.prepare();
            existing.join();
            existing.assertRpmScripts();
        }
    }
}
