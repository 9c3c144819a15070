package io.pgbaton.notifier.receiver.integration;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/// Captures the start of a command's output for the delivery log. The rest is read and discarded, so that the
/// command never blocks on a full pipe.
final class CommandOutput {

    private static final int MAX_BYTES = 200;
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(1);

    private final ByteArrayOutputStream captured = new ByteArrayOutputStream();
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
        try (InputStream stream = process.getInputStream()) {
            for (int length = stream.read(chunk); length >= 0; length = stream.read(chunk)) {
                capture(chunk, length);
            }
        } catch (IOException e) {
            // The process was killed, so there is no more output.
        }
    }

    private synchronized void capture(byte[] chunk, int length) {
        captured.write(chunk, 0, Math.min(length, MAX_BYTES - captured.size()));
    }

    /// Returns the output as a single-line message suffix, or an empty string if there was none.
    String asSuffix() throws InterruptedException {
        // A background child process may keep the stream open.
        reader.join(DRAIN_TIMEOUT);
        synchronized (this) {
            String text = captured.toString(StandardCharsets.UTF_8)
                    .replaceAll("[\\p{Cntrl}\\s]+", " ")
                    .strip();
            return text.isEmpty() ? "" : ": " + text;
        }
    }
}
