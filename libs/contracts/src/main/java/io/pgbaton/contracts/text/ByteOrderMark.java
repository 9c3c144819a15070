package io.pgbaton.contracts.text;

/// Strips the invisible byte order mark (U+FEFF) that some editors write at the start of a UTF-8 file.
public final class ByteOrderMark {

    private static final String BOM = "\uFEFF";
    /// The mark in a file that is decoded as ISO 8859-1 because only its ASCII content matters.
    private static final String BOM_AS_LATIN_1 = "\u00EF\u00BB\u00BF";

    private ByteOrderMark() {}

    /// Returns the text without a leading byte order mark.
    public static String without(String text) {
        if (text.startsWith(BOM)) {
            return text.substring(BOM.length());
        }
        return text.startsWith(BOM_AS_LATIN_1) ? text.substring(BOM_AS_LATIN_1.length()) : text;
    }
}
