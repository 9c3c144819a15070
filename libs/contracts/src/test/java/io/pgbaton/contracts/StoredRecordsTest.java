package io.pgbaton.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.report.Report;
import io.pgbaton.contracts.request.Request;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Reads Kafka records that the code of each earlier format wrote. A line is the record's type and its JSON.
class StoredRecordsTest {

    private static final Map<String, Class<?>> TYPES = Map.of(
            "report", Report.class,
            "decision", Decision.class,
            "view", ClusterView.class,
            "request", Request.class,
            "event", ClusterEvent.class);

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 4})
    void everyStoredValueSurvivesReading(int format) throws IOException {
        assertThat(Files.readAllLines(Path.of("src/test/resources/stored/records-" + format + ".txt")))
                .hasSizeGreaterThan(30)
                .allSatisfy(line -> {
                    String[] parts = line.split(" ", 2);
                    JsonCodec.Read<?> read = JsonCodec.read(
                            parts[1].getBytes(StandardCharsets.UTF_8), Objects.requireNonNull(TYPES.get(parts[0])));

                    assertThat(read).isInstanceOf(JsonCodec.Known.class);
                    assertContains(
                            JsonCodec.mapper().readTree(JsonCodec.write(((JsonCodec.Known<?>) read).value())),
                            JsonCodec.mapper().readTree(parts[1]));
                });
    }

    private static void assertContains(JsonNode read, JsonNode stored) {
        if (stored.isObject()) {
            stored.properties().forEach(field -> assertContains(read.path(field.getKey()), field.getValue()));
        } else if (stored.isArray()) {
            IntStream.range(0, stored.size()).forEach(index -> assertContains(read.path(index), stored.get(index)));
        } else if (!stored.isNull()) {
            assertThat(read.toString()).isEqualTo(stored.toString());
        }
    }
}
