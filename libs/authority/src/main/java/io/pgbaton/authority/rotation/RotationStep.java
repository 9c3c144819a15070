package io.pgbaton.authority.rotation;

/// A key rotation step that has been evaluated but not executed.
public sealed interface RotationStep {

    /// Describes what the step does, or why it cannot or need not run.
    String message();

    /// The step can run. Running `action` again completes an interrupted attempt.
    record Due(String message, Runnable action) implements RotationStep {}

    record Done(String message) implements RotationStep {}

    /// `message` gives the earliest safe time. An operator who knows that the old key is unused can run it anyway.
    record TooEarly(String message, Runnable action) implements RotationStep {}

    /// Another step must run first.
    record OutOfOrder(String message) implements RotationStep {}
}
