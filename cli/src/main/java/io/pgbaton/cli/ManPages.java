package io.pgbaton.cli;

import io.pgbaton.cli.help.ManPage;
import io.pgbaton.cli.output.Terminal;
import io.pgbaton.cli.output.Times;
import io.pgbaton.cli.session.GlobalOptions;
import io.pgbaton.cli.session.ProcessEnvironment;
import io.pgbaton.cli.session.Session;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.Map;
import picocli.CommandLine;

/// Generates the man pages at build time. Usage: `ManPages DIRECTORY VERSION`.
public final class ManPages {

    private ManPages() {}

    public static void main(String[] arguments) throws IOException {
        Path directory = Files.createDirectories(Path.of(arguments[0]));
        for (Map.Entry<String, String> page :
                ManPage.of(commandTree(), "pgbaton " + arguments[1]).entrySet()) {
            Files.writeString(directory.resolve(page.getKey()), page.getValue());
        }
    }

    /// Returns the full command tree, for inspection only.
    static CommandLine commandTree() {
        PrintWriter discard = new PrintWriter(Writer.nullWriter());
        ProcessEnvironment.Screen screen =
                new ProcessEnvironment.Screen(discard, discard, Terminal.plain(), new Times(ZoneOffset.UTC));
        GlobalOptions options = new GlobalOptions();
        Session session = new Session(options, new ProcessEnvironment(Map.of(), Path.of(""), screen));
        return CommandTree.full(options, session);
    }
}
