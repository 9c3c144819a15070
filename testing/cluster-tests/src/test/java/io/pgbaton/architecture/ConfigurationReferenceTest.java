package io.pgbaton.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.Trees;
import io.pgbaton.fleet.access.ConfigurationReference;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Generates the services' tables of the configuration reference from the `@ConfigMapping` interfaces and their doc
/// comments.
class ConfigurationReferenceTest {

    private static final Pattern PROPERTY =
            Pattern.compile("@ConfigProperty\\(\\s*name = \"(pgbaton\\.(?!web\\.)[^\"]+)\"");
    private static final Map<String, String> TYPES = Map.of(
            "String",
            "string",
            "Path",
            "path",
            "Duration",
            "duration",
            "int",
            "integer",
            "long",
            "integer",
            "Integer",
            "integer",
            "OptionalInt",
            "integer",
            "double",
            "number",
            "boolean",
            "boolean");

    static Stream<Path> mappings() {
        return ProductionCode.sources().stream()
                .filter(file -> ProductionCode.text(file).contains("@ConfigMapping("));
    }

    @ParameterizedTest
    @MethodSource("mappings")
    void listsEveryMappedSetting(Path source) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            JavacTask task =
                    (JavacTask) compiler.getTask(null, files, null, null, null, files.getJavaFileObjects(source));
            Mapping mapping =
                    new Mapping(Trees.instance(task), task.parse().iterator().next());
            String table = mapping.table();

            assertThat(ConfigurationReference.table(
                            mapping.root().getSimpleName().toString(), table))
                    .as("regenerate with -Dpgbaton.docs.write=true")
                    .isEqualTo(table);
        }
    }

    @Test
    void listsEveryInjectedProperty() throws IOException {
        List<String> names = ProductionCode.sources().stream()
                .flatMap(file -> PROPERTY.matcher(ProductionCode.text(file)).results())
                .map(property -> property.group(1))
                .toList();

        assertThat(names)
                .isNotEmpty()
                .isSubsetOf(ConfigurationReference.descriptions().keySet());
    }

    private record Mapping(Trees trees, CompilationUnitTree unit) {

        ClassTree root() {
            return (ClassTree) unit.getTypeDecls().getFirst();
        }

        String table() {
            return "| Setting | Type | Default | Description |\n| --- | --- | --- | --- |\n"
                    + rows(
                                    root(),
                                    argument(root().getModifiers(), "ConfigMapping")
                                            .orElseThrow())
                            .collect(Collectors.joining("\n"));
        }

        private Stream<String> rows(ClassTree group, String prefix) {
            return group.getMembers().stream()
                    .filter(MethodTree.class::isInstance)
                    .flatMap(member -> rows((MethodTree) member, prefix));
        }

        private Stream<String> rows(MethodTree method, String prefix) {
            String type = method.getReturnType().toString().replaceFirst("Optional<(.*)>", "$1");
            String name = prefix + "."
                    + argument(method.getModifiers(), "WithName")
                            .orElse(method.getName()
                                    .toString()
                                    .replaceAll("([A-Z])", "-$1")
                                    .toLowerCase(Locale.ROOT))
                    + (type.startsWith("Map<") ? ".NAME" : "");
            String value = type.replaceFirst("Map<String, (.*)>", "$1");
            Optional<ClassTree> group = root().getMembers().stream()
                    .filter(ClassTree.class::isInstance)
                    .map(ClassTree.class::cast)
                    .filter(nested -> nested.getKind() == ClassTree.Kind.INTERFACE
                            && nested.getSimpleName().contentEquals(value))
                    .findFirst();
            if (group.isPresent()) {
                return rows(group.get(), name);
            }
            String comment = trees.getDocComment(trees.getPath(unit, method));
            assertThat(comment).as("the doc comment of %s", name).isNotBlank();
            return Stream.of("| `%s` | %s | %s | %s |"
                    .formatted(
                            name,
                            typeName(value),
                            argument(method.getModifiers(), "WithDefault")
                                    .map(text -> "`" + text + "`")
                                    .orElse("–"),
                            comment.strip().replaceAll("\\s+", " ")));
        }

        private static String typeName(String type) {
            return type.startsWith("List<")
                    ? "list of " + typeName(type.replaceFirst("List<(.*)>", "$1")) + "s"
                    : TYPES.getOrDefault(type, "choice");
        }

        /// Returns the annotation's argument if it is a string literal.
        private static Optional<String> argument(ModifiersTree modifiers, String annotation) {
            return modifiers.getAnnotations().stream()
                    .filter(one -> one.getAnnotationType().toString().equals(annotation))
                    .map(AnnotationTree::toString)
                    .filter(text -> text.contains("\""))
                    .map(text -> text.substring(text.indexOf('"') + 1, text.lastIndexOf('"')))
                    .findFirst();
        }
    }
}
