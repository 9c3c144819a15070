package io.pgbaton.notifier.command;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/// Captures the start of a command's output for the delivery log. The rest is read and discarded, so that the
/// command never blocks on a full pipe.
final class CommandOutput {

    private static final int SHOWN = 200;
    private static final Duration LAST_WORDS = Duration.ofMillis(200);

    private final ByteArrayOutputStream kept = new ByteArrayOutputStream();
    private final Thread reader;

    private CommandOutput(Process process) {
        this.reader = Thread.ofVirtual().unstarted(() -> read(process));
    }

    static CommandOutput of(Process process) {
        CommandOutput output = new CommandOutput(process);
        output.reader.start();
        return output;
    }

    private void read(Process process) {
        byte[] chunk = new byte[8192];
        try (InputStream written = process.getInputStream()) {
            for (int length = written.read(chunk); length >= 0; length = written.read(chunk)) {
                keep(chunk, length);
            }
        } catch (IOException e) {
            // The process was killed, so there is no more output.
        }
    }

    private synchronized void keep(byte[] chunk, int length) {
        kept.write(chunk, 0, Math.min(length, SHOWN - kept.size()));
    }

    /// Returns the output as a single-line message suffix, or an empty string if there was none.
    String inWords() throws InterruptedException {
        // A background child process may keep the stream open.
        reader.join(LAST_WORDS);
        synchronized (this) {
            String text = kept.toString(StandardCharsets.UTF_8)
                    .replaceAll("[\\p{Cntrl}\\s]+", " ")
                    .strip();
            return text.isEmpty() ? "" : ": " + text;
        }
    }
}
