package io.pgbaton.fleet.chaos.security;

import io.pgbaton.fleet.chaos.Expectation;

/// An action against a secured fleet and its expected effect on clients. `name` is the value for `--only`.
public record SecurityScenario(String name, String title, Expectation expectation, Script script) {

    /// The group number of these scenarios in the report.
    static final int NUMBER = 16;

    /// Performs the action and records failed checks. The suite restores the fleet afterward.
    @FunctionalInterface
    public interface Script {
        void run(SecurityTestbed testbed);
    }
}
