package io.pgbaton.agent.health;

import io.pgbaton.contracts.Reason;

/// A problem with the server: its reason code, and a message with the details and the remedy.
public record ServerProblem(Reason reason, String details) {}
