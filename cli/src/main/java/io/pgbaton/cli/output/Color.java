package io.pgbaton.cli.output;

/// The ANSI color that highlights a line by severity.
public enum Color {
    NONE(""),
    GOOD("\u001b[32m"),
    WARNING("\u001b[33m"),
    BAD("\u001b[31m");

    private final String escapeSequence;

    Color(String escapeSequence) {
        this.escapeSequence = escapeSequence;
    }

    String escapeSequence() {
        return escapeSequence;
    }
}
