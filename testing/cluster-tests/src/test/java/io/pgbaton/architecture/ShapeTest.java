package io.pgbaton.architecture;

import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.library.dependencies.SlicesRuleDefinition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Rooms that one can see whole, and one meaning for each word. What is an exception says why; the lists only ever get
/// shorter.
class ShapeTest {

    private static final int MOST_TYPES = 12;
    private static final int MOST_LINES = 300;
    private static final int MOST_PARAMETERS = 5;

    private static final Map<String, Integer> FULL_PACKAGES = Map.of();

    private static final Set<String> NAMES_USED_TWICE = Set.of(
            // programs
            "Main");

    private static final Map<String, Integer> LONG_FILES = Map.of();

    private static final JavaClasses CODE = ProductionCode.read();

    private static Stream<JavaClass> types() {
        return CODE.stream()
                .filter(type -> type.getPackageName().startsWith("io.pgbaton"))
                .filter(JavaClass::isTopLevelClass)
                .filter(type -> !type.getSimpleName().equals("package-info"));
    }

    @Test
    void noPackageHoldsMoreThanOneCanSee() {
        Map<String, Integer> full = new TreeMap<>();
        types().collect(groupingBy(JavaClass::getPackageName)).forEach((name, members) -> {
            if (members.size() > MOST_TYPES) {
                full.put(name, members.size());
            }
        });

        assertThat(full).isEqualTo(FULL_PACKAGES);
    }

    @Test
    void oneWordHasOneMeaning() {
        Set<String> twice = types().collect(groupingBy(JavaClass::getSimpleName)).entrySet().stream()
                .filter(named -> named.getValue().size() > 1)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());

        assertThat(twice).isEqualTo(NAMES_USED_TWICE);
    }

    /// Those of records are their components, which a reader sees by name.
    @Test
    void noConstructorTakesMoreThanOneCanTellApart() {
        Set<String> many = types().filter(type -> !type.isRecord())
                .flatMap(type -> type.getConstructors().stream())
                .filter(made -> made.getRawParameterTypes().size() > MOST_PARAMETERS)
                .map(made -> made.getOwner().getSimpleName())
                .collect(Collectors.toSet());

        assertThat(many).isEmpty();
    }

    @Test
    void noFileIsLongerThanOneReadsAtOnce() throws IOException {
        Map<String, Integer> lengthy = new HashMap<>();
        try (Stream<Path> files = Files.walk(Path.of("../.."))) {
            for (Path file : files.filter(ShapeTest::isMainSource).toList()) {
                int lines = Files.readAllLines(file).size();
                if (lines > MOST_LINES) {
                    lengthy.put(file.getFileName().toString(), lines);
                }
            }
        }

        assertThat(lengthy)
                .allSatisfy((name, lines) -> assertThat(lines)
                        .as("lines of %s", name)
                        .isLessThanOrEqualTo(LONG_FILES.getOrDefault(name, MOST_LINES)));
        assertThat(lengthy.keySet()).containsExactlyInAnyOrderElementsOf(LONG_FILES.keySet());
    }

    private static boolean isMainSource(Path file) {
        String path = file.toString().replace('\\', '/');
        return path.endsWith(".java") && path.matches("\\.\\./[a-z-]+/src/main/java/.*");
    }

    @Test
    void noRoomLeadsBackToItself() {
        SlicesRuleDefinition.slices()
                .matching("io.pgbaton.(**)")
                .should()
                .beFreeOfCycles()
                .check(CODE);
    }
}
