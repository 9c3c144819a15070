package io.pgbaton.agent.fitness;

import io.pgbaton.agent.access.AccessFiles;
import io.pgbaton.agent.access.AdmittedClients;
import io.pgbaton.agent.postgres.Jdbc;
import io.pgbaton.agent.postgres.ServerSettings;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.report.Defect;
import io.pgbaton.contracts.report.Defect.Impact;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The properties of a server that its successor must share. Standbys fetch them from the primary's agent, so they
/// are not stored in Kafka.
///
/// @param settings the compared settings that have no pending change
/// @param included the file of each setting that comes from an included file
/// @param plugins the output plugins of the logical slots
/// @param libc the C library's collation version, if a database depends on it and PostgreSQL does not record it
record ServerTraits(
        AdmittedClients clients,
        Map<String, String> settings,
        Map<String, String> included,
        List<String> plugins,
        List<String> libc) {

    /// A standby must not have `value` unless the primary has it too.
    private record Harmful(String name, String value, Impact impact) {}

    private static final List<Harmful> HARMFUL = List.of(
            new Harmful("default_transaction_read_only", "on", Impact.CLIENTS),
            new Harmful("session_replication_role", "replica", Impact.CLIENTS),
            new Harmful("ssl", "off", Impact.CLIENTS),
            new Harmful("wal_level", "replica", Impact.DUTIES),
            new Harmful("archive_mode", "off", Impact.DUTIES),
            new Harmful("fsync", "off", Impact.DUTIES),
            new Harmful("synchronous_commit", "off", Impact.DUTIES),
            new Harmful("synchronous_commit", "local", Impact.WARNING),
            new Harmful("autovacuum", "off", Impact.WARNING),
            new Harmful("track_commit_timestamp", "off", Impact.WARNING),
            new Harmful("wal_keep_size", "0", Impact.WARNING));

    /// These settings change the results of queries.
    private static final List<String> VISIBLE = List.of(
            "search_path",
            "timezone",
            "datestyle",
            "intervalstyle",
            "bytea_output",
            "default_transaction_isolation",
            "default_text_search_config",
            "standard_conforming_strings");

    private static final String PRELOAD = "shared_preload_libraries";
    private static final String STANDBY_NAMES = "synchronous_standby_names";
    private static final String FIX = "give it the primary's value, and reload or restart it";
    private static final String LIBC = """
        SELECT pg_catalog.pg_collation_actual_version(oid) FROM pg_catalog.pg_collation
         WHERE current_setting('server_version_num')::int < 150000 AND collprovider = 'c' AND collversion <> ''
           AND EXISTS (SELECT FROM pg_catalog.pg_database WHERE datcollate !~* '^(C|POSIX)($|[.])')
         ORDER BY oid DESC LIMIT 1
        """;

    static ServerTraits read(Connection connection, ServerSettings settings, AccessFiles access) throws SQLException {
        Map<String, String> values = new TreeMap<>();
        Stream.of(HARMFUL.stream().map(Harmful::name).toList(), VISIBLE, List.of(PRELOAD, STANDBY_NAMES))
                .flatMap(List::stream)
                .filter(name -> settings.next(name).equals(settings.reloaded(name)))
                .forEach(name -> values.put(name, settings.next(name)));
        Map<String, String> included = new TreeMap<>();
        settings.written().forEach((name, line) -> {
            if (!line.file().equals(settings.files().getFirst()) && !line.file().endsWith("postgresql.auto.conf")) {
                included.put(name, String.valueOf(line.file().getFileName()));
            }
        });
        return new ServerTraits(
                access.clients(),
                values,
                included,
                Jdbc.column(
                        connection,
                        "SELECT DISTINCT plugin FROM pg_catalog.pg_replication_slots WHERE plugin IS NOT NULL ORDER BY 1"),
                Jdbc.column(connection, LIBC));
    }

    /// Compares a standby with these traits of the primary. Tuning may differ.
    List<Defect> differencesOf(ServerTraits standby, ServerSettings local, InstalledFiles installed, ClusterView view) {
        List<Defect> defects = new ArrayList<>();
        HARMFUL.stream()
                .filter(rule -> local.reloaded(rule.name()).equals(rule.value()))
                .forEach(rule -> difference(rule.name(), local, rule.impact()).ifPresent(defects::add));
        VISIBLE.forEach(name -> difference(name, local, Impact.WARNING).ifPresent(defects::add));
        if (view.policy().commitsWaitFor().isEmpty() && "".equals(settings.get(STANDBY_NAMES))) {
            difference(STANDBY_NAMES, local, Impact.WARNING).ifPresent(defects::add);
        }
        ServerSettings.elements(settings.getOrDefault(PRELOAD, "")).stream()
                .filter(library -> !local.reloaded(PRELOAD).contains(library.replaceAll(".*/|\\.so$", "")))
                .forEach(library -> defects.add(Defect.of(
                        "preloaded_library",
                        library.matches("repmgr|auto_explain|pg_prewarm") ? Impact.WARNING : Impact.DUTIES,
                        "has not loaded " + library + ", which is in " + PRELOAD + " on the primary",
                        FIX)));
        new TreeMap<>(included).forEach((name, file) -> {
            if (!standby.included.containsKey(name)
                    && local.files().stream().noneMatch(own -> own.endsWith(file))
                    && Optional.ofNullable(local.written().get(name))
                            .filter(line -> line.file().endsWith("postgresql.auto.conf"))
                            .isEmpty()) {
                defects.add(Defect.of(
                        "included_file",
                        Impact.WARNING,
                        "lacks the included file " + file + ", which sets " + name + " on the primary",
                        "copy the file, or manage its settings with `pgbaton cluster config`"));
            }
        });
        plugins.stream()
                .filter(plugin -> !installed.hasLibrary(plugin))
                .forEach(plugin -> defects.add(Defect.of(
                        "output_plugin",
                        Impact.DUTIES,
                        "lacks the output plugin " + plugin + " of a logical slot",
                        "install its package")));
        if (!libc.isEmpty() && !standby.libc.isEmpty() && !libc.equals(standby.libc)) {
            defects.add(Defect.of(
                    "collation",
                    Impact.CLIENTS,
                    "has collation version " + standby.libc.getFirst() + ", but the primary has " + libc.getFirst(),
                    DatabaseChecks.COLLATION_FIX));
        }
        return defects;
    }

    private Optional<Defect> difference(String name, ServerSettings local, Impact impact) {
        String own = local.reloaded(name);
        return Optional.ofNullable(settings.get(name))
                .filter(value -> !canonical(value).equals(canonical(own)))
                .map(value -> Defect.of(
                        name, impact, "has " + name + " = '" + own + "', but the primary has '" + value + "'", FIX));
    }

    private static String canonical(String value) {
        return value.toLowerCase(Locale.ROOT)
                .replaceAll("[\\s\"]|^etc/|^pg_catalog\\.", "")
                .replaceFirst("^gmt$", "utc");
    }
}
