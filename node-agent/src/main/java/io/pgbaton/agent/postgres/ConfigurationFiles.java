package io.pgbaton.agent.postgres;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The lines of a PostgreSQL configuration file, with included files in place of their directives. A file that cannot
/// be read contributes no lines.
public record ConfigurationFiles(List<Path> files, List<Line> lines) {

    private static final int MAX_FILES = 500;
    private static final Pattern INCLUDE =
            Pattern.compile("(?i)\\s*include(_dir|_if_exists)?[\\s=]+(?:'([^']*)'|\"([^\"]*)\"|([^\\s#]+))\\s*(#.*)?");

    public record Line(Path file, String text) {}

    /// `split` divides the contents of a file into lines.
    public static ConfigurationFiles read(List<Path> roots, Function<String, List<String>> split) {
        ConfigurationFiles result = new ConfigurationFiles(new ArrayList<>(), new ArrayList<>());
        roots.forEach(root -> result.add(root, split));
        return result;
    }

    public static String text(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (IOException _) {
            return "";
        }
    }

    private void add(Path file, Function<String, List<String>> split) {
        if (files.size() >= MAX_FILES) {
            return;
        }
        files.add(file);
        for (String line : split.apply(text(file))) {
            Matcher include = INCLUDE.matcher(line);
            if (!include.matches()) {
                lines.add(new Line(file, line));
                continue;
            }
            Path target = file.resolveSibling(Stream.of(2, 3, 4)
                    .map(include::group)
                    .filter(Objects::nonNull)
                    .findFirst()
                    .orElseThrow());
            if ("_dir".equalsIgnoreCase(include.group(1))) {
                files.add(target);
                Stream.ofNullable(target.toFile().list())
                        .flatMap(Stream::of)
                        .filter(name -> name.endsWith(".conf") && !name.startsWith("."))
                        .sorted()
                        .forEach(name -> add(target.resolve(name), split));
            } else {
                add(target, split);
            }
        }
    }

    /// Returns a value that changes with the contents, the owner or the mode of any of the files.
    public static String fingerprint(Stream<Path> files) {
        return files.map(file -> {
                    try {
                        return file + "@" + Files.getAttribute(file, "unix:ctime");
                    } catch (IOException _) {
                        return file.toString();
                    }
                })
                .collect(Collectors.joining("\n"));
    }
}
