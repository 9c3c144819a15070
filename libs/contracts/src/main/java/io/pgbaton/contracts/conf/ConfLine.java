package io.pgbaton.contracts.conf;

import io.pgbaton.contracts.text.Blanks;
import io.pgbaton.contracts.text.ByteOrderMark;
import java.util.Locale;

/// A line of agent.conf, `name = 'value'`. The equals sign is optional, a value with spaces is
/// single-quoted, a quote inside a value is doubled, and `#` starts a comment. A backslash is an ordinary
/// character, unlike in [RepmgrConf].
public sealed interface ConfLine {

    /// A setting. `name` is in lower case.
    record Setting(String name, String value) implements ConfLine {}

    /// An empty line or a comment.
    record Blank() implements ConfLine {}

    /// A syntax error. `why` names the setting and can follow the file name and line number. It never quotes the
    /// line, which could contain part of a password.
    record Wrong(String why) implements ConfLine {}

    static ConfLine parse(String line) {
        String text = Blanks.strip(ByteOrderMark.without(line));
        if (text.isEmpty() || text.startsWith("#")) {
            return new Blank();
        }
        int end = 0;
        while (end < text.length() && isNameCharacter(text.charAt(end))) {
            end++;
        }
        if (end == 0) {
            return new Wrong("invalid syntax: expected name = 'value'");
        }
        String name = text.substring(0, end).toLowerCase(Locale.ROOT);
        String rest = Blanks.strip(text.substring(end));
        String value = rest.startsWith("=") ? Blanks.strip(rest.substring(1)) : rest;
        return value.startsWith("'") ? quoted(name, value) : new Setting(name, unquoted(name, value));
    }

    /// Removes double quotes around a whole value. They are part of a shell command or a password.
    private static String unquoted(String name, String text) {
        int end = text.indexOf('"', 1);
        boolean enclosed = text.startsWith("\"")
                && end > 0
                && beforeComment(text.substring(end + 1)).isEmpty();
        return enclosed && !name.matches(".*(command|password|secret)") ? text.substring(1, end) : beforeComment(text);
    }

    /// Dots are allowed because Kafka's setting names contain them.
    private static boolean isNameCharacter(char c) {
        return Character.isLetterOrDigit(c) || c == '_' || c == '.';
    }

    private static String beforeComment(String text) {
        int comment = text.indexOf('#');
        return Blanks.strip(comment < 0 ? text : text.substring(0, comment));
    }

    private static ConfLine quoted(String name, String text) {
        StringBuilder value = new StringBuilder();
        for (int i = 1; i < text.length(); i++) {
            boolean quote = text.charAt(i) == '\'';
            boolean escapedQuote = quote && i + 1 < text.length() && text.charAt(i + 1) == '\'';
            if (quote && !escapedQuote) {
                String trailing = Blanks.strip(text.substring(i + 1));
                return trailing.isEmpty() || trailing.startsWith("#")
                        ? new Setting(name, value.toString())
                        : new Wrong(
                                name + ": unexpected text after the closing quote; write a quote inside a value as ''");
            }
            value.append(text.charAt(i));
            i += escapedQuote ? 1 : 0;
        }
        return new Wrong(name + ": the closing quote is missing");
    }

    /// Truncates text for use in a message.
    public static String shortened(String text) {
        return text.length() <= 80 ? text : text.substring(0, 80) + "...";
    }
}
