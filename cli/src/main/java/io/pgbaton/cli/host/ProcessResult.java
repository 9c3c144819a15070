package io.pgbaton.cli.host;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.contracts.text.PrintableText;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// The exit status and output of a child process. A stream that was redirected is empty.
public record ProcessResult(int status, String out, String err) {
    /// Starts a process, writes `input` to it and waits for its exit. After the timeout, the process is terminated.
    public static ProcessResult of(ProcessBuilder builder, String input, Duration timeout)
            throws IOException, TimeoutException {
        Process process = builder.start();
        try {
            Future<String> out = read(process.getInputStream());
            Future<String> err = read(process.getErrorStream());
            write(process.getOutputStream(), input);
            long seconds = timeout.toSeconds();
            return new ProcessResult(
                    process.onExit().get(seconds, TimeUnit.SECONDS).exitValue(),
                    out.get(seconds, TimeUnit.SECONDS),
                    err.get(seconds, TimeUnit.SECONDS));
        } catch (ExecutionException e) {
            throw new IOException(e.getMessage(), e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CommandFailed(ExitCode.INTERNAL, "interrupted");
        } finally {
            process.destroy();
        }
    }

    public boolean succeeded() {
        return status == 0;
    }

    /// Returns the last lines of the error output as one line.
    public String problem() {
        List<String> lines = (err.isBlank() ? out : err)
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .toList();
        return lines.isEmpty()
                ? "exit status " + status
                : PrintableText.of(String.join("; ", lines.subList(Math.max(0, lines.size() - 3), lines.size())));
    }

    private static void write(OutputStream stream, String input) {
        try (stream) {
            stream.write(input.getBytes(StandardCharsets.UTF_8));
        } catch (IOException _) {
            // The program has exited, and its error output has the cause.
        }
    }

    private static Future<String> read(InputStream stream) {
        FutureTask<String> text = new FutureTask<>(() -> new String(stream.readAllBytes(), StandardCharsets.UTF_8));
        Thread.ofPlatform().daemon().start(text);
        return text;
    }
}
