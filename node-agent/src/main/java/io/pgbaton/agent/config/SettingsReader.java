package io.pgbaton.agent.config;

import io.pgbaton.agent.state.FileModes;
import io.pgbaton.contracts.conf.ConfFile;
import io.pgbaton.contracts.conf.ConfLine;
import io.pgbaton.contracts.conf.Units;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.CredentialsException;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.kafka.KafkaSecurity;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Typed access to the settings of one file. Errors include the setting's location. Settings that are neither read
/// nor known produce warnings.
final class SettingsReader {

    /// The prefix of settings that are passed to the Kafka client.
    static final String KAFKA = "kafka.";

    private static final Pattern SECRET = Pattern.compile("secret=|password\\s*=|://[^/@]*+:[^/@]*+@");

    private final Map<String, ConfFile.Entry> entries = new LinkedHashMap<>();
    private final Map<String, Definition> requested = new LinkedHashMap<>();

    /// How a setting is read, for the configuration reference. Empty means no default or no limits.
    record Definition(String type, String defaultValue, String limits) {}

    SettingsReader(List<ConfFile.Entry> read) {
        read.forEach(entry -> entries.put(entry.name(), entry));
    }

    /// Rejects a setting that appears twice, instead of guessing which value was meant. As in repmgr.conf,
    /// `tablespace_mapping` may be repeated.
    static SettingsReader unambiguous(List<ConfFile.Entry> read) {
        Map<String, ConfFile.Entry> merged = new LinkedHashMap<>();
        read.forEach(entry -> merged.merge(entry.name(), entry, SettingsReader::joined));
        return new SettingsReader(List.copyOf(merged.values()));
    }

    private static ConfFile.Entry joined(ConfFile.Entry earlier, ConfFile.Entry entry) {
        if (!entry.name().equals("tablespace_mapping")) {
            throw new AgentConfigException(entry.location() + ": " + entry.name() + " is already set in "
                    + earlier.location() + ": remove one of them");
        }
        return new ConfFile.Entry(entry.name(), earlier.value() + "," + entry.value(), earlier.location());
    }

    /// Returns the settings that have been read so far.
    Map<String, Definition> definitions() {
        return Map.copyOf(requested);
    }

    private void define(String name, String type, Object defaultValue, String limits) {
        requested.putIfAbsent(name, new Definition(type, defaultValue.toString(), limits));
    }

    Optional<String> text(String name) {
        define(name, "string", "", "");
        return Optional.ofNullable(entries.get(name)).map(ConfFile.Entry::value).filter(value -> !value.isEmpty());
    }

    String text(String name, String defaultValue) {
        define(name, "string", defaultValue, "");
        return text(name).orElse(defaultValue);
    }

    String required(String name, String description) {
        return text(name).orElseThrow(() -> new AgentConfigException(name + " is missing: " + description));
    }

    int number(String name, int from, int defaultValue) {
        define(name, "integer", defaultValue, "at least " + from);
        return text(name).isEmpty() ? defaultValue : requiredNumber(name, from);
    }

    int requiredNumber(String name, int from) {
        requested.merge(
                name,
                new Definition("integer", "", "at least " + from),
                (known, typed) -> known.limits().isEmpty() ? typed : known);
        String value = required(name, "an integer of at least " + from);
        try {
            int number = Integer.parseInt(value);
            if (number >= from) {
                return number;
            }
        } catch (NumberFormatException e) {
            // Reported below, like a number that is too small.
        }
        throw invalid(name, "expected an integer of at least " + from);
    }

    /// Reads a number from 0 to `max`.
    double fraction(String name, double defaultValue, double max) {
        define(name, "number", defaultValue, "0 to " + max);
        Optional<String> value = text(name);
        if (value.isEmpty()) {
            return defaultValue;
        }
        try {
            double number = Double.parseDouble(value.get());
            if (number >= 0 && number <= max) {
                return number;
            }
        } catch (NumberFormatException e) {
            // Reported below, like a number that is out of range.
        }
        throw invalid(name, "expected a number from 0 to " + max + ", such as 0.01");
    }

