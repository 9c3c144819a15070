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

    private static final int MOST_DIGITS = 18;
    private static final int MOST_HEXADECIMAL = 8;
    private static final byte DELETE = 0x7f;
    private static final int LONGEST_WORD = 32;

    /// A direct-mapped cache of frequent strings. A collision replaces the older entry.
    private static final @Nullable String[] WORDS = new String[512];

    private final byte[] json;
    private int at;

    PlainJson(byte[] json) {
        this.json = json;
    }

    /// Consumes `text` if the record starts with it.
    boolean beginsWith(byte[] text) {
        boolean begins = json.length > text.length && Arrays.equals(json, 0, text.length, text, 0, text.length);
        at = begins ? text.length : 0;
        return begins;
    }

    boolean isAtEnd() {
        return at == json.length;
    }

    /// Returns a field name as it appears before its value.
    static byte[] name(String field) {
        return ('"' + field + "\":").getBytes(StandardCharsets.US_ASCII);
    }

    /// Consumes the field [#name] if it comes next.
    boolean has(byte[] name) {
        boolean first = json[at - 1] == '{';
        int from = first ? at : at + 1;
        int to = from + name.length;
        if (to > json.length || !(first || json[at] == ',') || !Arrays.equals(json, from, to, name, 0, name.length)) {
            return false;
        }
        at = to;
        return true;
    }

    /// Consumes the name of a field that must come next.
    PlainJson field(byte[] name) {
        if (!has(name)) {
            throw unusual();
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
        if (json[at++] != letter) {
            throw unusual();
        }
    }

    String text() {
        expect('"');
        int from = at;
        while (json[at] != '"') {
            // non-ASCII bytes are negative
            if (json[at] < ' ' || json[at] == '\\' || json[at] == DELETE) {
                throw unusual();
            }
            at++;
        }
        return new String(json, from, at++ - from, StandardCharsets.ISO_8859_1);
    }

    /// Reads a string from a small set of values and returns a cached instance.
    String word() {
        int from = at + 1;
        int hash = 0;
        int to = from;
        for (; json[to] != '"'; to++) {
            hash = 31 * hash + json[to];
        }
        int place = (hash * 0x9e3779b9) >>> 23;
        String known = WORDS[place];
        if (known != null && json[at] == '"' && isAt(from, to, known)) {
            at = to + 1;
            return known;
        }
        String fresh = text();
        if (fresh.length() <= LONGEST_WORD) {
            WORDS[place] = fresh;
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
        if (json[at] == ']') {
            at++;
            return texts;
        }
        do {
            texts.add(text());
        } while (json[at++] == ',');
        at--;
        expect(']');
        return texts;
    }

    /// Reads an integer.
    long number() {
        boolean negative = json[at] == '-';
        int from = negative ? ++at : at;
        long value = 0;
        for (; json[at] >= '0' && json[at] <= '9'; at++) {
            value = 10 * value + json[at] - '0';
        }
        int digits = at - from;
        boolean ends = json[at] == ',' || json[at] == '}' || json[at] == ']';
        if (!ends || digits == 0 || digits > MOST_DIGITS || (digits > 1 && json[from] == '0')) {
            throw unusual();
        }
        return negative ? -value : value;
    }

    /// Reads a hexadecimal number of up to 32 bits and consumes the terminator `end`.
    long hexadecimal(char end) {
        int from = at;
        long value = 0;
        for (; json[at] != end; at++) {
            value = value << 4 | HexFormat.fromHexDigit(json[at]);
        }
        int digits = at++ - from;
        if (digits == 0 || digits > MOST_HEXADECIMAL) {
            throw unusual();
        }
        return value;
    }

    private static IllegalArgumentException unusual() {
        return new IllegalArgumentException("not in the canonical JSON format");
    }
}
