package io.pgbaton.fleet.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestDirectoriesTest {

    @Test
    void copiesLogFilesButNoData(@TempDir Path from, @TempDir Path to) throws IOException {
        Path node = Files.createDirectories(from.resolve("orders/n1"));
        for (String name : List.of("agent.log", "00000000000000000000.log", "passfile")) {
            Files.writeString(node.resolve(name), name);
        }

        TestDirectories.copyLogs(from, to);

        assertThat(to.resolve("orders/n1").toFile().list()).containsExactly("agent.log");
        assertThat(to.resolve("orders/n1/agent.log")).hasContent("agent.log");
    }
}
