package io.pgbaton.agent.postgres;

import io.pgbaton.contracts.conf.ConfLine;
import io.pgbaton.contracts.conf.RepmgrConf;
import io.pgbaton.contracts.report.Fitness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The server-wide settings of a running server, as they are active and as its files have them. The settings of the
/// agent's own session are left out.
///
/// @param loaded when the server last read its files
public record ServerSettings(
        Path data, Map<String, Row> rows, List<Path> files, Map<String, Written> written, Instant loaded) {

    private static final String QUERY = """
        SELECT lower(name), coalesce(setting, ''), coalesce(boot_val, ''), source, context = 'postmaster',
               vartype IN ('bool', 'enum'), pg_catalog.pg_conf_load_time()
          FROM pg_catalog.pg_settings
        """;
    private static final Set<String> ABOVE_FILES = Set.of("command line", "override");

    /// Patroni passes these on the command line as well as in the files. The agent's next start reads the files.
    private static final List<String> PATRONI_OPTIONS = Stream.concat(
                    Fitness.LIMITS.stream(),
                    Stream.of(
                            "cluster_name",
                            "max_replication_slots",
                            "track_commit_timestamp",
                            "wal_level",
                            "wal_log_hints"))
            .toList();

    private static final Set<String> BELOW_FILES = Set.of("default", "environment variable");

    /// A row of `pg_settings`.
    public record Row(String setting, String bootValue, String source, boolean needsRestart, boolean keyword) {}

    public record Written(Path file, String value) {}

    public static ServerSettings read(Connection connection, Path data) throws SQLException {
        Map<String, Row> rows = new HashMap<>();
        Instant loaded = Instant.EPOCH;
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(QUERY)) {
            while (row.next()) {
                loaded = rows.isEmpty() ? row.getTimestamp(7).toInstant() : loaded;
                rows.put(
                        row.getString(1),
                        new Row(
                                row.getString(2),
                                row.getString(3),
                                row.getString(4),
                                row.getBoolean(5),
                                row.getBoolean(6)));
            }
        }
        Row main = rows.get("config_file");
        if (main == null) {
            throw new SQLException("the agent's role is not a member of pg_monitor", "42501");
        }
        ConfigurationFiles files = ConfigurationFiles.read(
                List.of(Path.of(main.setting()), data.resolve("postgresql.auto.conf")),
                text -> text.lines()
                        .map(String::strip)
                        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                        .toList());
        Map<String, Written> written = new TreeMap<>();
        for (ConfigurationFiles.Line line : files.lines()) {
            if (ConfLine.parse(RepmgrConf.withoutEscapes(line.text()))
                    instanceof ConfLine.Setting(String name, String value)) {
                written.put(name, new Written(line.file(), value));
            }
        }
        return new ServerSettings(data, rows, files.files(), written, loaded);
    }

    /// Returns the value after a restart, or an empty string if this version lacks the setting.
    public String next(String name) {
        Row row = rows.get(name);
        Written line = written.get(name);
        if (row == null) {
            return "";
        }
        if ((ABOVE_FILES.contains(row.source()) && !isPatroniOption(name))
                || (line == null && BELOW_FILES.contains(row.source()))) {
            return row.setting();
        }
        String value = line == null ? row.bootValue() : line.value();
        return row.keyword() ? keyword(value) : value;
    }

    /// The agent never puts `hot_standby` on the command line.
    public static boolean wasStartedByPatroni(Path data) {
        try {
            return Files.readString(data.resolve("postmaster.opts")).contains("\"--hot_standby=");
        } catch (IOException _) {
            return false;
        }
    }

    private boolean isPatroniOption(String name) {
        return PATRONI_OPTIONS.contains(name) && written.containsKey(name) && wasStartedByPatroni(data);
    }

    /// Returns the settings that have one value on Patroni's command line and another in the files.
    public List<String> maskedByPatroni() {
        return PATRONI_OPTIONS.stream()
                .filter(name ->
                        !next(name).replaceFirst("^hot_standby$", "replica").equals(reloaded(name)))
                .toList();
    }

    /// Returns the value after a promotion, which reloads the files.
    public String reloaded(String name) {
        Row row = rows.get(name);
        return row != null && row.needsRestart() ? row.setting() : next(name);
    }

    public Path path(String name) {
        return data.resolve(next(name));
    }

    /// Returns the lower-case form that `pg_settings` shows for a Boolean or enumerated value.
    public static String keyword(String value) {
        String word = value.strip().toLowerCase(Locale.ROOT);
        if (word.matches("1|t(r(ue?)?)?|y(es?)?")) {
            return "on";
        }
        return word.matches("0|of|f(a(l(se?)?)?)?|no?") ? "off" : word;
    }

    public static List<String> elements(String list) {
        return Stream.of(list.split(",", -1))
                .map(element -> element.strip().replace("\"", ""))
                .filter(element -> !element.isEmpty())
                .toList();
    }
}
