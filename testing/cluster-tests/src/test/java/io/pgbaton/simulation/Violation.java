package io.pgbaton.simulation;

/// Thrown when the simulation violates an invariant.
public final class Violation extends RuntimeException {

    private static final long serialVersionUID = 1;

    public Violation(String message) {
        super(message, null, false, false);
    }
}
