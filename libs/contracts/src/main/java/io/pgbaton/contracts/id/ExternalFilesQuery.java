package io.pgbaton.contracts.id;

/// Reads a server's configuration files that are outside its data directory.
public final class ExternalFilesQuery {

    /// Runs [#SQL] with its owner's privileges, so that the agent's role needs no access to other files.
    public static final String FUNCTION = "pgbaton_agent.configuration_files()";

    /// Returns the setting, the path and the content of each file. The setting is null for an included file.
    public static final String SQL = """
            SELECT name, setting, pg_catalog.pg_read_binary_file(setting) FROM pg_catalog.pg_settings
             WHERE name IN ('config_file', 'hba_file', 'ident_file')
               AND NOT pg_catalog.starts_with(setting, pg_catalog.current_setting('data_directory') || '/')
             UNION ALL
            SELECT NULL, f, pg_catalog.pg_read_binary_file(f)
              FROM (SELECT DISTINCT sourcefile FROM pg_catalog.pg_settings) AS included(f),
                   pg_catalog.current_setting('config_file') AS main
             WHERE f <> main AND pg_catalog.starts_with(f, substring(main FROM '^.*/'))
               AND NOT pg_catalog.starts_with(f, pg_catalog.current_setting('data_directory') || '/')
               AND (pg_catalog.pg_stat_file(f, true)).size IS NOT NULL
             ORDER BY 1
            """;

    private ExternalFilesQuery() {}
}
