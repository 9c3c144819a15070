package io.pgbaton.monitor.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.monitor.fixture.Node;
import io.pgbaton.monitor.fixture.TestPublisher;
import io.pgbaton.monitor.fixture.Views;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs the stream example from docs/monitoring/consuming-events.md verbatim.
@QuarkusTest
@QuarkusTestResource(SharedKafkaAndHistory.class)
@Tag("monitor")
class StreamGuideTest extends MonitorApiTestBase {

    private static final Pattern COMMAND = Pattern.compile("(?ms)^```bash\\n# stream.sh\\n(.*?)^```$");

    @Test
    void examplePrintsClusterStatus() throws IOException {
        Matcher guide = COMMAND.matcher(Files.readString(Path.of("..", "docs", "monitoring", "consuming-events.md")));
        assertThat(guide.find()).isTrue();
        List<String> command = List.of(
                "env",
                "TOKEN=none",
                "MONITOR=" + baseUri.toString().replaceFirst("/$", ""),
                "timeout",
                "5",
                "bash",
                "-c",
                guide.group(1));

        publisher.publish(Views.steady("orders", 1, 2));
        publisher.publish(Node.of("orders", 1).described());
        await().atMost(TIMEOUT).untilAsserted(() -> {
            publisher.publish(Node.of("orders", 1).primary(TestPublisher.nextSequence(), 9_000));
            publisher.flush();
            assertThat(ExternalCommand.tryToRun(Duration.ofSeconds(30), command).output())
                    .contains("event:cluster", "\"cluster\":\"orders\"");
        });
    }
}
