package io.pgbaton.agent.peer;

/// Shortens an exception to a single line.
final class ErrorLine {

    private static final int MAX_LENGTH = 300;

    private ErrorLine() {}

    static String of(Exception e) {
        String line = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
        String summary = e.getMessage() == null || line.isBlank() ? e.getClass().getSimpleName() : line.strip();
        return summary.length() <= MAX_LENGTH ? summary : summary.substring(0, MAX_LENGTH) + " …";
    }
}
