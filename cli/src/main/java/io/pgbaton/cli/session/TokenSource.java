package io.pgbaton.cli.session;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.contracts.text.ByteOrderMark;
import io.pgbaton.credentials.PrivateFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Finds the user's access token. The order is `--token-file`, `PGBATON_TOKEN`, `PGBATON_TOKEN_FILE`,
/// `PGBATON_TOKEN_COMMAND`, and finally `~/.config/pgbaton/token`.
record TokenSource(@Nullable Path file, Map<String, String> environment) implements Supplier<Optional<String>> {

    /// Allows time for a keyring to prompt for its password.
    private static final int COMMAND_TIMEOUT_SECONDS = 60;

    private static final String COMMAND = "PGBATON_TOKEN_COMMAND";

    /// Returns `~/.config/pgbaton`, or a nonexistent path if `HOME` is not set.
    static Path userDirectory(Map<String, String> environment) {
        return Path.of(environment.getOrDefault("HOME", "/nonexistent"), ".config", "pgbaton");
    }

    @Override
    public Optional<String> get() {
        if (file != null) {
            return Optional.of(read(file));
        }
        return variable("PGBATON_TOKEN")
                .or(() -> variable("PGBATON_TOKEN_FILE").map(path -> read(Path.of(path))))
                .or(() -> variable(COMMAND).map(TokenSource::runCommand))
                .or(() -> Optional.of(userDirectory(environment).resolve("token"))
                        .filter(Files::exists)
                        .map(TokenSource::read));
    }

    private Optional<String> variable(String name) {
        return Optional.ofNullable(environment.get(name)).map(String::strip).filter(value -> !value.isEmpty());
    }

    private static String read(Path file) {
        PrivateFile.problem(file).ifPresent(problem -> {
            throw CommandFailed.badConfig(problem);
        });
        try {
            return firstLine(
                    ByteOrderMark.without(Files.readString(file, StandardCharsets.ISO_8859_1)), file.toString());
        } catch (IOException e) {
            throw CommandFailed.badConfig(
                    "cannot read the token in " + file + ": " + (Files.exists(file) ? e : "no such file"));
        }
    }

    private static String runCommand(String command) {
        try {
            Process process = new ProcessBuilder(List.of("sh", "-c", command))
                    .redirectInput(ProcessBuilder.Redirect.INHERIT)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            if (!process.waitFor(COMMAND_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                process.destroy();
                throw CommandFailed.badConfig(COMMAND + " did not finish within " + COMMAND_TIMEOUT_SECONDS + " s");
            }
            if (process.exitValue() != 0) {
                throw CommandFailed.badConfig(
                        COMMAND + " exited with status " + process.exitValue() + ": run it manually to see why");
            }
            return firstLine(new String(process.getInputStream().readAllBytes(), StandardCharsets.US_ASCII), COMMAND);
        } catch (IOException e) {
            throw CommandFailed.badConfig("cannot run " + COMMAND + ": " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw CommandFailed.badConfig(COMMAND + " was interrupted");
        }
    }

    /// Returns the first non-blank line. Password managers may print metadata after it.
    private static String firstLine(String text, String source) {
        return text.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .findFirst()
                .orElseThrow(() -> CommandFailed.badConfig(source + " contains no token: it is empty"));
    }
}
