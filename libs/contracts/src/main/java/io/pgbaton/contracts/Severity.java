package io.pgbaton.contracts;

/// The severity of an event, in ascending order.
public enum Severity {
    INFO,
    NOTICE,
    WARNING,
    ERROR,
    CRITICAL
}
