package io.pgbaton.agent.guard;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.config.AgentFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The guard's shell parser and the agent must read the same values from agent.conf.
class GuardConfTest {

    private static final String SCRIPT = """
        LC_ALL=C
        . ../distribution/src/sh/guard-conf.sh
        read_settings "$1" || exit 1
        [ "$guarded" = off ] || guarded=on
        printf '%s\\n' "$state" "$shutdown_millis" "$guarded"
        """;

    private static final String REQUIRED = """
        node_id = 01
        node_name = n1
        conninfo = 'host=db1 user=pgbaton'
        data_directory = '/srv/pg'
        cluster = orders
        bus = '127.0.0.1:9092'
        """;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "\uFEFFstate_directory = '/srv/state'",
                "STATE_DIRECTORY '/srv/it''s # a\\b' # comment\r",
                "state_directory.old = /srv/old",
                "shutdown_check_timeout = 090",
                "shutdown_check_timeout = ' 2 MIN '",
                "guard No",
                "state_directory = \"/srv/a # b\" # comment",
                "\u00A0state_directory\u00A0=\u00A0'/srv/state'\u00A0",
                "shutdown_check_timeout\u00A0= \"90\"\u00A0",
                "witness on",
                "include_dir 'more'"
            })
    void guardAndAgentAgree(String line, @TempDir Path directory) throws IOException, InterruptedException {
        Files.createDirectories(directory.resolve("more/old.conf"));
        Files.writeString(directory.resolve("more/witness.conf"), "witness = 'Yes'\n");
        Path file = Files.writeString(directory.resolve("agent.conf"), line + "\n" + REQUIRED);
        AgentConfig config = AgentFile.load(file).config();

        for (String shell : List.of("dash", "bash")) {
            Process guard = new ProcessBuilder(shell, "-c", SCRIPT, "guard", file.toString())
                    .redirectErrorStream(true)
                    .start();
            assertThat(guard.inputReader().lines())
                    .containsExactly(
                            config.local().stateDirectory().toString(),
                            Long.toString(config.timing().timeouts().shutdown().toMillis()),
                            config.local().guarded() ? "on" : "off");
            assertThat(guard.waitFor()).isZero();
        }
    }
}
