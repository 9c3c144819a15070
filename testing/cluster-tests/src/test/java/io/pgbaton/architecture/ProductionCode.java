package io.pgbaton.architecture;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The main code of every module. Classes are read as files, which keeps the modules' dependencies off this class
/// path.
final class ProductionCode {

    static final Path ROOT = Path.of("../..");
    private static final Pattern MODULE = Pattern.compile("<module>(.+)</module>");

    /// Imports the classes once, on first use.
    private static final class Imported {
        static final JavaClasses CLASSES =
                new ClassFileImporter().importPaths(inModules("target/classes").toList());
    }

    static JavaClasses read() {
        return Imported.CLASSES;
    }

    static List<Path> sources() {
        return inModules("src/main/java")
                .flatMap(directory -> files(directory, ".java").stream())
                .toList();
    }

    static List<Path> files(Path directory, String suffix) {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(
                            file -> Files.isRegularFile(file) && file.toString().endsWith(suffix))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Stream<Path> inModules(String directory) {
        return MODULE.matcher(text(ROOT.resolve("pom.xml")))
                .results()
                .map(module -> ROOT.resolve(module.group(1)).resolve(directory))
                .filter(Files::isDirectory);
    }
}
