package io.pgbaton.architecture;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.properties.CanBeAnnotated;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// An HTTP route of a service. Each path parameter is replaced with `x1`.
public record Route(String method, String path) {

    private static final String REST = "jakarta.ws.rs.";

    /// Returns the routes that these modules declare.
    public static List<Route> allOf(String... modules) {
        List<Path> classes = Stream.of(modules)
                .map(module -> Path.of("../..", module, "target", "classes"))
                .toList();
        return new ClassFileImporter()
                .importPaths(classes).stream()
                        .filter(type -> type.isAnnotatedWith(REST + "Path"))
                        .flatMap(Route::routesOf)
                        .toList();
    }

    private static Stream<Route> routesOf(JavaClass type) {
        return type.getMethods().stream()
                .flatMap(method -> Stream.of("GET", "POST", "PUT", "PATCH", "DELETE")
                        .filter(verb -> method.isAnnotatedWith(REST + verb))
                        .map(verb -> new Route(verb, pathOf(type, method))));
    }

    private static String pathOf(JavaClass type, JavaMethod method) {
        String path = "/" + valueOf(type) + "/" + valueOf(method);
        String plain = path.replaceAll("\\{[^}]*}", "x1").replaceAll("/+", "/");
        return plain.length() > 1 && plain.endsWith("/") ? plain.substring(0, plain.length() - 1) : plain;
    }

    private static String valueOf(CanBeAnnotated annotated) {
        Optional<Object> value = switch (annotated) {
            case JavaClass type -> type.tryGetAnnotationOfType(REST + "Path").flatMap(path -> path.get("value"));
            case JavaMethod method ->
                method.tryGetAnnotationOfType(REST + "Path").flatMap(path -> path.get("value"));
            default -> Optional.empty();
        };
        return value.map(String::valueOf).orElse("");
    }
}
