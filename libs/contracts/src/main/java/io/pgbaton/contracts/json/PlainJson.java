package io.pgbaton.contracts.json;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A minimal-allocation scanner for the JSON that pgbaton itself normally writes: no whitespace, no escapes, only
/// ASCII, and fields in declaration order. Any other input causes a `RuntimeException`, and the caller falls back
/// to the codec.
final class PlainJson {

    private static final int MAX_DIGITS = 18;
    private static final int MAX_HEX_DIGITS = 8;
    private static final byte DELETE = 0x7f;
    private static final int MAX_INTERNED_LENGTH = 32;

    /// A direct-mapped cache of frequent strings. A collision replaces the older entry.
    private static final @Nullable String[] INTERNED = new String[512];

    private final byte[] json;
    private int position;

    PlainJson(byte[] json) {
        this.json = json;
    }

    /// Consumes `text` if the record starts with it.
    boolean beginsWith(byte[] text) {
        boolean begins = json.length > text.length && Arrays.equals(json, 0, text.length, text, 0, text.length);
        position = begins ? text.length : 0;
        return begins;
    }

    boolean isAtEnd() {
        return position == json.length;
    }

    /// Returns a field name as it appears before its value.
    static byte[] name(String field) {
        return ('"' + field + "\":").getBytes(StandardCharsets.US_ASCII);
    }

    /// Consumes the field [#name] if it comes next.
    boolean has(byte[] name) {
        boolean first = json[position - 1] == '{';
        int from = first ? position : position + 1;
        int to = from + name.length;
        if (to > json.length
                || !(first || json[position] == ',')
                || !Arrays.equals(json, from, to, name, 0, name.length)) {
            return false;
        }
        position = to;
        return true;
    }

    /// Consumes the name of a field that must come next.
    PlainJson field(byte[] name) {
        if (!has(name)) {
            throw unsupportedFormat();
        }
        return this;
    }

    /// Consumes an opening brace.
    void open() {
        expect('{');
    }

    /// Consumes a closing brace and returns its argument.
    <T> T close(T whole) {
        expect('}');
        return whole;
    }

    void expect(char letter) {
        if (json[position++] != letter) {
            throw unsupportedFormat();
        }
    }

    String text() {
        expect('"');
        int from = position;
        while (json[position] != '"') {
            // non-ASCII bytes are negative
            if (json[position] < ' ' || json[position] == '\\' || json[position] == DELETE) {
                throw unsupportedFormat();
            }
            position++;
        }
        return new String(json, from, position++ - from, StandardCharsets.ISO_8859_1);
    }

    /// Reads a string from a small set of values and returns a cached instance.
    String word() {
        int from = position + 1;
        int hash = 0;
        int to = from;
        for (; json[to] != '"'; to++) {
            hash = 31 * hash + json[to];
        }
        int slot = (hash * 0x9e3779b9) >>> 23;
        String known = INTERNED[slot];
        if (known != null && json[position] == '"' && isAt(from, to, known)) {
            position = to + 1;
            return known;
        }
        String fresh = text();
        if (fresh.length() <= MAX_INTERNED_LENGTH) {
            INTERNED[slot] = fresh;
        }
        return fresh;
    }

    private boolean isAt(int from, int to, String word) {
        if (word.length() != to - from) {
            return false;
        }
        for (int letter = 0; letter < word.length(); letter++) {
            if (word.charAt(letter) != json[from + letter]) {
                return false;
            }
        }
        return true;
    }

    List<String> texts() {
        List<String> texts = new ArrayList<>();
        expect('[');
        if (json[position] == ']') {
            position++;
            return texts;
        }
        do {
            texts.add(text());
        } while (json[position++] == ',');
        position--;
        expect(']');
        return texts;
    }

    /// Reads an integer.
    long number() {
        boolean negative = json[position] == '-';
        int from = negative ? ++position : position;
        long value = 0;
        for (; json[position] >= '0' && json[position] <= '9'; position++) {
            value = 10 * value + json[position] - '0';
        }
        int digits = position - from;
        boolean ends = json[position] == ',' || json[position] == '}' || json[position] == ']';
        if (!ends || digits == 0 || digits > MAX_DIGITS || (digits > 1 && json[from] == '0')) {
            throw unsupportedFormat();
        }
        return negative ? -value : value;
    }

    /// Reads a hexadecimal number of up to 32 bits and consumes the terminator `end`.
    long hexadecimal(char end) {
        int from = position;
        long value = 0;
        for (; json[position] != end; position++) {
            value = value << 4 | HexFormat.fromHexDigit(json[position]);
        }
        int digits = position++ - from;
        if (digits == 0 || digits > MAX_HEX_DIGITS) {
            throw unsupportedFormat();
        }
        return value;
    }

    private static IllegalArgumentException unsupportedFormat() {
        return new IllegalArgumentException("not in the canonical JSON format");
    }
}
