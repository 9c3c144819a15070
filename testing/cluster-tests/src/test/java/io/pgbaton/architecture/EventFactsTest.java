package io.pgbaton.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventFact;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Every data field that the event schemas declare must still be written by some component.
class EventFactsTest {

    private static final Pattern NAME = Pattern.compile("\"(\\w+)\"");

    @Test
    void everyDeclaredFieldIsWritten() throws IOException {
        Set<String> written = new HashSet<>();
        for (String module : Set.of(
                "libs/authority",
                "cli",
                "libs/contracts",
                "failover-service",
                "monitor-service",
                "node-agent",
                "notifier-service",
                "libs/service-http")) {
            try (Stream<Path> files = Files.walk(Path.of("../..", module, "src", "main", "java"))) {
                for (Path file : files.filter(EventFactsTest::isSource).toList()) {
                    NAME.matcher(Files.readString(file)).results().forEach(name -> written.add(name.group(1)));
                }
            }
        }

        // the names of failover phase fields are built by appending _ms
        assertThat(Stream.of(EventFact.values()).map(EventFact::wireName))
                .allSatisfy(name -> assertThat(written.contains(name) || written.contains(name.replace("_ms", "")))
                        .as(name)
                        .isTrue());
    }

    private static boolean isSource(Path file) {
        return Files.isRegularFile(file) && !file.endsWith("EventFact.java");
    }
}
