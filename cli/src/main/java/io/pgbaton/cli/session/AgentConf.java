package io.pgbaton.cli.session;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.contracts.conf.ConfFile;
import io.pgbaton.contracts.conf.ConninfoSyntax;
import io.pgbaton.contracts.conf.RepmgrConf;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The parts of an agent's configuration that the CLI needs: the local cluster and node, and the raw `settings`.
/// The agent does the full validation.
public record AgentConf(Path file, Optional<ClusterId> cluster, Optional<NodeId> node, Map<String, String> settings) {

    public AgentConf {
        settings = Map.copyOf(settings);
    }

    private static final String MASK = "********";
    /// Repeated values of this setting form a comma-separated list.
    private static final String REPEATABLE_SETTING = "tablespace_mapping";

    /// Uses possessive quantifiers, because a backtracking group recurses for each character of a long value.
    private static final Pattern PASSWORD_IN_PAIRS =
            Pattern.compile("(?i)((?:password|secret)\\s*=\\s*)(?:'(?:[^'\\\\]|\\\\.)*+'?|\"[^\"]*+\"?|[^\\s&]++)");
    private static final Pattern PASSWORD_IN_URI = Pattern.compile("(//[^:@/\\s]*:).*@");

    private record Setting(String value, Path file, int line) {

        String location() {
            return file + ", line " + line;
        }
    }

    public static AgentConf read(Path file) {
        List<String> lines = linesOf(file);
        return asRepmgrConf(file).orElseGet(() -> parse(file, lines));
    }

    /// Reads a repmgr.conf by repmgr's rules, unless an agent uses that file, which then has `bus`. repmgr ignores
    /// its obsolete setting `cluster`, so an invalid name is not an error.
    private static Optional<AgentConf> asRepmgrConf(Path file) {
        if (!String.valueOf(file.getFileName()).contains("repmgr")) {
            return Optional.empty();
        }
        try {
            Map<String, String> settings = RepmgrConf.read(file);
            if (settings.keySet().stream().anyMatch("bus"::equalsIgnoreCase)) {
                return Optional.empty();
            }
            return Optional.of(new AgentConf(
                    file,
                    Optional.ofNullable(settings.get("cluster")).flatMap(AgentConf::validCluster),
                    Optional.ofNullable(settings.get("node_id")).map(id -> new NodeId(Integer.parseInt(id))),
                    settings));
        } catch (IllegalArgumentException e) {
            // The general parser reports the errors that matter to the CLI, with their line numbers.
            return Optional.empty();
        }
    }

    private static Optional<ClusterId> validCluster(String name) {
        try {
            return Optional.of(new ClusterId(name));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    public static AgentConf parse(Path file, List<String> lines) {
        Map<String, Setting> settings = new HashMap<>();
        ConfFile.readUsable(file, lines)
                .forEach(entry -> add(
                        entry.name(),
                        new Setting(
                                entry.value(),
                                entry.location().file(),
                                entry.location().line()),
                        settings));
        return new AgentConf(
                file,
                Optional.ofNullable(settings.get("cluster")).map(AgentConf::cluster),
                Optional.ofNullable(settings.get("node_id")).map(AgentConf::node),
                settings.entrySet().stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, entry -> entry.getValue().value())));
    }

    private static void add(String name, Setting setting, Map<String, Setting> settings) {
        Setting earlier = settings.putIfAbsent(name, setting);
        if (earlier == null) {
            return;
        }
        if (!name.equals(REPEATABLE_SETTING)) {
            String where = earlier.file().equals(setting.file()) ? "line " + earlier.line() : earlier.location();
            throw CommandFailed.badConfig(
                    setting.location() + ": " + name + " is already set in " + where + ": remove one of them");
        }
        settings.put(name, new Setting(earlier.value() + "," + setting.value(), earlier.file(), earlier.line()));
    }

    /// Formats a value for a line of agent.conf.
    public static String quoted(String value) {
        return "'" + value.replace("'", "''") + "'";
    }

    /// Returns the value, or empty if the setting is missing or blank.
    public Optional<String> setting(String name) {
        return Optional.ofNullable(settings.get(name)).filter(value -> !value.isEmpty());
    }

    /// Parses a connection string of this file. The error omits the text, which may contain a password.
    public Map<String, String> keywordsOf(String conninfo) {
        try {
            return ConninfoSyntax.parse(conninfo);
        } catch (IllegalArgumentException _) {
            throw CommandFailed.badConfig(file + ": conninfo is not a valid connection string");
        }
    }

    /// Returns `name|value` lines in repmgr's format, with passwords masked.
    public List<String> dump() {
        return settings.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(setting -> setting.getKey() + "|" + masked(setting.getKey(), setting.getValue()))
                .toList();
    }

    private static String masked(String name, String value) {
        return name.contains("secret") || name.contains("password")
                ? MASK
                : PASSWORD_IN_URI
                        .matcher(PASSWORD_IN_PAIRS.matcher(truncated(value)).replaceAll("$1" + MASK))
                        .replaceAll("$1" + MASK + "@");
    }

    /// Truncates a value to the maximum length that the agent accepts.
    private static String truncated(String value) {
        return value.length() <= ConfFile.MAX_VALUE_LENGTH
                ? value
                : value.substring(0, ConfFile.MAX_VALUE_LENGTH) + "...";
    }

    private static ClusterId cluster(Setting setting) {
        try {
            return new ClusterId(setting.value());
        } catch (IllegalArgumentException e) {
            throw CommandFailed.badConfig(setting.location() + ": " + e.getMessage());
        }
    }

    private static NodeId node(Setting setting) {
        try {
            return new NodeId(Integer.parseInt(setting.value()));
        } catch (IllegalArgumentException e) {
            throw CommandFailed.badConfig(setting.location() + ": node_id \"" + setting.value()
                    + "\" is invalid: it must be a positive integer");
        }
    }

    public static List<String> linesOf(Path file) {
        try {
            return ConfFile.linesInAnyEncoding(file);
        } catch (IOException e) {
            String reason = Files.exists(file) ? "cannot be read" : "does not exist";
            throw CommandFailed.badConfig("configuration file " + file + " " + reason + ": specify another with -f");
        }
    }
}
