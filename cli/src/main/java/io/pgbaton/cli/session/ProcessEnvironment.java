package io.pgbaton.cli.session;

import io.pgbaton.cli.output.Terminal;
import io.pgbaton.cli.output.Times;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Map;

/// The environment variables, working directory and output streams of the process.
public record ProcessEnvironment(Map<String, String> environment, Path directory, Screen screen) {

    public ProcessEnvironment {
        environment = Map.copyOf(environment);
    }

    /// The output streams and their formatting settings.
    public record Screen(PrintWriter out, PrintWriter err, Terminal terminal, Times times) {}
}
