package io.pgbaton.notifier.receiver.integration;

import java.util.Locale;

/// A shell command with repmgr's placeholders, such as `/usr/local/bin/notify %n %e %s "%t" "%d"`. Values are
/// passed as environment variables and never interpolated, so event data cannot inject commands.
record ShellCommandTemplate(String script) {

    static final String PLACEHOLDERS = "nestdpca";
    private static final String VARIABLE = "PGBATON_";

    private enum Quotes {
        NONE,
        SINGLE,
        DOUBLE
    }

    static ShellCommandTemplate of(String command) {
        StringBuilder script = new StringBuilder();
        Quotes quotes = Quotes.NONE;
        for (int at = 0; at < command.length(); at++) {
            char character = command.charAt(at);
            char next = at + 1 < command.length() ? command.charAt(at + 1) : ' ';
            if (character == '%' && (next == '%' || PLACEHOLDERS.indexOf(next) >= 0)) {
                script.append(next == '%' ? "%" : reference(next, quotes));
                at++;
            } else if (character == '\\' && quotes != Quotes.SINGLE && at + 1 < command.length()) {
                script.append(character).append(next);
                at++;
            } else {
                script.append(character);
                quotes = after(character, quotes);
            }
        }
        return new ShellCommandTemplate(script.toString());
    }

    private static Quotes after(char character, Quotes quotes) {
        return switch (quotes) {
            case NONE -> character == '\'' ? Quotes.SINGLE : character == '"' ? Quotes.DOUBLE : quotes;
            case SINGLE -> character == '\'' ? Quotes.NONE : quotes;
            case DOUBLE -> character == '"' ? Quotes.NONE : quotes;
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
