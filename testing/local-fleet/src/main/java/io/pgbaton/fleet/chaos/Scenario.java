package io.pgbaton.fleet.chaos;

import java.time.Duration;

/// A fault and its expected outcome. `number` groups related scenarios in the report, `name` is the value for
/// `--only`, and `connectTimeout` applies to the scenario's client.
public record Scenario(
        int number, String name, String title, Expectation expectation, Duration connectTimeout, Script script) {

    private static final Duration DEFAULT_CONNECT_TIMEOUT = Duration.ofMillis(200);

    public Scenario(int number, String name, String title, Expectation expectation, Script script) {
        this(number, name, title, expectation, DEFAULT_CONNECT_TIMEOUT, script);
    }

    /// Injects a fault and waits for its effect. The runner removes all faults afterward.
    @FunctionalInterface
    public interface Script {
        void run(Testbed testbed);
    }
}
