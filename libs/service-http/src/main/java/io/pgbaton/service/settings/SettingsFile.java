package io.pgbaton.service.settings;

import io.pgbaton.contracts.text.Blanks;
import io.pgbaton.contracts.text.ByteOrderMark;
import io.quarkus.runtime.configuration.ConfigurationException;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A service's properties file, without what editors and web pages add: a byte order mark, no-break spaces,
/// trailing spaces, quotes and capital letters in names.
///
/// @param values the settings by their normalized names
/// @param written the names as they are written
record SettingsFile(Path path, Map<String, String> values, Set<String> written) {

    /// The system property in which the launcher passes the path.
    private static final String PROPERTY = "service.config.file";

    private static final Pattern UP_TO_VALUE = Pattern.compile("(?m)^[ \\t\\u00A0]*+[^=:\\s\\u00A0]*+[ \\t\\u00A0]*+");
    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"|'[^']*'");

    /// Spaces and quotes can be part of these values.
    private static final Pattern VERBATIM = Pattern.compile(".*(password|secret|secret\\.value|\\.format)");

    /// The rest of these names is chosen by the user or by a library, and is case-sensitive.
    private static final Pattern BEFORE_FREE_NAME =
            Pattern.compile("(?i)[^\"]*?(?:\\.(?:roles|headers?|category|[a-z-]*properties|[a-z-]*params)\\.|\"|$)");

    /// Returns the launcher's file and its profile files, in order of increasing precedence.
    static List<SettingsFile> configured() {
        String path = System.getProperty(PROPERTY);
        return path == null ? List.of() : read(Path.of(path)).withProfileFiles();
    }

    /// Adds the file of each active Quarkus profile, such as `monitor-prod.properties` for `monitor.properties`.
    List<SettingsFile> withProfileFiles() {
        String profiles = System.getProperty(
                "quarkus.profile",
                values.getOrDefault("quarkus.profile", System.getenv().getOrDefault("QUARKUS_PROFILE", "prod")));
        String name = String.valueOf(path.getFileName());
        int extension = name.contains(".") ? name.lastIndexOf('.') : name.length();
        return Stream.concat(
                        Stream.of(this),
                        Stream.of(profiles.split(",", -1))
                                .map(profile -> path.resolveSibling(name.substring(0, extension) + "-" + profile.strip()
                                        + name.substring(extension)))
                                .filter(Files::isRegularFile)
                                .map(SettingsFile::read))
                .toList();
    }

    static SettingsFile read(Path path) {
        Properties properties = new Properties();
        try {
            String text = ByteOrderMark.without(new String(Files.readAllBytes(path), StandardCharsets.UTF_8));
            if (text.indexOf('\0') >= 0) {
                throw new IOException("it is not UTF-8 text");
            }
            properties.load(new StringReader(UP_TO_VALUE
                    .matcher(text)
                    .replaceAll(found -> Matcher.quoteReplacement(found.group().replace('\u00A0', ' ')))));
        } catch (IOException | IllegalArgumentException e) {
            throw new ConfigurationException("Failed to read " + path + ": " + e.getMessage());
        }
        Map<String, String> values = new TreeMap<>();
        // In this order, a name in lower case overrides its other spellings.
        for (String written : new TreeSet<>(properties.stringPropertyNames())) {
            String name = normalized(written);
            String value = properties.getProperty(written);
            values.put(name, VERBATIM.matcher(name).matches() ? value : unquoted(Blanks.strip(value)));
        }
        return new SettingsFile(path, values, properties.stringPropertyNames());
    }

    private static String normalized(String name) {
        return name.matches("(?i)pgbaton\\..*") || name.matches("Q(?i)uarkus\\..*")
                ? BEFORE_FREE_NAME
                        .matcher(name)
                        .replaceFirst(
                                fixed -> Matcher.quoteReplacement(fixed.group().toLowerCase(Locale.ROOT)))
                : name;
    }

    private static String unquoted(String value) {
        return QUOTED.matcher(value).matches() ? value.substring(1, value.length() - 1) : value;
    }
}
