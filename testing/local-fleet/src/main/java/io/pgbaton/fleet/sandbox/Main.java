package io.pgbaton.fleet.sandbox;

import io.pgbaton.fleet.FleetException;
import java.util.logging.Level;
import java.util.logging.Logger;
import picocli.CommandLine;

/// The entry point of `./sandbox`.
public final class Main {

    /// A strong reference, because a logger that is garbage-collected loses its level.
    private static final Logger ROOT = Logger.getLogger("");

    private Main() {}

    public static void main(String[] arguments) {
        ROOT.setLevel(Level.SEVERE);
        System.exit(SandboxCommand.line().execute(arguments));
    }

    /// Prints a [FleetException] as one line. Any other exception is a bug and keeps its stack trace.
    public static CommandLine withErrorHandler(CommandLine line) {
        return line.setExecutionExceptionHandler((e, failed, _) -> {
            if (!(e instanceof FleetException)) {
                throw e;
            }
            failed.getErr().println("error: " + e.getMessage());
            return 1;
        });
    }
}
