package io.pgbaton.authority.rotation;

/// A key rotation step that has been evaluated but not executed.
public sealed interface RotationStep {

    /// Describes what the step does, or why it cannot or need not run.
    String says();

    /// The step can run. Running `action` again completes an interrupted attempt.
    record Due(String says, Runnable deed) implements RotationStep {}

    record Done(String says) implements RotationStep {}

    /// `message` gives the earliest safe time. An operator who knows that the old key is unused can run it anyway.
    record TooEarly(String says, Runnable deed) implements RotationStep {}

    /// Another step must run first.
    record OutOfOrder(String says) implements RotationStep {}
}
