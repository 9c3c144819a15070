package io.pgbaton.fleet.chaos.scenario;

import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.access.ServerClient;
import io.pgbaton.fleet.access.ServerSnapshot;
import io.pgbaton.fleet.chaos.Expectation;
import io.pgbaton.fleet.chaos.Scenario;
import io.pgbaton.fleet.chaos.Testbed;
import io.pgbaton.fleet.plan.NodePlan;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/// Turns operator mistakes into scenarios. Each must end with one writable primary, and with every other node
/// either streaming or explained by an actionable event. No event may be repeated for the same fact. After the
/// mistake is repaired, the cluster must recover automatically.
final class MistakeScenarios {

    /// The group number of these scenarios in the report.
    private static final int NUMBER = 14;

    private MistakeScenarios() {}

    /// Creates a mistake from which pgbaton must recover automatically.
    static Scenario mistake(String name, String title, Expectation expectation, Consumer<OperatorTools> action) {
        return mistake(name, title, expectation, action, _ -> {});
    }

    /// Creates a mistake with the `repair` that an operator performs after reading the events.
    static Scenario mistake(
            String name,
            String title,
            Expectation expectation,
            Consumer<OperatorTools> action,
            Consumer<OperatorTools> repair) {
        return new Scenario(NUMBER, name, title, expectation, testbed -> run(testbed, action, repair));
    }

    private static void run(Testbed testbed, Consumer<OperatorTools> action, Consumer<OperatorTools> repair) {
        try (EventSubscriber subscriber =
                EventSubscriber.since(testbed.fleet().login().kafka(), testbed.name())) {
            OperatorTools operator = new OperatorTools(testbed, subscriber);
            try {
                action.accept(operator);
                testbed.poll(
                        "one primary, and every other node streaming or named in an event",
                        () -> isSettled(testbed, subscriber));
                // An event loop becomes visible only after some time.
                testbed.hold(Duration.ofSeconds(40), Duration.ofSeconds(15));
                testbed.poll(
                        "one primary to remain, with every other node streaming or named in an event",
                        () -> isSettled(testbed, subscriber));
            } finally {
                repair.accept(operator);
            }
            testbed.awaitHealthy();
            testbed.awaitWrites();
            List<String> repeated = subscriber.digest().repeated();
            if (!repeated.isEmpty()) {
                throw new FleetException("Events were repeated for the same fact: " + String.join("; ", repeated));
            }
        }
    }

    private static boolean isSettled(Testbed testbed, EventSubscriber subscriber) {
        ServerClient servers = testbed.fleet().servers();
        List<NodePlan> nodes = testbed.cluster().nodes();
        List<NodePlan> primaries = nodes.stream()
                .filter(node -> testbed.hasRecentWrites(node)
                        || servers.snapshot(node)
                                .filter(ServerSnapshot::isPrimary)
                                .isPresent())
                .toList();
        return primaries.size() == 1
                && nodes.stream()
                        .filter(node -> !primaries.contains(node))
                        .allMatch(node -> servers.snapshot(node)
                                        .filter(ServerSnapshot::receiving)
                                        .isPresent()
                                || subscriber.digest().explainsProblemOf(new NodeId(node.number())));
    }
}
