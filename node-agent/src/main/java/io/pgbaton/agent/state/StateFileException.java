package io.pgbaton.agent.state;

/// Thrown when the agent's state files are corrupt or cannot be written. The agent exits and never resets them.
public final class StateFileException extends RuntimeException {

    public StateFileException(String message) {
        super(message);
    }
}
