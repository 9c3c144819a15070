package io.pgbaton.cli.adopt;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.host.HostCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NextStepsTest {

    @Test
    void blocksPatroniWithoutReplacingItsUnitFile(@TempDir Path units) throws IOException {
        Path unit = Files.writeString(units.resolve("patroni.service"), "[Service]");
        String command = NextSteps.afterPatroni("orders").getLast().replaceFirst(".*every node: ", "");

        String calls = HostCommand.of(
                        "sh",
                        "-c",
                        "systemctl() { echo \"$*\"; }; " + command.replace("/etc/systemd/system", units.toString()))
                .run();

        assertThat(calls).isEqualTo("daemon-reload");
        assertThat(unit).hasContent("[Service]");
        assertThat(units.resolve("patroni.service.d/10-pgbaton.conf")).hasContent("[Unit]\nConditionPathExists=!/");
        assertThat(Path.of("../docs/installation/migrating-from-patroni.md"))
                .content()
                .contains(command);
    }
}
