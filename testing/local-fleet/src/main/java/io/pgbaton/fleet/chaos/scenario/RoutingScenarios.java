package io.pgbaton.fleet.chaos.scenario;

import io.pgbaton.fleet.chaos.Expectation;
import io.pgbaton.fleet.chaos.Scenario;
import io.pgbaton.fleet.chaos.Testbed;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.process.ProcessId;
import io.pgbaton.fleet.run.FaultTarget;
import io.pgbaton.fleet.run.Host;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/// Scenarios with [RoutedClients]. In all of them, no write may reach a read-only server.
final class RoutingScenarios {

    /// Longer than the lease and than the timeout of any check.
    private static final Duration AGENT_ABSENCE = Duration.ofSeconds(8);

    private RoutingScenarios() {}

    static List<Scenario> all() {
        return List.of(
                routed(
                        "routed-agent-trouble",
                        "the primary's agent is reloaded, killed and frozen",
                        Expectation.DELAYED,
                        RoutingScenarios::agentTrouble),
                routed(
                        "routed-switchovers",
                        "the primary is switched over and restarted in place",
                        Expectation.anyPrimary(Expectation.Loss.NONE),
                        RoutingScenarios::switchovers),
                routed(
                        "routed-crash",
                        "the primary's postmaster is killed",
                        Expectation.failover(Expectation.Loss.NONE, Duration.ZERO),
                        (testbed, _) -> {
                            testbed.host(testbed.primary()).kill(FaultTarget.POSTMASTER);
                            testbed.awaitSuccessorOf(testbed.primary());
                        }),
                routed(
                        "routed-host-gone",
                        "the primary's host loses power",
                        Expectation.failover(Expectation.Loss.UNRECEIVED, Duration.ZERO),
                        (testbed, clients) -> {
                            testbed.powerOff(testbed.primary());
                            clients.awaitWrites();
                            testbed.powerOn(testbed.primary());
                        }));
    }

    private static Scenario routed(
            String name, String title, Expectation expectation, BiConsumer<Testbed, RoutedClients> fault) {
        return new Scenario(0, name, title + ", behind HAProxy and Consul", expectation, testbed -> {
            try (RoutedClients clients = new RoutedClients(testbed)) {
                clients.start();
                fault.accept(testbed, clients);
                testbed.awaitHealthy();
                clients.awaitWrites();
                clients.checkNoWriteReachedAStandby();
            }
        });
    }

    private static void agentTrouble(Testbed testbed, RoutedClients clients) {
        Host host = testbed.host(testbed.primary());
        replaceAgent(testbed, host, host::reload);
        clients.checkUndisturbed("the reload");
        replaceAgent(testbed, host, () -> host.kill(FaultTarget.AGENT));
        clients.checkUndisturbed("the kill");
        host.hang(FaultTarget.AGENT);
        testbed.hold(AGENT_ABSENCE);
        host.resume();
        awaitChecks(testbed);
        clients.checkUndisturbed("the pause");
    }

    private static void replaceAgent(Testbed testbed, Host host, Runnable fault) {
        testbed.awaitKeeper();
        Optional<ProcessId> old = host.agent();
        fault.run();
        testbed.poll("a new agent", () -> host.isAgentRunning() && !host.agent().equals(old));
        awaitChecks(testbed);
    }

    /// Lets every check see the agent that has returned.
    private static void awaitChecks(Testbed testbed) {
        testbed.awaitKafkaLeases();
        testbed.hold(Duration.ofSeconds(4));
    }

    /// A new HAProxy process considers every server up, so it is started with each primary.
    private static void switchovers(Testbed testbed, RoutedClients clients) {
        Administrator admin = new Administrator(testbed);
        for (int round = 0; round < 3; round++) {
            admin.run("standby switchover --cluster " + testbed.name());
            admin.awaitElectable();
            clients.awaitWrites();
            NodePlan primary = testbed.currentPrimary();
            admin.run("node service --action restart --cluster " + testbed.name() + " --node-name " + primary.name());
            admin.awaitElectable();
            clients.restartHaproxy();
            clients.awaitWrites();
        }
    }
}
