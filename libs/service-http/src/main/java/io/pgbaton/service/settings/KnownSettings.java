package io.pgbaton.service.settings;

import io.pgbaton.contracts.conf.ConfLine;
import io.pgbaton.contracts.text.SpellingSuggester;
import io.pgbaton.service.SecurityConfig;
import io.smallrye.config.ConfigMappings.ConfigClass;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The settings of one service, in addition to those that all services share. Each service produces one as a
/// bean.
///
/// @param mappings its `@ConfigMapping` interfaces
/// @param others the remaining names, in which `*` matches any text
public record KnownSettings(List<Class<?>> mappings, List<String> others) {

    private static final List<String> SHARED = List.of("pgbaton.bus", "pgbaton.http.hosts", "pgbaton.kafka.*");

    /// Quarkus checks its own settings.
    private static final List<String> LIBRARIES =
            List.of("quarkus.*", "mp.*", "smallrye.*", "kafka.*", "config_ordinal");

    /// `fatal` is true within a mapped group, where a misspelled name could disable a safety setting.
    record Unknown(String message, boolean fatal) {}

    List<Unknown> unknownIn(SettingsFile file) {
        List<ConfigClass> groups = Stream.concat(mappings.stream(), Stream.of(SecurityConfig.class))
                .map(ConfigClass::configClass)
                .toList();
        List<String> names = Stream.concat(
                        groups.stream().flatMap(group -> group.getProperties().keySet().stream()),
                        Stream.of(SHARED, LIBRARIES, others).flatMap(List::stream))
                .map(name -> name.replace("[*]", ""))
                .toList();
        Pattern known = Pattern.compile(names.stream()
                .map(name -> name.replace(".", "\\.").replace("*", ".+"))
                .collect(Collectors.joining("|", "(%[\\w,-]+\\.)?(", ")(\\[\\d+])?")));
        return file.values().keySet().stream()
                .filter(name -> !known.matcher(name).matches() && !isVariable(name, file))
                .map(name -> new Unknown(
                        file.path() + ": " + describe(name, names),
                        file.written().contains(name)
                                && groups.stream().anyMatch(group -> name.startsWith(group.getPrefix() + "."))))
                .toList();
    }

    private static boolean isVariable(String name, SettingsFile file) {
        return file.values().values().stream()
                .anyMatch(value -> value.contains("${" + name + "}") || value.contains("${" + name + ":"));
    }

    private static String describe(String name, List<String> names) {
        String shown = ConfLine.shortened(name);
        String suggestion = SpellingSuggester.suggest(
                shown, names.stream().map(known -> filled(known, shown)).toList());
        // A line that is unlike any name may be the rest of a wrapped password.
        return suggestion.isEmpty() && !name.matches("[\\w%-]+\\.[\\w.\"-]+")
                ? "a line does not start with the name of a setting"
                : "unknown setting \"" + shown + "\"" + suggestion;
    }

    /// Replaces the wildcards in `known` with the same parts of `name`.
    private static String filled(String known, String name) {
        String[] parts = known.split("\\.", -1);
        String[] given = name.split("\\.", parts.length);
        return IntStream.range(0, parts.length)
                .mapToObj(index -> parts[index].equals("*") && index < given.length ? given[index] : parts[index])
                .collect(Collectors.joining("."));
    }
}
