package io.pgbaton.agent.patroni;

import io.pgbaton.agent.config.AgentConfigException;
import io.pgbaton.contracts.text.ByteOrderMark;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;

/// Patroni's settings by their dotted names, such as `postgresql.data_dir`. A list has one line for each element.
public record PatroniConfig(SortedMap<String, String> values) {

    /// Patroni's copy of the dynamic configuration, in the data directory.
    public static final String DYNAMIC = "patroni.dynamic.json";

    /// The prefix of the settings that Patroni ignores, because they belong in the other configuration.
    public static final String IGNORED = "(misplaced) ";

    private static final int MAX_BYTES = 1 << 20;
    private static final int MAX_SETTINGS = 10_000;
    private static final int MAX_NAME_LENGTH = 500;
    private static final Pattern DYNAMIC_ONLY = Pattern.compile(
            "ttl|loop_wait|retry_timeout|pause|failsafe_mode|member_slots_ttl|maximum_lag_.*|(primary|master)_st.*|synchronous_.*|slots.*|standby_cluster.*|postgresql\\.use_slots");
    private static final Pattern LOCAL_ONLY = Pattern.compile(
            "name|scope|(tags|restapi|watchdog)\\..*|postgresql\\.(connect_address|listen|config_dir|data_dir|pgpass|authentication\\..*)");

    /// Reads a file or a directory of files, and applies the `PATRONI_` variables of `environment`.
    public static PatroniConfig local(Optional<Path> source, Map<String, String> environment) {
        SortedMap<String, String> values = new TreeMap<>();
        source.ifPresentOrElse(
                path -> files(path).forEach(file -> values.putAll(parse(read(file), file.toString()))),
                () -> values.putAll(
                        parse(environment.getOrDefault("PATRONI_CONFIGURATION", "{}"), "PATRONI_CONFIGURATION")));
        environment.forEach((name, value) -> {
            if (name.startsWith("PATRONI_") && !name.equals("PATRONI_CONFIGURATION") && !value.isEmpty()) {
                values.put(settingOf(name), value);
            }
        });
        return new PatroniConfig(values);
    }

    public static Optional<PatroniConfig> dynamic(Path dataDirectory) {
        return Optional.of(dataDirectory.resolve(DYNAMIC))
                .filter(Files::exists)
                .map(file -> new PatroniConfig(parse(read(file), file.toString())));
    }

    /// Combines these local settings with the dynamic ones, by Patroni's rules of precedence.
    public PatroniConfig over(PatroniConfig dynamic) {
        SortedMap<String, String> all = new TreeMap<>();
        dynamic.values.forEach(
                (name, value) -> all.put(LOCAL_ONLY.matcher(name).matches() ? IGNORED + name : name, value));
        values.forEach((name, value) -> all.put(DYNAMIC_ONLY.matcher(name).matches() ? IGNORED + name : name, value));
        return new PatroniConfig(all);
    }

    private static String settingOf(String variable) {
        return variable.substring("PATRONI_".length())
                .toLowerCase(Locale.ROOT)
                .replaceFirst("^(superuser|replication|rewind)_", "postgresql.authentication.$1.")
                .replaceFirst("^(restapi|ctl)_(username|password)$", "$1.authentication.$2")
                .replaceFirst("^postgresql_bin_(?!dir$)", "postgresql.bin_name.")
                .replaceFirst("^log(level|format)$", "log.$1")
                .replaceFirst(
                        "^(postgresql|restapi|ctl|log|raft|etcd3?|consul|zookeeper|exhibitor|kubernetes|citus)_",
                        "$1.");
    }

    private static List<Path> files(Path path) {
        String[] names = path.toFile().list();
        return names == null
                ? List.of(path)
                : Stream.of(names)
                        .filter(name -> name.matches(".*\\.ya?ml"))
                        .sorted()
                        .map(path::resolve)
                        .filter(Files::isRegularFile)
                        .toList();
    }

    private static String read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new AgentConfigException(file + ": the file is larger than 1 MB");
            }
            return ByteOrderMark.without(new String(bytes, StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new AgentConfigException(
                    file + (e instanceof NoSuchFileException ? ": no such file" : ": cannot read the file"));
        }
    }

    /// Errors omit the parser's message, which can quote a password.
    private static SortedMap<String, String> parse(String text, String origin) {
        SortedMap<String, String> values = new TreeMap<>();
        try {
            if (!(new Yaml(new SafeConstructor(new LoaderOptions())).load(text) instanceof Map<?, ?> root)) {
                throw new AgentConfigException(origin + ": expected Patroni's settings as a YAML mapping");
            }
            flatten("", root, values);
            return values;
        } catch (MarkedYAMLException e) {
            throw new AgentConfigException(
                    origin + " line " + (e.getProblemMark().getLine() + 1)
                            + ": invalid YAML; if the file is a template, specify the rendered file");
        } catch (YAMLException | IllegalArgumentException | ClassCastException _) {
            throw new AgentConfigException(
                    origin + ": not a YAML file in UTF-8 with plain keys and at most " + MAX_SETTINGS + " settings");
        }
    }

    private static void flatten(String prefix, Map<?, ?> section, Map<String, String> values) {
        section.forEach((key, value) -> {
            if (values.size() > MAX_SETTINGS
                    || prefix.length() > MAX_NAME_LENGTH
                    || key instanceof Map
                    || key instanceof Collection) {
                throw new IllegalArgumentException("not a configuration");
            }
            if (value instanceof Map<?, ?> nested && !nested.isEmpty()) {
                flatten(prefix + key + ".", nested, values);
            } else {
                values.put(
                        prefix + key,
                        value instanceof List<?> list
                                ? list.stream().map(PatroniConfig::element).collect(Collectors.joining("\n"))
                                : scalar(value));
            }
        });
    }

    private static String element(@Nullable Object value) {
        return value instanceof Map<?, ?> pairs
                ? pairs.entrySet().stream()
                        .map(pair -> scalar(pair.getKey()) + "=" + scalar(pair.getValue()))
                        .collect(Collectors.joining(" "))
                : scalar(value);
    }

    private static String scalar(@Nullable Object value) {
        return value == null || value instanceof Map || value instanceof Collection
                ? ""
                : value.toString().replaceFirst("\\n\\z", "");
    }

    public Optional<String> get(String name) {
        return Optional.ofNullable(values.get(name)).filter(value -> !value.isEmpty());
    }

    public boolean isOn(String name, boolean otherwise) {
        return get(name).map(value -> value.matches("(?i)true|on|yes|1")).orElse(otherwise);
    }

    public long number(String name, long otherwise) {
        String value = get(name).orElse(Long.toString(otherwise)).strip();
        if (!value.matches("-?\\d{1,15}")) {
            throw new AgentConfigException("Patroni's setting " + name + " is not an integer");
        }
        return Long.parseLong(value);
    }

    /// Returns the settings below `name`, without that prefix.
    public PatroniConfig section(String name) {
        SortedMap<String, String> section = new TreeMap<>();
        values.subMap(name + ".", name + "/")
                .forEach((key, value) -> section.put(key.substring(name.length() + 1), value));
        return new PatroniConfig(section);
    }

    /// Omits the values, which include passwords.
    @Override
    public String toString() {
        return values.keySet().toString();
    }
}
