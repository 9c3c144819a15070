package io.pgbaton.monitor.history.table;

import io.pgbaton.contracts.id.Lsn;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Encodes rows in PostgreSQL's binary COPY format, which costs about a third as much as text on both client and
/// server.
final class CopyBuffer {

    private static final byte[] SIGNATURE = {'P', 'G', 'C', 'O', 'P', 'Y', '\n', (byte) 0xFF, '\r', '\n', 0};
    private static final long EPOCH_2000_SECONDS = 946_684_800L;

    private ByteBuffer bytes;

    CopyBuffer(int expectedBytes) {
        bytes = ByteBuffer.allocate(expectedBytes);
        // No flags and no header extension.
        ensureCapacity(SIGNATURE.length + 8).put(SIGNATURE).putInt(0).putInt(0);
    }

    void row(int columns) {
        ensureCapacity(Short.BYTES).putShort((short) columns);
    }

    void text(String value) {
        byte[] utf8 = value.getBytes(StandardCharsets.UTF_8);
        ensureCapacity(Integer.BYTES + utf8.length).putInt(utf8.length).put(utf8);
    }

    void int4(int value) {
        ensureCapacity(2 * Integer.BYTES).putInt(Integer.BYTES).putInt(value);
    }

    void int8(@Nullable Long value) {
        if (value == null) {
            putNull();
        } else {
            ensureCapacity(Integer.BYTES + Long.BYTES).putInt(Long.BYTES).putLong(value);
        }
    }

    void lsn(@Nullable Lsn value) {
        int8(value == null ? null : (Long) value.bytes());
    }

    /// Writes a timestamp as microseconds since the year 2000.
    void timestamptz(@Nullable Instant value) {
        int8(
                value == null
                        ? null
                        : (Long) ((value.getEpochSecond() - EPOCH_2000_SECONDS) * 1_000_000 + value.getNano() / 1_000));
    }

    /// Returns the number of buffered bytes.
    int size() {
        return bytes.position();
    }

    byte[] drain() {
        byte[] taken = Arrays.copyOf(bytes.array(), bytes.position());
        bytes.clear();
        return taken;
    }

    /// Returns the buffered bytes followed by the trailer.
    byte[] finish() {
        ensureCapacity(Short.BYTES).putShort((short) -1);
        return drain();
    }

    private void putNull() {
        ensureCapacity(Integer.BYTES).putInt(-1);
    }

    private ByteBuffer ensureCapacity(int needed) {
        if (bytes.remaining() < needed) {
            bytes.flip();
            bytes = ByteBuffer.allocate(Math.max(bytes.capacity() * 2, bytes.limit() + needed))
                    .put(bytes);
        }
        return bytes;
    }
}
