package io.pgbaton.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.json.Placement;
import io.pgbaton.contracts.report.Report;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Rule D1: a record is valid only if its key, partition and body agree.
class PlacementTest {

    private static final Placement PLACEMENT = new Placement(24);

    private static byte[] key(String name) {
        return name.getBytes(StandardCharsets.UTF_8);
    }

    /// The hashes are those of Kafka's own UtilsTest.
    @ParameterizedTest
    @CsvSource({
        "foobar, -790332482",
        "a-little-bit-long-string, -985981536",
        "a-little-bit-longer-string, -1486304829",
        "abc, 479470107"
    })
    void partitionMatchesKafkaPartitioner(String key, int murmur2) {
        assertThat(PLACEMENT.partitionOf(key(key))).isEqualTo((murmur2 & 0x7fffffff) % 24);
    }

    @ParameterizedTest
    @MethodSource("io.pgbaton.contracts.Samples#decisions")
    void acceptsCorrectlyPlacedRecord(Decision decision) {
        byte[] key = key(decision.cluster().name());

        assertThat(PLACEMENT.read(key, PLACEMENT.partitionOf(key), JsonCodec.write(decision), Decision.class))
                .isEqualTo(new JsonCodec.Known<>(decision));
    }

    @ParameterizedTest
    @MethodSource("io.pgbaton.contracts.Samples#decisions")
    void rejectsRecordWithAnotherClustersKey(Decision decision) {
        byte[] key = key("billing");

        assertThat(PLACEMENT.read(key, PLACEMENT.partitionOf(key), JsonCodec.write(decision), Decision.class))
                .isInstanceOf(JsonCodec.Misplaced.class);
    }

    @ParameterizedTest
    @MethodSource("io.pgbaton.contracts.Samples#reports")
    void rejectsRecordInWrongPartition(Report report) {
        byte[] key = key(report.cluster().name());
        int elsewhere = (PLACEMENT.partitionOf(key) + 1) % 24;

        assertThat(PLACEMENT.read(key, elsewhere, JsonCodec.write(report), Report.class))
                .isInstanceOf(JsonCodec.Misplaced.class);
    }

    @Test
    void rejectsRecordWithoutKey() {
        assertThat(PLACEMENT.read(null, 0, JsonCodec.write(Samples.HEARTBEAT), Report.class))
                .isInstanceOf(JsonCodec.Misplaced.class);
        assertThat(Placement.readAnywhere(null, JsonCodec.write(Samples.HEARTBEAT), Report.class))
                .isInstanceOf(JsonCodec.Misplaced.class);
    }

    @Test
    void readAnywhereChecksOnlyKey() {
        byte[] heartbeat = JsonCodec.write(Samples.HEARTBEAT);

        assertThat(Placement.readAnywhere(key(Samples.HEARTBEAT.cluster().name()), heartbeat, Report.class))
                .isEqualTo(new JsonCodec.Known<>(Samples.HEARTBEAT));
        assertThat(Placement.readAnywhere(key("billing"), heartbeat, Report.class))
                .isInstanceOf(JsonCodec.Misplaced.class);
    }
}
