package io.pgbaton.contracts.text;

import java.util.Locale;

/// Makes untrusted text safe for terminals, logs and e-mail. Otherwise an escape sequence could redraw the screen,
/// and a line break could forge a log line.
public final class PrintableText {

    private PrintableText() {}

    /// Replaces control whitespace with a space, and other control characters with an escape such as `\x1b`.
    public static String of(String text) {
        int codePoint;
        for (int index = 0; index < text.length(); index += Character.charCount(codePoint)) {
            codePoint = text.codePointAt(index);
            if (needsEscaping(codePoint)) {
                StringBuilder escaped = new StringBuilder(text.length() + 16).append(text, 0, index);
                text.substring(index).codePoints().forEach(next -> appendEscaped(next, escaped));
                return escaped.toString();
            }
        }
        return text;
    }

    /// Truncates text to `maxLength` characters, ending with an ellipsis if it was cut.
    public static String shortened(String text, int maxLength) {
        if (text.length() <= maxLength) {
            return text;
        }
        int end = maxLength - 1;
        return text.substring(0, Character.isHighSurrogate(text.charAt(end - 1)) ? end - 1 : end) + "…";
    }

    /// Whether this is a control character, a line separator, a bidirectional override or an unpaired surrogate.
    private static boolean needsEscaping(int codePoint) {
        return Character.isISOControl(codePoint)
                || (codePoint >= 0x2028 && codePoint <= 0x202e)
                || (codePoint >= 0x2066 && codePoint <= 0x2069)
                || Character.getType(codePoint) == Character.SURROGATE;
    }

    private static void appendEscaped(int codePoint, StringBuilder escaped) {
        if (!needsEscaping(codePoint)) {
            escaped.appendCodePoint(codePoint);
        } else if (Character.isWhitespace(codePoint)) {
            escaped.append(' ');
        } else {
            escaped.append(String.format(Locale.ROOT, codePoint <= 0xff ? "\\x%02x" : "\\u%04x", codePoint));
        }
    }
}
