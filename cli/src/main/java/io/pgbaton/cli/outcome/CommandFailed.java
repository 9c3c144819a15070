package io.pgbaton.cli.outcome;

import java.io.Serial;
import java.util.function.Supplier;

/// Aborts a command with an exit code. The message is one line that states the problem and how to fix it.
public final class CommandFailed extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1;

    private final ExitCode exitCode;

    public CommandFailed(ExitCode exitCode, String message) {
        super(message, null, false, false);
        this.exitCode = exitCode;
    }

    public static CommandFailed badConfig(String message) {
        return new CommandFailed(ExitCode.BAD_CONFIG, message);
    }

    /// Turns a rejected value into a usage error.
    public static <T> T validated(Supplier<T> value) {
        try {
            return value.get();
        } catch (IllegalArgumentException e) {
            throw badConfig(String.valueOf(e.getMessage()));
        }
    }

    public ExitCode exitCode() {
        return exitCode;
    }

    public String line() {
        return String.valueOf(getMessage());
    }
}
