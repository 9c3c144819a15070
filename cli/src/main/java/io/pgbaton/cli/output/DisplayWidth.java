package io.pgbaton.cli.output;

/// Measures text in terminal columns. CJK characters and emoji take two columns, and combining marks take none.
final class DisplayWidth {

    /// Every code point below this one takes one column.
    private static final int FIRST_MARK = 0x300;

    private DisplayWidth() {}

    static int of(String text) {
        return text.codePoints().map(DisplayWidth::of).sum();
    }

    /// Returns the longest prefix that fits in `columns` without splitting a character.
    static String cut(String text, int columns) {
        int end = 0;
        int left = columns;
        while (end < text.length()) {
            int letter = text.codePointAt(end);
            left -= of(letter);
            if (left < 0) {
                break;
            }
            end += Character.charCount(letter);
        }
        return text.substring(0, end);
    }

    private static int of(int letter) {
        if (letter < FIRST_MARK) {
            return 1;
        }
        return switch (Character.getType(letter)) {
            case Character.NON_SPACING_MARK, Character.ENCLOSING_MARK, Character.FORMAT -> 0;
            default -> isWide(letter) || Character.isEmojiPresentation(letter) ? 2 : 1;
        };
    }

    /// Whether the code point has the Unicode East Asian Width W or F.
    private static boolean isWide(int letter) {
        return isWithin(letter, 0x1100, 0x115F)
                || isWithin(letter, 0x2E80, 0x303E)
                || isWithin(letter, 0x3041, 0xA4CF)
                || isWithin(letter, 0xAC00, 0xD7A3)
                || isWithin(letter, 0xF900, 0xFAFF)
                || isWithin(letter, 0xFE30, 0xFE6F)
                || isWithin(letter, 0xFF01, 0xFF60)
                || isWithin(letter, 0xFFE0, 0xFFE6)
                || isWithin(letter, 0x20000, 0x3FFFD);
    }

    private static boolean isWithin(int letter, int first, int last) {
        return letter >= first && letter <= last;
    }
}
