package io.pgbaton.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.report.Report;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Untrusted records are rejected or sanitized during deserialization.
class InputSanitizerTest {

    private static final ClusterEvent EVENT = Samples.events().findFirst().orElseThrow();

    private static JsonCodec.Read<ClusterEvent> read(Consumer<ObjectNode> forgery) throws IOException {
        ObjectNode forged = (ObjectNode) JsonCodec.mapper().readTree(JsonCodec.write(EVENT));
        forgery.accept(forged);
        return JsonCodec.read(JsonCodec.write(forged), ClusterEvent.class);
    }

    private static ClusterEvent event(Consumer<ObjectNode> forgery) throws IOException {
        return read(forgery) instanceof JsonCodec.Known<ClusterEvent>(ClusterEvent event) ? event : EVENT;
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "x\r\nBcc: somebody@example.com", "a b", "<b>", "../x", "x\u0000"})
    void rejectsInvalidEventId(String id) throws IOException {
        assertThat(read(event -> event.put("id", id))).isInstanceOf(JsonCodec.Malformed.class);
        assertThat(read(event -> event.put("id", "x".repeat(101)))).isInstanceOf(JsonCodec.Malformed.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"+1000000000-12-31T23:59:59Z", "-1000000000-01-01T00:00:00Z", "+10000-01-01T00:00:00Z"})
    void rejectsOutOfRangeTime(String at) throws IOException {
        assertThat(read(event -> event.put("at", at))).isInstanceOf(JsonCodec.Malformed.class);
    }

    @Test
    void replacesFutureTimeWithBrokerTime() {
        Instant appended = EVENT.at().minus(Duration.ofDays(2));

        assertThat(EVENT.loggedAt(appended).at()).isEqualTo(appended);
        assertThat(EVENT.loggedAt(EVENT.at().minusSeconds(60)).at()).isEqualTo(EVENT.at());
    }

    @Test
    void escapesControlCharacters() throws IOException {
        ClusterEvent event = event(forged -> {
            ((ObjectNode) forged.get("subject")).put("kind", "server\u001b[2J");
            ((ObjectNode) forged.get("outcome")).put("details", "\u001b]0;mine\u0007\nnode 2 is fine");
            ((ObjectNode) forged.get("outcome")).putObject("data").put("a\u001bb", "c\u001bd");
        });

        assertThat(event.subject().kind()).isEqualTo("server\\x1b[2J");
        assertThat(event.outcome().details()).isEqualTo("\\x1b]0;mine\\x07 node 2 is fine");
        assertThat(event.outcome().data()).containsExactlyEntriesOf(Map.of("a\\x1bb", "c\\x1bd"));
    }

    @Test
    void truncatesLongText() throws IOException {
        ClusterEvent event = event(forged -> {
            ((ObjectNode) forged.get("subject")).put("kind", "k".repeat(10_000));
            ObjectNode outcome = (ObjectNode) forged.get("outcome");
            outcome.put("details", "d".repeat(100_000));
            ObjectNode data = outcome.putObject("data");
            for (int i = 0; i < 1_000; i++) {
                data.put("n" + i, "v".repeat(20_000));
            }
        });

        assertThat(event.subject().kind()).hasSize(100).endsWith("…");
        assertThat(event.outcome().details()).hasSize(4_000);
        assertThat(event.outcome().data())
                .hasSize(100)
                .allSatisfy((_, value) -> assertThat(value).hasSize(16_000));
    }

    @Test
    void escapesUnknownRecordType() {
        assertThat(JsonCodec.read("{\"type\":\"a\u009bb\"}".getBytes(StandardCharsets.UTF_8), Report.class))
                .isEqualTo(new JsonCodec.Unknown<>("a\\x9bb"));
    }
}
