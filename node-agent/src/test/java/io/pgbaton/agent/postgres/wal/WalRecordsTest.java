package io.pgbaton.agent.postgres.wal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.fleet.postgres.PostgresBinaries;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.postgres.StopMode;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Rule F4a, on WAL that a real server wrote.
@Tag("agent")
class WalRecordsTest {
    private static final Timeline FIRST = new Timeline(1);
    private static final Timeline SECOND = new Timeline(2);

    @ParameterizedTest
    @ValueSource(ints = {13, 18})
    void findsLastCompleteRecordWhereverWalIsCut(int major) throws IOException {
        Random random = new Random(major);
        try (PostgresServer server = PostgresServer.in(
                TestDirectories.temporary("wal"), FreePort.next(), PostgresBinaries.assumeVersion(major))) {
            server.initdb();
            server.start();
            Lsn start = emit(server, 1);
            server.execute("SELECT pg_switch_wal()");
            List<Message> messages = new ArrayList<>();
            for (int index = 0; index < 40; index++) {
                int size = index == 20 ? 20 << 20 : 100 + random.nextInt(30_000);
                messages.add(new Message(emit(server, size), size));
            }
            server.execute("SELECT txid_current(), pg_logical_emit_message(true, 'flush', '')");
            server.stop(StopMode.IMMEDIATE);
            DataDirectory data = new DataDirectory(server.dataDirectory());
            WalFiles files = WalFiles.of(data, FIRST);
            assertThat(end(data, FIRST, start).bytes()
                            - WalRecords.estimateEnd(data, FIRST, start).bytes())
                    .isBetween(0L, 8192L);

            for (Message message : messages.reversed()) {
                overwrite(files, message.end(), random);
                assertThat(end(data, FIRST, start)).isEqualTo(message.end());
                assertThat(end(data, FIRST, message.end())).isEqualTo(message.end());

                Lsn cut = new Lsn(message.end().bytes() - random.nextInt(50, message.size()));
                overwrite(files, cut, random);
                assertThat(end(data, FIRST, cut))
                        .isEqualTo(end(data, FIRST, start))
                        .isLessThan(new Lsn(message.end().bytes() - message.size()));
            }
            assertThatIOException().isThrownBy(() -> end(data, FIRST, new Lsn(1L << 40)));
        }
    }

    @Test
    void completesPartlyStreamedFirstSegmentOfTimeline() throws IOException {
        try (PostgresServer server = PostgresServer.running()) {
            Lsn streamed = emit(server, 100);
            Lsn fork = emit(server, 2 << 20);
            server.stop(StopMode.FAST);
            DataDirectory data = new DataDirectory(server.dataDirectory());
            WalFiles first = WalFiles.of(data, FIRST);
            byte[] prefix =
                    Arrays.copyOf(Files.readAllBytes(first.segmentOf(fork.bytes())), (int) first.offsetOf(streamed));
            first.forTimeline(SECOND)
                    .append(new ByteArrayInputStream(prefix), new Lsn(streamed.bytes() - prefix.length));
            Files.writeString(data.wal().resolve(DataDirectory.historyFile(SECOND)), "1\t" + fork + "\tpromotion\n");
            assertThat(end(data, SECOND, streamed)).isEqualTo(streamed);

            WalRecords.completeFirstSegment(data, SECOND, streamed);

            assertThat(end(data, SECOND, streamed)).isEqualTo(fork);
        }
    }

    private record Message(Lsn end, int size) {}

    private static Lsn emit(PostgresServer server, int size) {
        return Lsn.parse(server.query("SELECT pg_logical_emit_message(false, 'test', repeat('x', " + size + "))"));
    }

    /// Leaves the zeros of a new segment or the garbage of a recycled one.
    private static void overwrite(WalFiles files, Lsn from, Random random) throws IOException {
        byte[] bytes = new byte[64];
        if (random.nextBoolean()) {
            random.nextBytes(bytes);
        }
        files.append(new ByteArrayInputStream(bytes), from);
    }

    private static Lsn end(DataDirectory data, Timeline timeline, Lsn known) throws IOException {
        return WalRecords.end(data, timeline, known, _ -> {});
    }
}
