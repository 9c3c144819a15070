package io.pgbaton.contracts.json;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Steps through JSON as our own programs write it nearly always: without white space, escapes or letters
/// beyond ASCII, the fields in their order. It makes no objects but what it is asked for. Anything else in the least is
/// a `RuntimeException`: whoever reads leaves such a record to the codec.
final class PlainJson {

    private static final int MOST_DIGITS = 18;
    private static final int MOST_HEXADECIMAL = 8;
    private static final byte DELETE = 0x7f;
    private static final int LONGEST_WORD = 32;

    /// Words that come again and again, each at the place that its hash gives it: the last one there stays.
    private static final @Nullable String[] WORDS = new String[512];

    private final byte[] json;
    private int at;

    PlainJson(byte[] json) {
        this.json = json;
    }

    /// Whether the record begins so; then it is read from behind that.
    boolean beginsWith(byte[] text) {
        boolean begins = json.length > text.length && Arrays.equals(json, 0, text.length, text, 0, text.length);
        at = begins ? text.length : 0;
        return begins;
    }

    boolean isAtEnd() {
        return at == json.length;
    }

    /// The name of a field, as it is written before its value.
    static byte[] name(String field) {
        return ('"' + field + "\":").getBytes(StandardCharsets.US_ASCII);
    }

    /// Whether the field with this [#name] comes next; then its value does.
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

    /// Goes to the value of a field that has to come next.
    PlainJson field(byte[] name) {
        if (!has(name)) {
            throw unusual();
        }
        return this;
    }

    /// Goes into an object.
    void open() {
        expect('{');
    }

    /// Leaves the object of which `whole` was made.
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
            // letters beyond ASCII are negative here
            if (json[at] < ' ' || json[at] == '\\' || json[at] == DELETE) {
                throw unusual();
            }
            at++;
        }
        return new String(json, from, at++ - from, StandardCharsets.ISO_8859_1);
    }

    /// A text of which there are few: the same object each time.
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

    /// A whole number.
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

    /// A number of up to 32 bits that ends with this letter, which is passed.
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
        return new IllegalArgumentException("not as our programs write it");
    }
}
