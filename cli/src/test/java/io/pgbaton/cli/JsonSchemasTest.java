package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Checks that the schemas in `docs/json` match the code. `-Dpgbaton.docs.write=true` regenerates them. [Run]
/// validates the output of every command that a test runs against these schemas.
class JsonSchemasTest {

    private static final String BEGIN = "<!-- kinds -->\n";
    private static final String END = "<!-- end of kinds -->\n";

    @ParameterizedTest
    @EnumSource
    void schemaMatchesRecord(JsonKind kind) throws IOException {
        Path file = JsonSchemas.DIRECTORY.resolve(kind.fileName());
        String schema = JsonSchemas.of(kind);
        if (Boolean.getBoolean("pgbaton.docs.write")) {
            Files.createDirectories(file.getParent());
            Files.writeString(file, schema);
        }
        assertThat(file)
                .as("run with -Dpgbaton.docs.write=true to regenerate it")
                .hasContent(schema.stripTrailing());
    }

    @Test
    void indexListsEverySchema() throws IOException {
        Path index = JsonSchemas.DIRECTORY.resolve("README.md");
        String page = Files.readString(index);
        String table = "| File | Content | Commands |\n| --- | --- | --- |\n"
                + Arrays.stream(JsonKind.values())
                        .map(kind -> "| [%s](%s) | %s | %s |\n"
                                .formatted(
                                        kind.fileName(),
                                        kind.fileName(),
                                        kind.title(),
                                        kind.commands().stream()
                                                .map(command -> "`" + command + "`")
                                                .collect(Collectors.joining(", "))))
                        .collect(Collectors.joining());
        String expected = page.substring(0, page.indexOf(BEGIN) + BEGIN.length()) + "\n" + table + "\n"
                + page.substring(page.indexOf(END));
        if (Boolean.getBoolean("pgbaton.docs.write")) {
            Files.writeString(index, expected);
        }
        assertThat(Files.readString(index)).isEqualTo(expected);
    }

    /// Guards against a validation that accepts everything.
    @Test
    void validationDetectsSchemaViolations() {
        List<String> arguments = List.of("cluster", "cleanup", "--json");
        JsonSchemas.check(arguments, "{\"samples\":1,\"dryRun\":false}");

        assertThatThrownBy(() -> JsonSchemas.check(arguments, "{\"samples\":1,\"dryRun\":false,\"more\":1}"))
                .hasMessageContaining("more");
        assertThatThrownBy(() -> JsonSchemas.check(arguments, "{\"samples\":\"1\",\"dryRun\":false}"))
                .hasMessageContaining("samples");
        assertThatThrownBy(() -> JsonSchemas.check(arguments, "{\"samples\":1}"))
                .hasMessageContaining("dryRun");
    }

    static Stream<String> commandsWithJson() {
        return DocumentationTest.everyCommand()
                .filter(command ->
                        command.getPayload().getCommandSpec().optionsMap().containsKey("--json"))
                .map(command -> command.getName());
    }

    @ParameterizedTest
    @MethodSource("commandsWithJson")
    void everyCommandWithJsonHasASchema(String command) {
        List<String> arguments = List.of(command.split(" "));

        assertThat(Stream.of(true, false).flatMap(list -> JsonKind.of(arguments, list).stream()))
                .as("a schema for " + command)
                .isNotEmpty();
    }
}
