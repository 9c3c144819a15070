package io.pgbaton.agent.peer;

/// Shortens an exception to a single line.
final class ErrorLine {

    private static final int LONGEST = 300;

    private ErrorLine() {}

    static String of(Exception e) {
        String line = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
        String said = e.getMessage() == null || line.isBlank() ? e.getClass().getSimpleName() : line.strip();
        return said.length() <= LONGEST ? said : said.substring(0, LONGEST) + " …";
    }
}
