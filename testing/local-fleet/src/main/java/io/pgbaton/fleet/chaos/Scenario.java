package io.pgbaton.fleet.chaos;

import java.time.Duration;
import java.util.Set;

/// A fault and its expected outcome.
///
/// @param number groups related scenarios in the report
/// @param name the value for `--only`
/// @param expectation applies to the fleet's first cluster. Other clusters must be [Expectation#UNDISTURBED]
/// @param connectTimeout applies to the scenario's client
public record Scenario(
        int number,
        String name,
        String title,
        Expectation expectation,
        FleetLayout layout,
        Set<FleetNeed> needs,
        Duration connectTimeout,
        Script script) {

    private static final Duration DEFAULT_CONNECT_TIMEOUT = Duration.ofMillis(200);

    public Scenario(int number, String name, String title, Expectation expectation, Script script) {
        this(number, name, title, expectation, FleetLayout.STANDARD, Set.of(), DEFAULT_CONNECT_TIMEOUT, script);
    }

    /// Creates a scenario that must not disturb a cluster until its script calls [Testbed#expect].
    public Scenario(String name, String title, Script script) {
        this(0, name, title, Expectation.UNDISTURBED, script);
    }

    public Scenario on(FleetLayout other) {
        return new Scenario(number, name, title, expectation, other, needs, connectTimeout, script);
    }

    public Scenario needing(FleetNeed... additions) {
        return new Scenario(number, name, title, expectation, layout, Set.of(additions), connectTimeout, script);
    }

    public Scenario withConnectTimeout(Duration timeout) {
        return new Scenario(number, name, title, expectation, layout, needs, timeout, script);
    }

    /// Injects a fault and waits for its effect. The runner removes all faults afterward.
    @FunctionalInterface
    public interface Script {
        void run(Testbed testbed);
    }
}
