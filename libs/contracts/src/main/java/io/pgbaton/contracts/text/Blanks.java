package io.pgbaton.contracts.text;

/// Strips whitespace, including the no-break spaces in text that was copied from a web page.
public final class Blanks {

    private Blanks() {}

    public static String strip(String text) {
        int start = 0;
        int end = text.length();
        while (start < end && isBlank(text.charAt(start))) {
            start++;
        }
        while (end > start && isBlank(text.charAt(end - 1))) {
            end--;
        }
        return text.substring(start, end);
    }

    private static boolean isBlank(char character) {
        return Character.isWhitespace(character) || character == '\u00A0';
    }
}
