package io.pgbaton.fleet.chaos.scenario;

import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.request.RequestStatus;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.access.FailoverApi;
import io.pgbaton.fleet.access.ServerSnapshot;
import io.pgbaton.fleet.chaos.Expectation;
import io.pgbaton.fleet.chaos.Scenario;
import io.pgbaton.fleet.chaos.Testbed;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.plan.Secrets;
import io.pgbaton.fleet.postgres.SandboxDataDirectory;
import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.TestDirectories;
import io.pgbaton.fleet.run.PostgresConf;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// Scenarios in which a host returns during an election, without its WAL, or with another cluster's data.
final class RejoinScenarios {

    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(5);

    private RejoinScenarios() {}

    static List<Scenario> all() {
        return List.of(
                new Scenario(
                        26,
                        "primary-returns",
                        "the failed primary's host returns during the election",
                        Expectation.atMostOneFailover(),
                        testbed -> {
                            testbed.kafka().awaitPhase(Phase.Freezing.class, () -> testbed.powerOff(testbed.primary()));
                            testbed.powerOn(testbed.primary());
                            testbed.awaitHealthy();
                        }),
                new Scenario(
                        28,
                        "rewind-impossible",
                        "the failed primary's host returns without its WAL, so it cannot be rewound",
                        Expectation.failover(Expectation.Loss.UNRECEIVED, Duration.ofSeconds(4)),
                        testbed -> {
                            testbed.powerOff(testbed.primary());
                            testbed.awaitSuccessorOf(testbed.primary());
                            Path walDirectory = data(testbed, testbed.primary()).resolve("pg_wal");
                            ExternalCommand.run(
                                    Duration.ofSeconds(30),
                                    List.of("sh", "-ec", "find '" + walDirectory + "' -type f -delete"));
                            testbed.powerOn(testbed.primary());
                            testbed.awaitHealthy();
                        }),
                new Scenario(
                        29,
                        "stranger",
                        "a standby's host returns with the data of another cluster",
                        Expectation.noFailover(Duration.ofSeconds(1)),
                        RejoinScenarios::returnWithForeignData));
    }

    private static void returnWithForeignData(Testbed testbed) {
        NodePlan standby = testbed.standbys().getFirst();
        testbed.powerOff(standby);
        SandboxDataDirectory data = testbed.fleet().data(standby);
        TestDirectories.delete(data.path());
        data.initdb(
                new SandboxDataDirectory.Superuser(
                        Secrets.SUPERUSER, testbed.fleet().folder().passwordFile()),
                PostgresConf.settings(testbed.fleet().plan()),
                PostgresConf.hba(testbed.fleet().plan()));
        testbed.powerOn(standby);
        testbed.hold(Duration.ofSeconds(30), Duration.ofSeconds(10));
        boolean joined = testbed.fleet()
                .servers()
                .snapshot(standby)
                .filter(ServerSnapshot::receiving)
                .isPresent();
        testbed.powerOff(standby);
        TestDirectories.delete(data.path());
        testbed.powerOn(standby);
        cloneAgain(testbed, standby);
        if (joined) {
            throw new FleetException(standby.label() + " is streaming although it has the data of another cluster");
        }
        testbed.awaitHealthy();
    }

    /// Retries until the request is accepted. The service rejects it until it learns that the data directory is
    /// empty.
    private static void cloneAgain(Testbed testbed, NodePlan standby) {
        FailoverApi service = testbed.failover();
        testbed.await("the request to clone " + standby.label() + " to be accepted", () -> {
            RequestStatus submitted =
                    service.submit(standby.cluster(), new Request.CloneStandby(new NodeId(standby.number())));
            return Deadline.in(RESPONSE_TIMEOUT).await(() -> isAnswered(service.status(submitted)))
                    && service.status(submitted).state() != RequestStatus.State.REFUSED;
        });
    }

    /// The first step records the request, and the second its outcome.
    private static boolean isAnswered(RequestStatus status) {
        return status.state() != RequestStatus.State.RUNNING || status.steps().size() > 1;
    }

    private static Path data(Testbed testbed, NodePlan node) {
        return testbed.fleet().folder().dataDirectory(node);
    }
}
