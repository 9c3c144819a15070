package io.pgbaton.notifier.command;

import java.util.Locale;

/// A shell command with repmgr's placeholders, such as `/usr/local/bin/notify %n %e %s "%t" "%d"`. Values are
/// passed as environment variables and never interpolated, so event data cannot inject commands.
record ShellText(String script) {

    static final String PLACEHOLDERS = "nestdpca";
    private static final String VARIABLE = "PGBATON_";

    private enum Quotes {
        NONE,
        SINGLE,
        DOUBLE
    }

    static ShellText of(String command) {
        StringBuilder script = new StringBuilder();
        Quotes quotes = Quotes.NONE;
        for (int at = 0; at < command.length(); at++) {
            char letter = command.charAt(at);
            char next = at + 1 < command.length() ? command.charAt(at + 1) : ' ';
            if (letter == '%' && (next == '%' || PLACEHOLDERS.indexOf(next) >= 0)) {
                script.append(next == '%' ? "%" : reference(next, quotes));
                at++;
            } else if (letter == '\\' && quotes != Quotes.SINGLE && at + 1 < command.length()) {
                script.append(letter).append(next);
                at++;
            } else {
                script.append(letter);
                quotes = after(letter, quotes);
            }
        }
        return new ShellText(script.toString());
    }

    private static Quotes after(char letter, Quotes quotes) {
        return switch (quotes) {
            case NONE -> letter == '\'' ? Quotes.SINGLE : letter == '"' ? Quotes.DOUBLE : quotes;
            case SINGLE -> letter == '\'' ? Quotes.NONE : quotes;
            case DOUBLE -> letter == '"' ? Quotes.NONE : quotes;
        };
    }

    /// Quotes an unquoted reference, so that an empty value remains an argument.
    private static String reference(char placeholder, Quotes quotes) {
        String variable = "${" + variable(placeholder) + "}";
        return switch (quotes) {
            case NONE -> "\"" + variable + "\"";
            case SINGLE -> "'\"" + variable + "\"'";
            case DOUBLE -> variable;
        };
    }

    static String variable(char placeholder) {
        return VARIABLE + String.valueOf(placeholder).toUpperCase(Locale.ROOT);
    }
}
