package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.outcome.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

/// Checks that the CLI reference covers every command, option and exit code.
class DocumentationTest {

    private static final Pattern CODE = Pattern.compile("(?m)^\\| (\\d+) \\|");
    private static final Pattern OPTION = Pattern.compile("--[a-z][a-z-]+");

    private final String page = Files.readString(Path.of("..", "docs", "reference", "cli.md"));

    DocumentationTest() throws IOException {}

    @Test
    void documentsEveryExitCode() {
        List<Integer> documented = CODE.matcher(page)
                .results()
                .map(found -> Integer.valueOf(found.group(1)))
                .toList();

        assertThat(documented)
                .containsExactlyElementsOf(Arrays.stream(ExitCode.values())
                        .map(ExitCode::code)
                        .distinct()
                        .toList());
    }

    static Stream<Named<CommandLine>> everyCommand() {
        return ManPages.commandTree().getSubcommands().values().stream()
                .flatMap(object -> object.getSubcommands().isEmpty()
                        ? Stream.of(object)
                        : object.getSubcommands().values().stream())
                .filter(verb -> !verb.getCommandSpec().usageMessage().hidden())
                .distinct()
                .map(verb -> Named.of(nameOf(verb), verb));
    }

    private static String nameOf(CommandLine verb) {
        return verb.getCommandSpec().qualifiedName().substring("pgbaton ".length());
    }

    @ParameterizedTest
    @MethodSource("everyCommand")
    void documentsEveryOptionOfEveryCommand(CommandLine command) {
        String help = command.getUsageMessage(Ansi.OFF);

        assertThat(Stream.concat(
                                Stream.of(nameOf(command)),
                                OPTION.matcher(help).results().map(MatchResult::group))
                        .distinct()
                        .filter(word -> !page.contains(word)))
                .as("commands and options missing from the CLI reference")
                .isEmpty();
    }
}
