package io.pgbaton.cli.host;

import io.pgbaton.cli.outcome.CommandFailed;
import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/// A program to run on this host. Secrets belong in `input` or `environment`, because other users can see
/// arguments.
public record HostCommand(List<String> words, String input, Map<String, String> environment) {

    private static final Duration TIMEOUT = Duration.ofMinutes(10);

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
        return run(TIMEOUT);
    }

    public String run(Duration timeout) {
        ProcessResult output = attempt(timeout);
        if (!output.succeeded()) {
            throw CommandFailed.badConfig(words.get(words.indexOf("--") + 1) + " failed: " + output.problem());
        }
        return output.out().strip();
    }

    public ProcessResult attempt() {
        return attempt(TIMEOUT);
    }

    public ProcessResult attempt(Duration timeout) {
        ProcessBuilder builder = new ProcessBuilder(words).directory(new File("/"));
        // The caller's libpq settings could select another server.
        builder.environment().keySet().removeIf(name -> name.startsWith("PG") && !name.startsWith("PGBATON_"));
        builder.environment().putAll(environment);
        try {
            return ProcessResult.of(builder, input, timeout);
        } catch (IOException e) {
            return new ProcessResult(127, "", String.valueOf(e.getMessage()));
        } catch (TimeoutException _) {
            return new ProcessResult(124, "", "timed out after " + timeout.toMinutes() + " minutes");
        }
    }

    @Override
    public String toString() {
        return String.join(" ", words);
    }
}
