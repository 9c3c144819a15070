package io.pgbaton.agent.migration;

import io.pgbaton.agent.health.LogicalSlotQuery;
import io.pgbaton.agent.migration.assess.AdoptionFacts;
import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.postgres.Jdbc;
import io.pgbaton.agent.postgres.UnloggedRelations;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/// Queries the server's settings, replication connections, logical slots and unlogged relations.
final class ServerQuery {

    /// Settings that the role may not see are omitted.
    private static final String SETTINGS = """
            SELECT name, setting FROM pg_catalog.pg_settings
             WHERE name IN ('allow_alter_system', 'archive_cleanup_command', 'archive_mode', 'data_checksums',
                            'data_directory', 'default_transaction_read_only', 'full_page_writes', 'hot_standby',
                            'hot_standby_feedback', 'listen_addresses', 'max_replication_slots', 'max_wal_senders',
                            'primary_slot_name', 'promote_trigger_file', 'recovery_end_command',
                            'recovery_min_apply_delay', 'recovery_target', 'recovery_target_lsn',
                            'recovery_target_name', 'recovery_target_time', 'recovery_target_timeline',
                            'recovery_target_xid', 'restart_after_crash', 'restore_command',
                            'shared_preload_libraries', 'sync_replication_slots', 'synchronous_standby_names',
                            'wal_keep_size', 'wal_level', 'wal_log_hints')
            """;

    private static final String STREAMS = """
            SELECT pg_catalog.current_setting('server_version_num')::int, pg_catalog.pg_is_in_recovery(),
                   EXISTS (SELECT FROM pg_catalog.pg_stat_wal_receiver WHERE pid IS NOT NULL),
                   (SELECT pg_catalog.count(*) FROM pg_catalog.pg_stat_replication)
            """;

    private ServerQuery() {}

    static AdoptionFacts.Server run(Connection connection, AdoptionFacts.StartCommand launch) throws SQLException {
        Map<String, String> settings = Jdbc.pairs(connection, SETTINGS);
        AdoptionFacts.Unreplicated unreplicated = new AdoptionFacts.Unreplicated(
                unloggedRelations(settings), LogicalSlotQuery.run(connection, List.of()));
        return Jdbc.row(
                connection,
                STREAMS,
                row -> new AdoptionFacts.Server(
                        row.getInt(1),
                        row.getBoolean(2),
                        settings,
                        new AdoptionFacts.Streaming(row.getBoolean(3), row.getLong(4)),
                        launch,
                        unreplicated));
    }

    /// Counts files, because the catalog shows only the current database. A role that cannot see `data_directory`
    /// and a user who cannot read it are reported by other checks.
    private static long unloggedRelations(Map<String, String> settings) {
        String directory = settings.get("data_directory");
        return directory == null ? 0 : new UnloggedRelations(new DataDirectory(Path.of(directory))).count();
    }
}
