package io.pgbaton.notifier.config.section;

/// Thrown when the subscriptions are invalid. The one-line message gives the file, the location, the problem and
/// the allowed values.
public final class InvalidSubscriptionsException extends Exception {

    private static final long serialVersionUID = 2L;

    private final int line;
    private final String field;
    private final String problem;

    /// Creates the exception.
    ///
    /// @param file empty for text submitted through the API
    /// @param line 0 if unknown
    /// @param field a path such as `subscriptions[1].to`, or empty for the whole document
    public InvalidSubscriptionsException(String file, int line, String field, String problem) {
        super((file.isEmpty() ? "" : file + ": ") + location(line, field) + problem);
        this.line = line;
        this.field = field;
        this.problem = problem;
    }

    private static String location(int line, String field) {
        String number = line == 0 ? "" : "line " + line;
        String both = number + (number.isEmpty() || field.isEmpty() ? "" : ", ") + field;
        return both.isEmpty() ? "" : both + ": ";
    }

    public int line() {
        return line;
    }

    public String field() {
        return field;
    }

    /// Returns the message without the location.
    public String problem() {
        return problem;
    }
}
