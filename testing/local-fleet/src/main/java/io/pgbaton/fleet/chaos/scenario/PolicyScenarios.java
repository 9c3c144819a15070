package io.pgbaton.fleet.chaos.scenario;

import io.pgbaton.contracts.policy.PolicyOverrides;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.fleet.chaos.Expectation;
import io.pgbaton.fleet.chaos.PgbenchDatabase;
import io.pgbaton.fleet.chaos.Scenario;
import io.pgbaton.fleet.chaos.Testbed;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.run.FaultTarget;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;

/// Changes to how a running cluster is managed.
final class PolicyScenarios {

    private static final Duration INTERRUPTION = Duration.ofSeconds(10);

    private PolicyScenarios() {}

    static List<Scenario> all() {
        return List.of(
                new Scenario(
                        "detach",
                        "the cluster is detached, its agents stop, and it is attached again",
                        PolicyScenarios::detach),
                new Scenario(
                        "policy-change",
                        "the policy changes, also while a standby is down and the failover service restarts",
                        PolicyScenarios::change),
                new Scenario(
                        0,
                        "tolerant",
                        "under the tolerant preset, the primary's network and then its host stop for 10 s",
                        Expectation.DELAYED,
                        PolicyScenarios::tolerate));
    }

    private static void change(Testbed testbed) {
        Administrator admin = new Administrator(testbed);
        String set = "cluster policy set " + testbed.name();
        admin.run(set + " lease=6s synchronous_mode=on");
        awaitSynchronous(testbed, true);
        admin.run(set + " synchronous_mode=off");
        awaitSynchronous(testbed, false);

        NodePlan standby = testbed.standbys().getFirst();
        testbed.powerOff(standby);
        admin.run(set + " --preset fast");
        testbed.service().kill();
        testbed.service().start();
        admin.boot(standby);
        testbed.rearmFleet();
        testbed.check(
                admin.run("cluster policy show " + testbed.name()).matches("(?s).*lease[ |]+3s[ |]+policy.*"),
                "the policy did not survive the restart");
        reset(admin);
    }

    private static void awaitSynchronous(Testbed testbed, boolean wanted) {
        testbed.poll(
                "synchronous_standby_names to follow the policy",
                () -> wanted
                        != new PgbenchDatabase(testbed.fleet())
                                .query(testbed.primary(), "SHOW synchronous_standby_names")
                                .contains(""));
    }

    private static void tolerate(Testbed testbed) {
        Administrator admin = new Administrator(testbed);
        admin.run("cluster policy set " + testbed.name() + " --preset tolerant");
        testbed.awaitKafkaLeases();
        testbed.partitions().isolate(testbed.netHost(testbed.primary()));
        testbed.hold(INTERRUPTION);
        testbed.partitions().heal();
        testbed.awaitKafkaLeases();
        testbed.host(testbed.primary()).hang(FaultTarget.HOST);
        testbed.hold(INTERRUPTION);
        testbed.host(testbed.primary()).resume();
        testbed.awaitKafkaLeases();
        reset(admin);
    }

    private static void reset(Administrator admin) {
        admin.run("cluster policy reset " + admin.testbed().name());
        admin.testbed()
                .poll(
                        "the longer lease to expire",
                        () -> admin.view().policy().overrides().equals(PolicyOverrides.NONE));
    }

    private static void detach(Testbed testbed) {
        Administrator admin = new Administrator(testbed);
        admin.run("cluster detach " + testbed.name());
        for (NodePlan node : testbed.cluster().nodes()) {
            testbed.poll(
                    node.label() + " to be detached",
                    () -> Files.exists(testbed.fleet().folder().agentState(node).resolve("detached")));
            admin.stopAgent(node);
        }
        testbed.hold(Duration.ofSeconds(5));
        testbed.awaitHealthy();
        testbed.cluster().nodes().forEach(node -> testbed.host(node).start());
        testbed.poll(
                "the agents to report",
                () -> testbed.failover().isFeasible(testbed.name(), new Request.AttachCluster(null)));
        admin.run("cluster attach " + testbed.name());
        testbed.awaitKafkaLeases();
        testbed.rearmFleet();

        testbed.expect(Expectation.failover(Expectation.Loss.NONE, Duration.ZERO));
        testbed.host(testbed.primary()).kill(FaultTarget.POSTMASTER);
        testbed.awaitSuccessorOf(testbed.primary());
    }
}