    boolean bool(String name, boolean defaultValue) {
        define(name, "boolean", defaultValue, "");
        Optional<String> value = text(name).map(text -> text.toLowerCase(Locale.ROOT));
        if (value.isEmpty()) {
            return defaultValue;
        }
        return switch (value.get()) {
            case "true", "on", "yes", "1", "t", "y" -> true;
            case "false", "off", "no", "0", "f", "n" -> false;
            default -> throw invalid(name, "expected true or false");
        };
    }

    String oneOf(String name, String defaultValue, String... allowed) {
        define(name, "choice", defaultValue, String.join(", ", allowed));
        String value = text(name, defaultValue);
        return Arrays.stream(allowed)
                .filter(value::equalsIgnoreCase)
                .findFirst()
                .orElseThrow(() -> invalid(name, "expected one of " + String.join(", ", allowed)));
    }

    /// A number without a unit means seconds, as in repmgr's timeouts.
    Duration duration(String name, Duration defaultValue, Duration from, Duration to) {
        define(name, "duration", format(defaultValue), format(from) + " to " + format(to));
        Optional<String> value = text(name);
        if (value.isEmpty()) {
            return defaultValue;
        }
        String range = "expected a duration from " + format(from) + " to " + format(to) + ", such as 500ms, 3s or 2min";
        return Units.durationOrSeconds(value.get())
                .filter(duration -> duration.compareTo(from) >= 0 && duration.compareTo(to) <= 0)
                .orElseThrow(() -> invalid(name, range));
    }

    private static String format(Duration duration) {
        return duration.toMillis() % 1000 == 0 ? duration.toSeconds() + "s" : duration.toMillis() + "ms";
    }

    /// Loads the directory that `pgbaton node enrol` created.
    Optional<LiveCredentials> credentials() {
        try {
            return text("credentials")
                    .map(directory -> new LiveCredentials(new CredentialsDirectory(Path.of(directory))));
        } catch (CredentialsException e) {
            throw new AgentConfigException(locationOf("credentials") + "credentials: " + e.getMessage());
        }
    }

    /// Returns the security settings from the `kafka.` properties, falling back to the credentials.
    KafkaSecurity kafkaSecurity(Optional<LiveCredentials> credentials) {
        Map<String, String> named = new LinkedHashMap<>();
        entries.values().stream()
                .filter(entry -> entry.name().startsWith(KAFKA))
                .forEach(entry -> named.put(entry.name().substring(KAFKA.length()), entry.value()));
        try {
            return KafkaSecurity.of(named, KAFKA, credentials);
        } catch (IllegalArgumentException e) {
            throw new AgentConfigException(String.valueOf(e.getMessage()));
        }
    }

    /// Returns an error with the setting's location, its value and what was expected.
    AgentConfigException invalid(String name, String expected) {
        ConfFile.Entry entry = entries.get(name);
        return entry == null
                ? new AgentConfigException(name + ": " + expected)
                : new AgentConfigException(
                        entry.location() + ": " + name + " = '" + ConfLine.shortened(entry.value()) + "': " + expected);
    }

    /// Returns the setting's location as a message prefix, or an empty string if it is not set.
    String locationOf(String name) {
        ConfFile.Entry entry = entries.get(name);
        return entry == null ? "" : entry.location() + ": ";
    }

    /// Returns a warning for each setting that has not been read and is not in `others`, and for each secret in a
    /// world-readable file.
    List<String> warnings(Set<String> others) {
        return entries.values().stream()
                .flatMap(entry -> isKnown(entry.name(), others)
                        ? exposedSecretWarning(entry).stream()
                        : Stream.of(
                                entry.location() + ": " + entry.name() + " is not a pgbaton setting and is ignored"))
                .toList();
    }

    private boolean isKnown(String name, Set<String> others) {
        return requested.containsKey(name) || others.contains(name) || name.startsWith(KAFKA);
    }

    private static Optional<String> exposedSecretWarning(ConfFile.Entry entry) {
        boolean secret = !entry.value().isEmpty()
                && SECRET.matcher(entry.name() + "=" + entry.value()).find();
        return secret && FileModes.hasAnyPermission(entry.location().file(), Set.of(PosixFilePermission.OTHERS_READ))
                ? Optional.of(entry.location() + ": " + entry.name()
                        + " contains a secret, but the file is readable by all users: run chmod o-rwx "
                        + entry.location().file())
                : Optional.empty();
    }
}
