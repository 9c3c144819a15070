package io.pgbaton.fleet.chaos.scenario;

import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.access.ServerClient;
import io.pgbaton.fleet.access.ServerSnapshot;
import io.pgbaton.fleet.chaos.Scenario;
import io.pgbaton.fleet.chaos.Testbed;
import io.pgbaton.fleet.plan.NodePlan;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// Turns operator mistakes into scenarios. Each must end with one writable primary, and with every other node
/// either streaming or explained by an actionable event. No event may be repeated for the same fact. After the
/// mistake is repaired, the cluster must recover automatically.
public final class MistakeScenarios {

    /// The group number of these scenarios in the report.
    private static final int NUMBER = 14;

    private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(200);

    private MistakeScenarios() {}

    public static List<Scenario> scenarios() {
        return Stream.of(
                        ServerMistakes.all(),
                        FileMistakes.all(),
                        SettingMistakes.all(),
                        LoginMistakes.all(),
                        KafkaMistakes.all())
                .flatMap(List::stream)
                .map(MistakeScenarios::scenario)
                .toList();
    }

    private static Scenario scenario(Mistake mistake) {
        return new Scenario(
                NUMBER,
                mistake.name(),
                mistake.title(),
                mistake.expectation(),
                CONNECT_TIMEOUT,
                testbed -> run(mistake, testbed));
    }

    private static void run(Mistake mistake, Testbed testbed) {
        try (EventSubscriber subscriber = EventSubscriber.since(
                testbed.fleet().login().kafka(), testbed.cluster().name())) {
            OperatorTools operator = new OperatorTools(testbed, subscriber);
            try {
                mistake.action().accept(operator);
                testbed.await(
                        "one primary, and every other node streaming or named in an event",
                        () -> isSettled(testbed, subscriber));
                // An event loop becomes visible only after some time.
                testbed.hold(Duration.ofSeconds(40), Duration.ofSeconds(15));
                testbed.await(
                        "one primary to remain, with every other node streaming or named in an event",
                        () -> isSettled(testbed, subscriber));
            } finally {
                mistake.repair().accept(operator);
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
