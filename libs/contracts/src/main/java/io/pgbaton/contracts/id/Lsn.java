package io.pgbaton.contracts.id;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.HexFormat;
import java.util.Locale;

/// A WAL position in bytes: PostgreSQL's `pg_lsn`, an unsigned 64-bit number written as `0/5000060`.
public record Lsn(long bytes) implements Comparable<Lsn> {

    private static final int MAX_HEX_DIGITS = 8;

    @JsonCreator
    public static Lsn parse(String text) {
        int slash = text.indexOf('/');
        if (!isHexNumber(text, 0, slash) || !isHexNumber(text, slash + 1, text.length())) {
            throw new IllegalArgumentException(
                    "\"" + text + "\" is not an LSN: expected two hexadecimal numbers separated by a slash");
        }
        return new Lsn(Long.parseLong(text, 0, slash, 16) << 32 | Long.parseLong(text, slash + 1, text.length(), 16));
    }

    private static boolean isHexNumber(String text, int from, int to) {
        for (int index = from; index < to; index++) {
            if (!HexFormat.isHexDigit(text.charAt(index))) {
                return false;
            }
        }
        return to > from && to - from <= MAX_HEX_DIGITS;
    }

    /// Bytes from `older` to this position; zero when `older` is not behind.
    public long bytesAheadOf(Lsn older) {
        return compareTo(older) > 0 ? bytes - older.bytes : 0;
    }

    public static Lsn furthest(Lsn one, Lsn other) {
        return one.compareTo(other) >= 0 ? one : other;
    }

    @Override
    public int compareTo(Lsn other) {
        return Long.compareUnsigned(bytes, other.bytes);
    }

    @Override
    @JsonValue
    public String toString() {
        // String.format is too slow here: every heartbeat contains three LSNs
        return (Long.toHexString(bytes >>> 32) + '/' + Long.toHexString(bytes & 0xFFFF_FFFFL)).toUpperCase(Locale.ROOT);
    }
}
