package io.pgbaton.agent.postgres.wal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.Timeline;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WalFilesTest {

    private static final int PAGE = 8192;
    private static final short FORMAT = (short) 0xD110;
    private static final Lsn FROM = new Lsn(PAGE + 100);

    private DataDirectory data;
    private Path directory;

    @BeforeEach
    void createWalDirectory(@TempDir Path path) throws IOException {
        data = new DataDirectory(path);
        directory = Files.createDirectory(data.wal());
    }

    /// Everything in `pg_wal` is replayed, so only pages of this server's WAL may be written there.
    @Test
    void acceptsOnlyPagesWithMatchingAddressAndMagic() throws IOException {
        Files.write(directory.resolve("000000010000000000000000"), pages(0, 4, FORMAT));
        WalFiles files = WalFiles.of(data, new Timeline(1));

        assertThatCode(() -> files.check(tail(pages(1, 2, FORMAT)), FROM)).doesNotThrowAnyException();
        assertThatThrownBy(() -> files.check(tail(pages(4, 2, FORMAT)), FROM))
                .hasMessageContaining("not a valid WAL page");
        assertThatThrownBy(() -> files.check(tail(pages(1, 2, (short) 7)), FROM))
                .hasMessageContaining("not a valid WAL page");
        byte[] broken = pages(1, 2, FORMAT);
        assertThatThrownBy(() -> files.check(tail(java.util.Arrays.copyOf(broken, broken.length - 1)), FROM))
                .hasMessageContaining("not a valid WAL page");
    }

    @Test
    void copiesAndAcceptsWalBeyondSwitch() throws IOException {
        WalFiles files = switchedSegment();
        Files.write(directory.resolve("000000010000000000000001"), padded(pages(4, 1, FORMAT)));

        // before the switch record, within the padding, and at the start of the next segment
        for (Lsn from : new Lsn[] {FROM, new Lsn(3 * PAGE), new Lsn(4 * PAGE)}) {
            ByteArrayOutputStream copy = new ByteArrayOutputStream();
            assertThat(files.copyTo(copy, from, new Lsn(Long.MAX_VALUE))).isEqualTo(5 * PAGE - from.bytes());
            files.check(Files.write(directory.resolve("tail"), copy.toByteArray()), from);
        }
    }

    @Test
    void copiesZerosOnlyIfSegmentIsFinished() throws IOException {
        WalFiles files = switchedSegment();
        Files.write(directory.resolve("000000010000000000000001"), new byte[4 * PAGE]);
        assertThat(files.copyTo(new ByteArrayOutputStream(), FROM, new Lsn(Long.MAX_VALUE)))
                .isEqualTo(2 * PAGE - FROM.bytes());

        Path status = Files.createDirectory(directory.resolve("archive_status"));
        Files.createFile(status.resolve("000000010000000000000000.ready"));
        assertThat(files.copyTo(new ByteArrayOutputStream(), FROM, new Lsn(Long.MAX_VALUE)))
                .isEqualTo(4 * PAGE - FROM.bytes());
    }

    private WalFiles switchedSegment() throws IOException {
        Files.write(directory.resolve("000000010000000000000000"), padded(pages(0, 2, FORMAT)));
        return WalFiles.of(data, new Timeline(1));
    }

    private static byte[] padded(byte[] pages) {
        return java.util.Arrays.copyOf(pages, 4 * PAGE);
    }

    private Path tail(byte[] pages) throws IOException {
        return Files.write(directory.resolve("tail"), java.util.Arrays.copyOfRange(pages, 100, pages.length));
    }

    private static byte[] pages(int first, int count, short format) {
        ByteBuffer pages = ByteBuffer.allocate(count * PAGE).order(ByteOrder.nativeOrder());
        for (int page = 0; page < count; page++) {
            pages.putShort(page * PAGE, format);
            pages.putLong(page * PAGE + 8, (long) (first + page) * PAGE);
        }
        return pages.array();
    }
}
