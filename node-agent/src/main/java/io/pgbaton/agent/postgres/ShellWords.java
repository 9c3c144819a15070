package io.pgbaton.agent.postgres;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Splits an option string into words as a shell would, at whitespace outside quotes.
public final class ShellWords {

    /// Inside double quotes, a backslash escapes only these characters.
    private static final Pattern ESCAPE = Pattern.compile("\\\\([\"\\\\$`])");

    private ShellWords() {}

    /// Returns the server options that `pg_ctl` passes on with `-o`.
    public static List<String> serverOptions(String ctlOptions) {
        List<String> words = split(ctlOptions);
        List<String> options = new ArrayList<>();
        for (int i = 0; i < words.size(); i++) {
            String word = words.get(i);
            if (word.equals("-o") || word.equals("--options")) {
                i++;
                options.addAll(i < words.size() ? split(words.get(i)) : List.of());
            } else if (word.startsWith("--options=")) {
                options.addAll(split(word.substring("--options=".length())));
            } else if (word.startsWith("-o")) {
                options.addAll(split(word.substring(2)));
            }
        }
        return options;
    }

    /// Quotes a string as a single shell word.
    public static String quoted(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }

    /// Splits `options` and removes quotes and escapes. An unmatched quote is an ordinary character.
    public static List<String> split(String options) {
        List<String> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        boolean inWord = false;
        for (int i = 0; i < options.length(); i++) {
            char c = options.charAt(i);
            int end = closingQuote(options, i);
            if (end >= 0) {
                String quoted = options.substring(i + 1, end);
                word.append(c == '"' ? ESCAPE.matcher(quoted).replaceAll("$1") : quoted);
                i = end;
                inWord = true;
            } else if (c == '\\' && i + 1 < options.length()) {
                word.append(options.charAt(++i));
                inWord = true;
            } else if (!Character.isWhitespace(c)) {
                word.append(c);
                inWord = true;
            } else if (inWord) {
                words.add(word.toString());
                word.setLength(0);
                inWord = false;
            }
        }
        if (inWord) {
            words.add(word.toString());
        }
        return words;
    }

    /// Returns -1 unless a quoted string starts at `start`.
    private static int closingQuote(String text, int start) {
        if (text.charAt(start) != '"') {
            return text.charAt(start) == '\'' ? text.indexOf('\'', start + 1) : -1;
        }
        int end = start + 1;
        while (end < text.length() && text.charAt(end) != '"') {
            end += text.charAt(end) == '\\' ? 2 : 1;
        }
        return end < text.length() ? end : -1;
    }
}
