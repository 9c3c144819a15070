package io.pgbaton.cli;

import io.pgbaton.cli.help.ManPage;
import io.pgbaton.cli.session.GlobalOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
        return CommandTree.full(new GlobalOptions());
    }
}
