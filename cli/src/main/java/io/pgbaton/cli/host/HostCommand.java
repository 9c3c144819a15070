package io.pgbaton.cli.host;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.contracts.text.PrintableText;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/// A program to run on this host. Secrets belong in `input` or `environment`, because other users can see
/// arguments.
public record HostCommand(List<String> words, String input, Map<String, String> environment) {

    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    public record Output(int status, String out, String err) {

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
    }

    public static HostCommand of(Object... words) {
        return new HostCommand(List.of(), "", Map.of()).with(words);
    }

    public HostCommand with(Object... more) {
        return new HostCommand(
                Stream.concat(words.stream(), Stream.of(more).map(String::valueOf))
                        .toList(),
                input,
                environment);
    }

    public HostCommand as(String user) {
        return new HostCommand(List.of("runuser", "-u", user, "--"), input, environment).with(words.toArray());
    }

    public HostCommand reading(String text) {
        return new HostCommand(words, text, environment);
    }

    public HostCommand withEnvironment(Map<String, String> variables) {
        return new HostCommand(words, input, variables);
    }

    /// Returns the standard output, or fails with the program's error message.
    public String run() {
        Output output = attempt();
        if (!output.succeeded()) {
            throw CommandFailed.badConfig(words.get(words.indexOf("--") + 1) + " failed: " + output.problem());
        }
        return output.out().strip();
    }

    public Output attempt() {
        ProcessBuilder builder = new ProcessBuilder(words).directory(new File("/"));
        // The caller's libpq settings could select another server.
        builder.environment().keySet().removeIf(name -> name.startsWith("PG") && !name.startsWith("PGBATON_"));
        builder.environment().putAll(environment);
        try {
            Process process = builder.start();
            try {
                Future<String> out = read(process.getInputStream());
                Future<String> err = read(process.getErrorStream());
                write(process.getOutputStream());
                long seconds = TIMEOUT.toSeconds();
                return new Output(
                        process.onExit().get(seconds, TimeUnit.SECONDS).exitValue(),
                        out.get(seconds, TimeUnit.SECONDS),
                        err.get(seconds, TimeUnit.SECONDS));
            } finally {
                process.destroy();
            }
        } catch (IOException | ExecutionException e) {
            return new Output(127, "", String.valueOf(e.getMessage()));
        } catch (TimeoutException _) {
            return new Output(124, "", "timed out after " + TIMEOUT.toMinutes() + " minutes");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CommandFailed(ExitCode.INTERNAL, "interrupted");
        }
    }

    private void write(OutputStream stream) {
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

    @Override
    public String toString() {
        return String.join(" ", words);
    }
}
