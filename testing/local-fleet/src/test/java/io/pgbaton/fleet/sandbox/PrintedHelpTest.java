package io.pgbaton.fleet.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

/// `./sandbox --help` works before anything is built, because it prints a generated file. Regenerate the file with
/// `-Dpgbaton.docs.write=true`.
class PrintedHelpTest {

    private static final Path FILE = Path.of("../..", "scripts", "sandbox-help.txt");

    @Test
    void helpFileMatchesCommandDefinitions() throws IOException {
        CommandLine all = SandboxCommand.line();
        String printed = Stream.concat(Stream.of(all), all.getSubcommands().values().stream())
                .map(command ->
                        "== ./" + command.getCommandSpec().qualifiedName() + "\n" + command.getUsageMessage(Ansi.OFF))
                .collect(Collectors.joining());

        if (Boolean.getBoolean("pgbaton.docs.write")) {
            Files.writeString(FILE, printed);
        }
        assertThat(FILE)
                .as("./mvnw test -Dquick -am -pl testing/local-fleet -Dtest=PrintedHelpTest -Dpgbaton.docs.write=true"
                        + " regenerates the file")
                .hasContent(printed);
    }
}
