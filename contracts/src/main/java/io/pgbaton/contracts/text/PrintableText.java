package io.pgbaton.contracts.text;

import java.util.Locale;

/// Makes untrusted text safe for terminals, logs and e-mail. Otherwise an escape sequence could redraw the screen,
/// and a line break could forge a log line.
public final class PrintableText {

    private PrintableText() {}

    /// Replaces control whitespace with a space, and other control characters with an escape such as `\x1b`.
    public static String of(String text) {
        int letter;
        for (int at = 0; at < text.length(); at += Character.charCount(letter)) {
            letter = text.codePointAt(at);
            if (isObeyed(letter)) {
                StringBuilder shown = new StringBuilder(text.length() + 16).append(text, 0, at);
                text.substring(at).codePoints().forEach(next -> show(next, shown));
                return shown.toString();
            }
        }
        return text;
    }

    /// Truncates text to `maxLength` characters, ending with an ellipsis if it was cut.
    public static String shortened(String text, int longest) {
        if (text.length() <= longest) {
            return text;
        }
        int end = longest - 1;
        return text.substring(0, Character.isHighSurrogate(text.charAt(end - 1)) ? end - 1 : end) + "…";
    }

    /// Whether this is a control character, a line separator, a bidirectional override or an unpaired surrogate.
    private static boolean isObeyed(int letter) {
        return Character.isISOControl(letter)
                || (letter >= 0x2028 && letter <= 0x202e)
                || (letter >= 0x2066 && letter <= 0x2069)
                || Character.getType(letter) == Character.SURROGATE;
    }

    private static void show(int letter, StringBuilder shown) {
        if (!isObeyed(letter)) {
            shown.appendCodePoint(letter);
        } else if (Character.isWhitespace(letter)) {
            shown.append(' ');
        } else {
            shown.append(String.format(Locale.ROOT, letter <= 0xff ? "\\x%02x" : "\\u%04x", letter));
        }
    }
}
