package io.pgbaton.fleet.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TeardownTest {

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @Test
    void runsEachStepOnceInReverseOrderDespiteFailure() {
        List<String> ended = new ArrayList<>();
        Teardown teardown = Teardown.begin();
        teardown.of("broker", ended::add);
        teardown.of("database", ended::add);
        teardown.of("monitor", name -> {
            throw new IllegalStateException(name + " failed to stop");
        });

        assertThatThrownBy(teardown::close).hasMessage("monitor failed to stop");
        teardown.of("latecomer", ended::add);

        assertThat(ended).containsExactly("database", "broker", "latecomer");
    }

    @Test
    void cleansUpOnSigterm(@TempDir Path parent) throws IOException, InterruptedException {
        Path folder = parent.resolve("data");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Waiting.class.getName(),
                        folder.toString())
                .start();
        try {
            assertThat(Deadline.in(PATIENCE).await(() -> Files.exists(folder))).isTrue();

            process.destroy();

            assertThat(process.waitFor(PATIENCE)).isTrue();
            assertThat(folder).doesNotExist();
        } finally {
            process.destroyForcibly();
        }
    }

    /// Creates a directory and waits to be terminated.
    public static final class Waiting {

        private Waiting() {}

        public static void main(String[] arguments) {
            try (Teardown teardown = Teardown.begin()) {
                Folders.create(teardown.of(Path.of(arguments[0]), Folders::delete));
                Deadline.in(PATIENCE.multipliedBy(3)).await(() -> false);
            }
        }
    }
}
