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

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @Test
    void runsEachStepOnceInReverseOrderDespiteFailure() {
        List<String> closed = new ArrayList<>();
        Teardown teardown = Teardown.begin();
        teardown.register("broker", closed::add);
        teardown.register("database", closed::add);
        teardown.register("monitor", name -> {
            throw new IllegalStateException(name + " failed to stop");
        });

        assertThatThrownBy(teardown::close).hasMessage("monitor failed to stop");
        teardown.register("latecomer", closed::add);

        assertThat(closed).containsExactly("database", "broker", "latecomer");
    }

    @Test
    void cleansUpOnSigterm(@TempDir Path parent) throws IOException, InterruptedException {
        Path directory = parent.resolve("data");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Waiting.class.getName(),
                        directory.toString())
                .start();
        try {
            assertThat(Deadline.in(TIMEOUT).await(() -> Files.exists(directory)))
                    .isTrue();

            process.destroy();

            assertThat(process.waitFor(TIMEOUT)).isTrue();
            assertThat(directory).doesNotExist();
        } finally {
            process.destroyForcibly();
        }
    }

    /// Creates a directory and waits to be terminated.
    public static final class Waiting {

        private Waiting() {}

        public static void main(String[] arguments) {
            try (Teardown teardown = Teardown.begin()) {
                TestDirectories.create(teardown.register(Path.of(arguments[0]), TestDirectories::delete));
                Deadline.in(TIMEOUT.multipliedBy(3)).await(() -> false);
            }
        }
    }
}
