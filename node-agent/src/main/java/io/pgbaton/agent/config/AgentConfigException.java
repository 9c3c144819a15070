package io.pgbaton.agent.config;

/// Thrown when the configuration is invalid. The message is one line that gives the location and the reason.
public final class AgentConfigException extends RuntimeException {

    public AgentConfigException(String message) {
        super(message);
    }
}
