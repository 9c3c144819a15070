package io.pgbaton.agent.guard;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The guard relies on signals, and none may crash it. Bash 5.2 exits if one arrives while it is parsing `$(…)`.
class GuardShellTest {

    private static final Path SOURCES = Path.of("..", "distribution", "src");
    /// Arithmetic expansion is not affected.
    private static final Pattern SUBSTITUTION = Pattern.compile("\\$\\((?!\\()");

    @ParameterizedTest
    @ValueSource(strings = {"dash", "bash"})
    @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void logsEveryLineDuringSignalStorm(String shell) throws IOException, InterruptedException {
        String script = """
                . "$1/sh/guard-proc.sh"
                trap : URG
                (while kill -URG $$; do turns=0; while [ $turns -lt 20 ]; do turns=$((turns + 1)); done; done) >/dev/null 2>&1 &
                lines=0
                while [ $lines -lt 300 ]; do
                    lines=$((lines + 1))
                    log INFO "line $lines"
                done
                kill $!
                """;
        Process process = new ProcessBuilder(shell, "-c", script, "guard", SOURCES.toString())
                .redirectErrorStream(true)
                .start();

        assertThat(process.inputReader().lines()).hasSize(300).allMatch(line -> line.contains("INFO guard: line "));
        assertThat(process.waitFor()).isZero();
    }

    @Test
    void guardScriptsUseOnlyBackquoteSubstitution() throws IOException {
        List<Path> scripts;
        try (Stream<Path> files = Files.walk(SOURCES)) {
            scripts = files.filter(file -> file.getFileName().toString().matches("pgbaton-guard|guard-.*|launch.sh"))
                    .toList();
        }
        assertThat(scripts).hasSizeGreaterThan(5);
        for (Path file : scripts) {
            assertThat(Files.readAllLines(file)).as(file.toString()).noneMatch(SUBSTITUTION.asPredicate());
        }
    }
}
