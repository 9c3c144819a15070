package io.pgbaton.fleet.chaos.scenario;

import io.pgbaton.fleet.chaos.Expectation;
import java.util.function.Consumer;

/// An operator mistake: the `action` that causes it, and the `repair` that an operator performs after reading the
/// events.
record Mistake(
        String name,
        String title,
        Expectation expectation,
        Consumer<OperatorTools> action,
        Consumer<OperatorTools> repair) {

    /// Creates a mistake from which pgbaton must recover automatically.
    Mistake(String name, String title, Expectation expectation, Consumer<OperatorTools> action) {
        this(name, title, expectation, action, _ -> {});
    }
}
