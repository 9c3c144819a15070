package io.pgbaton.fleet.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProgressWatchTest {

    private final Path log;

    /// With a stall timeout of zero, every unsuccessful check must be followed by progress.
    private final ProgressWatch watch;

    ProgressWatchTest(@TempDir Path folder) {
        this.log = folder.resolve("service.log");
        this.watch = new ProgressWatch(Duration.ZERO, List.of(log), Optional::empty);
    }

    @Test
    void waitsBeyondTheTimeoutWhileNewMessagesAppear() {
        Iterator<String> messages =
                List.of("starting", "topics created", "ready").iterator();

        assertThat(watch.awaitWhile(() -> true, () -> logsLastOf(messages))).isTrue();
    }

    @Test
    void countsTheMessagesOfARestartedProgramAgain() throws IOException {
        List<String> startup = List.of("starting", "logs recovered", "ready");
        Files.write(log, startup);
        ProgressWatch restart = new ProgressWatch(Duration.ZERO, List.of(log), Optional::empty);
        Iterator<String> messages = startup.iterator();

        assertThat(restart.awaitWhile(() -> true, () -> logsLastOf(messages))).isTrue();
    }

    @Test
    void givesUpOnARetryLoop() {
        Iterator<String> messages = List.of(
                        "10:00:01 timeout after 301ms", "10:00:02 timeout after 300ms", "10:00:03 ready")
                .iterator();

        assertThat(watch.awaitWhile(() -> true, () -> logsLastOf(messages))).isFalse();
    }

    @Test
    void givesUpWhenTheProgramHasExited() {
        Iterator<String> messages = List.of("starting", "ready").iterator();

        assertThat(watch.awaitWhile(() -> false, () -> logsLastOf(messages))).isFalse();
    }

    @Test
    void countsCpuTimeAsProgress() {
        ProgressWatch silent = new ProgressWatch(
                Duration.ZERO,
                List.of(),
                () -> ProcessId.of(ProcessHandle.current().pid()));

        assertThat(silent.hasProgressed()).isTrue();
    }

    private boolean logsLastOf(Iterator<String> messages) {
        try {
            Files.writeString(log, messages.next() + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return !messages.hasNext();
    }
}
