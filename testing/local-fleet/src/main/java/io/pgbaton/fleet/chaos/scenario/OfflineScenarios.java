package io.pgbaton.fleet.chaos.scenario;

import io.pgbaton.fleet.chaos.Expectation;
import io.pgbaton.fleet.chaos.Scenario;
import io.pgbaton.fleet.chaos.Testbed;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.postgres.PostgresProcesses;
import io.pgbaton.fleet.process.ExternalCommand;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Reboots and a promotion while Kafka is down.
final class OfflineScenarios {

    private static final Duration LONGER_THAN_GRACE = Duration.ofSeconds(40);

    private OfflineScenarios() {}

    static List<Scenario> all() {
        return List.of(
                new Scenario(
                        "reboot-without-kafka",
                        "without Kafka, both standbys reboot, and then the primary",
                        OfflineScenarios::reboot),
                new Scenario(
                        "emergency-promote",
                        "without Kafka, the primary's host is lost and root promotes a standby",
                        OfflineScenarios::promote));
    }

    private static void reboot(Testbed testbed) {
        Administrator admin = new Administrator(testbed);
        stopKafka(testbed);
        testbed.standbys().forEach(admin::shutDown);
        // Without a majority, there is no grace period.
        testbed.hold(LONGER_THAN_GRACE, Duration.ofSeconds(8));
        testbed.standbys().forEach(testbed::powerOn);
        testbed.awaitHealthy();

        testbed.expect(Expectation.noFailover(Duration.ZERO));
        admin.shutDown(testbed.primary());
        admin.boot(testbed.primary());
        testbed.awaitWrites();
        awaitAdoption(testbed, testbed.primary());
    }

    private static void promote(Testbed testbed) {
        Administrator admin = new Administrator(testbed);
        NodePlan chosen = testbed.standbys().getFirst();
        String forced = "node emergency-promote --unreachable-stopped --force";
        stopKafka(testbed);
        testbed.poll(
                "the local status to report the outage",
                () -> admin.attemptOn(chosen, "node status --local").status() != 0);
        expect(testbed, admin.attemptOn(chosen, "node status --local"), false, "Kafka has acknowledged no heartbeat");
        expect(testbed, admin.attemptOn(chosen, forced), false, "refuses");

        testbed.expect(Expectation.failover(Expectation.Loss.UNRECEIVED, Duration.ZERO));
        testbed.powerOff(testbed.primary());
        testbed.poll(
                "the command to ask for a confirmation",
                () -> admin.attemptOn(chosen, "node emergency-promote --force")
                        .output()
                        .contains("--unreachable-stopped"));
        expect(testbed, admin.attemptOn(chosen, forced), true, chosen.name());
        testbed.awaitSuccessorOf(testbed.primary());
        admin.boot(testbed.primary());
        awaitAdoption(testbed, chosen);
    }

    private static void stopKafka(Testbed testbed) {
        testbed.hosts().kill(testbed.brokerHosts());
        testbed.hold(Duration.ofSeconds(4));
    }

    private static void expect(Testbed testbed, ExternalCommand.Result result, boolean success, String text) {
        testbed.check(
                (result.status() == 0) == success && result.output().contains(text),
                "expected \"" + text + "\", but got " + result);
    }

    private static void awaitAdoption(Testbed testbed, NodePlan primary) {
        PostgresProcesses server = testbed.fleet().data(primary).processes();
        Optional<Long> postmaster = server.postmaster();
        testbed.startBrokers();
        testbed.poll(
                "the primary to renew its lease through Kafka",
                () -> testbed.host(primary).kafkaLeaseEnd() > 0);
        testbed.rearmFleet();
        testbed.check(server.postmaster().equals(postmaster), "the return of Kafka restarted the primary");
    }
}
