package io.pgbaton.cli;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.output.Terminal;
import io.pgbaton.cli.output.Times;
import io.pgbaton.cli.session.ProcessEnvironment;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The result of running the CLI in-process, in a time zone other than UTC. JSON output is validated against its
/// schema.
record Run(ExitCode code, String out, String err) {

    static Run of(String... arguments) {
        return in(Map.of(), Path.of("/nonexistent"), Terminal.plain(), arguments);
    }

    /// Runs a command whose words are separated by spaces, with further arguments.
    static Run line(String command, String... more) {
        return of(words(command, more));
    }

    static String[] words(String command, String... more) {
        return Stream.concat(Stream.of(command.split(" ")), Stream.of(more)).toArray(String[]::new);
    }

    static Run in(Map<String, String> environment, Path directory, Terminal terminal, String... arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        ProcessEnvironment.Screen screen = new ProcessEnvironment.Screen(
                new PrintWriter(out, true),
                new PrintWriter(err, true),
                terminal,
                new Times(ZoneId.of("Europe/Berlin")));
        ExitCode code = new Main(new ProcessEnvironment(environment, directory, screen)).run(arguments);
        screen.out().flush();
        List<String> argumentList = List.of(arguments);
        if (argumentList.contains("--json")
                && !argumentList.contains("--help")
                && !out.toString().isBlank()) {
            JsonSchemas.check(argumentList, out.toString());
        }
        return new Run(code, out.toString(), err.toString());
    }
}
