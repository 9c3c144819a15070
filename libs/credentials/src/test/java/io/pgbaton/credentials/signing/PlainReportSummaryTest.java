package io.pgbaton.credentials.signing;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.json.JsonCodec;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PlainReportSummaryTest {

    private static final String REPORT =
            "{\"type\":\"heartbeat\",\"cluster\":\"orders\",\"node\":12,\"a\":{\"b\":1},\"c\":2}";

    @Test
    void summarizesWhatAgentsWrite() {
        assertThat(PlainReportSummary.read(REPORT.getBytes(StandardCharsets.UTF_8)))
                .contains(new RecordSummary("heartbeat", "orders", "12", false));
    }

    @Test
    void declinesEditedJsonOrAgreesWithTheParser() {
        List<String> pieces = List.of(
                ",\"node\":3",
                ",\"type\" :\"marker\"",
                ",\"cluster\":\"billing\"",
                ",\"n\\u006fde\":3",
                ".5",
                "e1",
                "7",
                " ",
                "\\\"",
                "é");
        Random random = new Random(31);
        int compared = 0;
        for (int round = 0; round < 20_000; round++) {
            StringBuilder edited = new StringBuilder(REPORT);
            for (int edit = random.nextInt(2); edit < 2; edit++) {
                edited.insert(random.nextInt(edited.length()), pieces.get(random.nextInt(pieces.size())));
            }
            byte[] json = edited.toString().getBytes(StandardCharsets.UTF_8);
            Optional<RecordSummary> summary = PlainReportSummary.read(json);
            if (summary.isPresent() && isJson(json)) {
                compared++;
                assertThat(summary).as("%s", edited).isEqualTo(RecordSummary.parse(Topic.HEARTBEATS, json));
            }
        }
        assertThat(compared).isGreaterThan(500);
    }

    /// Consumers reject anything else, whatever its summary.
    private static boolean isJson(byte[] json) {
        return JsonCodec.read(json, Object.class) instanceof JsonCodec.Known<Object>;
    }

    @Test
    void declinesOverlongEncodingOfAFieldName() {
        String overlong = REPORT.replace("\"c\"", "\"n\301\257de\"");

        assertThat(PlainReportSummary.read(overlong.getBytes(StandardCharsets.ISO_8859_1)))
                .isEmpty();
    }
}
