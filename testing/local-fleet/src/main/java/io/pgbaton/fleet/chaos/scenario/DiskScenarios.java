package io.pgbaton.fleet.chaos.scenario;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.chaos.Expectation;
import io.pgbaton.fleet.chaos.Scenario;
import io.pgbaton.fleet.chaos.Testbed;
import io.pgbaton.fleet.plan.Secrets;
import java.time.Duration;
import java.util.List;

/// Scenarios with full or failing disks, on a fleet in which every node has a dedicated disk.
final class DiskScenarios {

    /// More than the number of WAL segments that a server may have preallocated.
    private static final int MAX_SEGMENTS = 40;

    private DiskScenarios() {}

    static List<Scenario> all() {
        return List.of(
                new Scenario(
                        6,
                        "disk-full",
                        "the primary's disk has no space left for WAL",
                        Expectation.failover(Expectation.Loss.NONE, Duration.ZERO),
                        testbed -> {
                            testbed.hosts().disk(testbed.primary()).fill();
                            exhaustWalSpace(testbed);
                            testbed.awaitSuccessorOf(testbed.primary());
                            testbed.hosts().disk(testbed.primary()).empty();
                        }),
                new Scenario(
                        6,
                        "disk-read-only",
                        "the primary's file system becomes read-only",
                        Expectation.failover(Expectation.Loss.UNRECEIVED, Duration.ZERO),
                        testbed -> {
                            testbed.hosts().disk(testbed.primary()).turnReadOnly();
                            try {
                                testbed.awaitSuccessorOf(testbed.primary());
                            } finally {
                                testbed.powerOff(testbed.primary());
                                testbed.hosts().disk(testbed.primary()).repair();
                            }
                        }));
    }

    /// Switches WAL segments until the disk has no space for another.
    private static void exhaustWalSpace(Testbed testbed) {
        for (int segment = 0; segment < MAX_SEGMENTS; segment++) {
            try {
                testbed.fleet().servers().execute(testbed.primary(), Secrets.APP, List.of("SELECT pg_switch_wal()"));
                testbed.hold(Duration.ofMillis(50));
            } catch (FleetException e) {
                // The disk is full.
                return;
            }
        }
        throw new FleetException("The disk is full, but " + testbed.primary().label() + " can still write WAL");
    }
}
