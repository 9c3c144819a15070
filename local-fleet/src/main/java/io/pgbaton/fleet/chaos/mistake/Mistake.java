package io.pgbaton.fleet.chaos.mistake;

import io.pgbaton.fleet.chaos.Expectation;
import java.util.function.Consumer;

/// An operator mistake: the `action` that causes it, and the `repair` that an operator performs after reading the
/// events.
record Mistake(
        String name,
        String title,
        Expectation expectation,
        Consumer<OperatorTools> made,
        Consumer<OperatorTools> undone) {

    /// Creates a mistake from which pgbaton must recover automatically.
    Mistake(String name, String title, Expectation expectation, Consumer<OperatorTools> made) {
        this(name, title, expectation, made, _ -> {});
    }
}
