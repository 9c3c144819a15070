package io.pgbaton.contracts.text;

/// What some editors write at the beginning of a file to say that it is UTF-8 (U+FEFF). Nobody sees it, and it is no
/// part of what stands there.
public final class ByteOrderMark {

    private static final String MARK = "\uFEFF";
    /// The same read as ISO 8859-1, as files are of which only the ASCII matters.
    private static final String MARK_BY_BYTES = "\u00EF\u00BB\u00BF";

    private ByteOrderMark() {}

    /// The text without one at its beginning.
    public static String without(String text) {
        if (text.startsWith(MARK)) {
            return text.substring(MARK.length());
        }
        return text.startsWith(MARK_BY_BYTES) ? text.substring(MARK_BY_BYTES.length()) : text;
    }
}
