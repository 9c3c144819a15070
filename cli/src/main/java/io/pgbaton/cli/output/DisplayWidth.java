package io.pgbaton.cli.output;

/// Measures text in terminal columns. CJK characters and emoji take two columns, and combining marks take none.
final class DisplayWidth {

    /// Every code point below this one takes one column.
    private static final int FIRST_COMBINING_MARK = 0x300;

    private DisplayWidth() {}

    static int of(String text) {
        return text.codePoints().map(DisplayWidth::of).sum();
    }

    /// Returns the longest prefix that fits in `columns` without splitting a character.
    static String truncate(String text, int columns) {
        int end = 0;
        int remaining = columns;
        while (end < text.length()) {
            int codePoint = text.codePointAt(end);
            remaining -= of(codePoint);
            if (remaining < 0) {
                break;
            }
            end += Character.charCount(codePoint);
        }
        return text.substring(0, end);
    }

    private static int of(int codePoint) {
        if (codePoint < FIRST_COMBINING_MARK) {
            return 1;
        }
        return switch (Character.getType(codePoint)) {
            case Character.NON_SPACING_MARK, Character.ENCLOSING_MARK, Character.FORMAT -> 0;
            default -> isWide(codePoint) || Character.isEmojiPresentation(codePoint) ? 2 : 1;
        };
    }

    /// Whether the code point has the Unicode East Asian Width W or F.
    private static boolean isWide(int codePoint) {
        return isWithin(codePoint, 0x1100, 0x115F)
                || isWithin(codePoint, 0x2E80, 0x303E)
                || isWithin(codePoint, 0x3041, 0xA4CF)
                || isWithin(codePoint, 0xAC00, 0xD7A3)
                || isWithin(codePoint, 0xF900, 0xFAFF)
                || isWithin(codePoint, 0xFE30, 0xFE6F)
                || isWithin(codePoint, 0xFF01, 0xFF60)
                || isWithin(codePoint, 0xFFE0, 0xFFE6)
                || isWithin(codePoint, 0x20000, 0x3FFFD);
    }

    private static boolean isWithin(int codePoint, int first, int last) {
        return codePoint >= first && codePoint <= last;
    }
}
