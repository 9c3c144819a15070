package io.pgbaton.cli.daemon;

import io.pgbaton.cli.host.ProcessResult;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeoutException;

/// A service manager command, run with `sh` as the current user. Output goes to a file instead of a pipe, because a
/// daemon that the command starts could keep a pipe open indefinitely.
record ShellCommand(String command) {

    /// Runs the command. If it exits with an error, the failure includes its last line of output.
    void run(Duration timeout) {
        try {
            Path output = Files.createTempFile("pgbaton-service", ".out");
            try {
                run(output, timeout);
            } finally {
                Files.deleteIfExists(output);
            }
        } catch (TimeoutException _) {
            throw failed("did not finish within " + timeout.toSeconds() + " s");
        } catch (IOException e) {
            throw failed("cannot be run: " + e.getMessage());
        }
    }

    private void run(Path output, Duration timeout) throws IOException, TimeoutException {
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", command)
                .redirectInput(new File("/dev/null"))
                .redirectOutput(output.toFile())
                .redirectErrorStream(true);
        ProcessResult result = ProcessResult.of(shell, "", timeout);
        if (!result.succeeded()) {
            String last = new String(Files.readAllBytes(output), StandardCharsets.UTF_8)
                    .strip()
                    .lines()
                    .reduce((first, second) -> second)
                    .map(line -> ": " + line)
                    .orElse("");
            throw failed("exited with status " + result.status() + last);
        }
    }

    private CommandFailed failed(String reason) {
        return new CommandFailed(ExitCode.AGENT_SERVICE, "\"" + command + "\" " + reason);
    }
}
