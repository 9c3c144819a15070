package io.pgbaton.cli.operation;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.contracts.conf.ConfLine;
import io.pgbaton.contracts.conf.RepmgrConf;
import io.pgbaton.contracts.operation.ParameterSyntax;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Reads and writes parameters in postgresql.conf syntax. Errors never quote a value.
final class ParameterText {

    private static final int MAX_FILE_BYTES = 1 << 20;

    private ParameterText() {}

    static Map<String, String> fromArguments(List<String> arguments) {
        Map<String, String> settings = new HashMap<>();
        for (String argument : arguments) {
            String[] sides = argument.split("=", 2);
            if (sides.length < 2) {
                throw new IllegalArgumentException("specify each parameter as NAME=VALUE, such as work_mem=64MB");
            }
            String name = ParameterSyntax.name(sides[0].strip());
            if (settings.put(name, sides[1].replaceFirst("^\\s*'([^']*)'\\s*$", "$1")) != null) {
                throw new IllegalArgumentException(name + " is specified twice");
            }
        }
        return settings;
    }

    static Map<String, String> fromFile(Path file) {
        return read(file, ParameterText::parse);
    }

    /// Reads a small file, and adds its name to any error of `parser`.
    static <T> T read(Path file, Function<String, T> parser) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_FILE_BYTES + 1);
            if (bytes.length > MAX_FILE_BYTES) {
                throw new IllegalArgumentException("the file is larger than 1 MB");
            }
            return parser.apply(new String(bytes, StandardCharsets.UTF_8));
        } catch (NoSuchFileException _) {
            throw CommandFailed.badConfig(file + ": no such file");
        } catch (IOException e) {
            throw CommandFailed.badConfig("cannot read " + file + ": " + e.getMessage());
        } catch (IllegalArgumentException e) {
            throw CommandFailed.badConfig(file + ": " + e.getMessage());
        }
    }

    /// As in PostgreSQL, the last value of a repeated parameter applies.
    static Map<String, String> parse(String text) {
        if (text.indexOf(0) >= 0) {
            throw new IllegalArgumentException("the file is not UTF-8 text");
        }
        Map<String, String> settings = new HashMap<>();
        List<String> lines = text.lines().toList();
        for (int index = 0; index < lines.size(); index++) {
            String line = lines.get(index);
            switch (ConfLine.parse(RepmgrConf.withoutEscapes(line))) {
                case ConfLine.Blank _ -> {}
                case ConfLine.Setting(String name, String value)
                when !line.matches("(?s)[^#]*'.*") && !value.matches("[\\w+-][\\w.:/+-]*") ->
                    throw new IllegalArgumentException(
                            "line " + (index + 1) + ": expected " + ConfLine.shortened(name) + " = 'value'");
                case ConfLine.Setting(String name, String value) -> settings.put(name, value);
                case ConfLine.Wrong(String why) ->
                    throw new IllegalArgumentException("line " + (index + 1) + ": " + why);
            }
        }
        return settings;
    }

    static String format(Map<String, String> settings) {
        return settings.entrySet().stream()
                .map(each -> each.getKey() + " = '"
                        + each.getValue().replace("\\", "\\\\").replace("'", "''") + "'\n")
                .collect(Collectors.joining());
    }
}
