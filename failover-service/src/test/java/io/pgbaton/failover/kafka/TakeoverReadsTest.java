package io.pgbaton.failover.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.kafka.KafkaEndpoint;
import io.pgbaton.kafka.SigningInterceptor;
import io.pgbaton.kafka.VerifyingInterceptor;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TakeoverReadsTest {

    private static final TopicPartition LOG = LogReader.heartbeatsOf(0);
    private static final String POSITION =
            "{\"type\":\"heartbeat\",\"cluster\":\"orders\",\"node\":%d,\"server\":{\"wal\":{}}}";
    private static final String CRASHED = "{\"type\":\"heartbeat\",\"cluster\":\"orders\",\"node\":%d,\"server\":{}}";
    private static final String DESCRIPTION = "{\"type\":\"node\",\"cluster\":\"orders\",\"node\":%d,\"profile\":{}}";

    private final List<SigningInterceptor> agents = List.of(new SigningInterceptor(), new SigningInterceptor());
    private final List<ConsumerRecord<byte[], byte[]>> log = new ArrayList<>();
    private KafkaSettings service;
    private int position;

    @BeforeEach
    void issueCredentials(@TempDir Path directory) {
        SignedFleet fleet =
                new SignedFleet(new KafkaSettings(KafkaEndpoint.plain(FreePort.closedAddress()), 1), directory);
        service = fleet.service("s1", "require");
        for (int node = 1; node <= agents.size(); node++) {
            agents.get(node - 1)
                    .configure(fleet.node(new ClusterId("orders"), new NodeId(node))
                            .producer());
        }
    }

    @Test
    void keepsLastPositionAndDescriptionOfEachAgentAndEveryLiveRecord() {
        append(signed(2, POSITION));
        List.of(DESCRIPTION, POSITION, DESCRIPTION, POSITION, CRASHED, POSITION, POSITION)
                .forEach(report -> append(signed(1, report)));

        assertThat(read(6, 100)).containsExactly(0, 3, 4, 5, 6, 7);
    }

    @Test
    void forgedReportCannotHideTheLastPosition() {
        append(signed(1, POSITION));
        append(forged(signed(1, POSITION)));

        assertThat(read(2, 1)).containsExactly(0);
    }

    @Test
    void skippedReportCannotBeReplayed() {
        ProducerRecord<byte[], byte[]> skipped = signed(1, POSITION);
        List.of(skipped, signed(1, POSITION), skipped, skipped, signed(1, POSITION))
                .forEach(this::append);

        assertThat(read(3, 1)).containsExactly(1, 4);
    }

    @Test
    void floodEndsTheCompactionEarly() {
        append(new ProducerRecord<>(LOG.topic(), new byte[1], new byte[9 << 20]));
        append(signed(1, POSITION));
        append(signed(1, POSITION));

        assertThat(read(3, 1)).containsExactly(1, 2);
    }

    @Test
    void givesTheSameEvidenceAsReadingEverything() {
        for (int seed = 0; seed < 300; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            List<ProducerRecord<byte[], byte[]>> sent = new ArrayList<>();
            log.clear();
            while (sent.size() < 30) {
                var next = signed(
                        random.nextInt(1, 3),
                        List.of(POSITION, CRASHED, DESCRIPTION).get(random.nextInt(3)));
                sent.add(random.nextInt(12) == 0 ? forged(next) : next);
                append(sent.getLast());
                if (random.nextInt(4) == 0) {
                    append(sent.get(random.nextInt(sent.size())));
                }
            }
            int liveFrom = random.nextInt(log.size() + 1);

            assertThat(evidence(read(liveFrom, random.nextInt(1, 10)), liveFrom))
                    .as("seed %d", seed)
                    .isEqualTo(evidence(read(0, 1), liveFrom));
        }
    }

    /// The offsets of every live record, and of the last earlier record of each node and kind.
    private Map<String, Integer> evidence(List<Integer> offsets, int liveFrom) {
        Map<String, Integer> evidence = new HashMap<>();
        offsets.forEach(offset -> evidence.put(
                offset < liveFrom ? new String(log.get(offset).value(), UTF_8) : "live " + offset, offset));
        return evidence;
    }

    /// Returns the accepted offsets.
    private List<Integer> read(int liveFrom, int fetchSize) {
        List<Integer> accepted = new ArrayList<>();
        FetchedRecords queue = new FetchedRecords();
        TakeoverReads reads =
                new TakeoverReads(VerifyingInterceptor.detach(service.reader()).orElseThrow(), (partition, offset) -> {
                    queue.discard(partition);
                    position = (int) offset;
                });
        reads.begin(LOG, 0, liveFrom);
        position = 0;
        while (position < log.size()) {
            int from = position;
            position = Math.min(log.size(), from + fetchSize);
            queue.add(LOG, reads.collect(LOG, log.subList(from, position)));
            reads.release(_ -> position, queue);
            queue.drain(Duration.ofHours(1), record -> {
                if (reads.accepts(record)) {
                    accepted.add((int) record.offset());
                }
            });
        }
        return accepted;
    }

    private ProducerRecord<byte[], byte[]> signed(int node, String report) {
        return agents.get(node - 1)
                .onSend(new ProducerRecord<>(
                        LOG.topic(),
                        "orders".getBytes(UTF_8),
                        report.replace("%d", "" + node).getBytes(UTF_8)));
    }

    private static ProducerRecord<byte[], byte[]> forged(ProducerRecord<byte[], byte[]> record) {
        byte[] changed = (new String(record.value(), UTF_8) + " ").getBytes(UTF_8);
        return new ProducerRecord<>(record.topic(), 0, record.key(), changed, record.headers());
    }

    private void append(ProducerRecord<byte[], byte[]> record) {
        log.add(new ConsumerRecord<>(
                LOG.topic(),
                0,
                log.size(),
                System.currentTimeMillis(),
                TimestampType.LOG_APPEND_TIME,
                record.key().length,
                record.value().length,
                record.key(),
                record.value(),
                record.headers(),
                Optional.empty()));
    }
}
