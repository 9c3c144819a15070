package io.pgbaton.agent.fitness;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.agent.postgres.ServerSettings;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InstalledFilesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '~', quoteCharacter = '^', textBlock = """
        test ! -f /a/%f && absent %p /a/%f  ~ absent
        KEY=1 /absent/push %p               ~ /absent/push
        cat %p | absent > /a/%f             ~ absent
        sh /absent/script.sh %p             ~ /absent/script.sh
        sh -c 'a && absent'                 ~
        . /etc/env && absent                ~
        PATH=/opt absent                    ~
        true; cd /opt && ./absent           ~
        $HOME/push %p                       ~
        true # && absent                    ~
        exit 0                              ~
        """)
    void reportsOnlyProgramsThatAreCertainToRun(String command, @Nullable String missing) {
        InstalledFiles files = new InstalledFiles(
                new ServerSettings(Path.of("/"), Map.of(), List.of(), Map.of(), Instant.EPOCH),
                List.of(Path.of("/bin")),
                Optional.empty());
        assertThat(files.missingProgram(command)).isEqualTo(Optional.ofNullable(missing));
    }
}
