package io.pgbaton.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.json.JsonCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Fails if a released name disappears. The names come from the code, or from references that other tests
/// compare with the code. `-Dpgbaton.release=true` adds the current names to the list, and never removes one.
class ReleasedInterfacesTest {

    private static final Path RELEASED = Path.of("src/test/resources/released-names.txt");
    private static final Path ROOT = ProductionCode.ROOT;

    private final Set<String> current = new TreeSet<>();

    @Test
    void everyReleasedNameExists() throws IOException {
        addCommands();
        addTableKeys("setting", "configuration.md");
        addTableKeys("metric", "metrics.md");
        Stream.of(EventKind.values()).forEach(kind -> current.add("event " + kind.wireName()));
        for (String module : List.of("failover-service", "monitor-service", "notifier-service", "libs/service-http")) {
            Route.allOf(module)
                    .forEach(route -> current.add("route " + module + " " + route.method() + " " + route.path()));
        }
        for (Path schema : ProductionCode.files(ROOT.resolve("docs"), ".json")) {
            addFields(
                    "field " + ROOT.resolve("docs").relativize(schema) + " ",
                    JsonCodec.mapper().readTree(schema.toFile()));
        }
        addResponseFields();
        Set<String> released = new TreeSet<>(Files.readAllLines(RELEASED));
        if (Boolean.getBoolean("pgbaton.release")) {
            released.addAll(current);
            Files.write(RELEASED, released);
        }

        assertThat(released)
                .hasSizeGreaterThan(1_000)
                .filteredOn(name -> !current.contains(name))
                .as("released names that are gone: restore them, or keep them as aliases")
                .isEmpty();
    }

    private void addCommands() {
        Path pages = ROOT.resolve("cli/target/man/man1");
        List<String> global = optionsOf(pages.resolve("pgbaton.1"));
        global.forEach(option -> current.add("command pgbaton " + option));
        for (Path page : ProductionCode.files(pages, ".1")) {
            String command = "command " + String.valueOf(page.getFileName()).replace(".1", "");
            current.add(command);
            optionsOf(page).stream()
                    .filter(option -> !global.contains(option))
                    .forEach(option -> current.add(command + " " + option));
        }
    }

    private static List<String> optionsOf(Path page) {
        return matches("(?m)^\\.TP\n(.*)", ProductionCode.text(page).replaceAll("\\\\f.|\\\\", ""))
                .flatMap(heading -> matches("(?<![\\w-])(--?[\\w?][\\w-]*)", heading))
                .toList();
    }

    private void addTableKeys(String kind, String page) {
        matches(
                        "(?m)^\\| `([\\w.-]+)`",
                        ProductionCode.text(ROOT.resolve("docs/reference").resolve(page)))
                .forEach(name -> current.add(kind + " " + name));
    }

    private void addFields(String prefix, JsonNode schema) {
        schema.path("properties").fieldNames().forEachRemaining(name -> current.add(prefix + name));
        schema.forEach(child -> addFields(prefix, child));
    }

    /// Covers the records that REST resources declare, and those of the contracts, which have no schema file of
    /// their own.
    private void addResponseFields() {
        ProductionCode.read().stream()
                .filter(JavaClass::isRecord)
                .filter(type -> type.getEnclosingClass()
                                .filter(outer -> outer.isAnnotatedWith("jakarta.ws.rs.Path"))
                                .isPresent()
                        || (type.getPackageName().startsWith("io.pgbaton.contracts")
                                && type.getModifiers().contains(JavaModifier.PUBLIC)))
                .flatMap(type -> type.getFields().stream())
                .filter(field -> !field.getModifiers().contains(JavaModifier.STATIC))
                .forEach(field -> current.add("record " + field.getFullName().replace("io.pgbaton.", "")));
    }

    private static Stream<String> matches(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().map(found -> found.group(1));
    }
}
