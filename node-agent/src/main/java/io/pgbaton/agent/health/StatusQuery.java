package io.pgbaton.agent.health;

import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Role;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Queries a server's status with a single statement.
public final class StatusQuery {

    static final String PAUSED = "replay is paused by pg_wal_replay_pause()";

    /// Whether the lock `h` blocks the lock `w` that the startup process is waiting for. `pg_blocking_pids` does
    /// not cover that process.
    public static final String LOCK_CONFLICT = """
            NOT w.granted AND h.granted AND h.pid <> w.pid AND h.locktype = w.locktype
                AND (h.database, h.relation, h.page, h.tuple, h.virtualxid, h.transactionid, h.classid, h.objid, h.objsubid)
                    IS NOT DISTINCT FROM
                    (w.database, w.relation, w.page, w.tuple, w.virtualxid, w.transactionid, w.classid, w.objid, w.objsubid)
            """;

    /// The timeline does not come from the control file, which lags behind a promotion. A primary's timeline is
    /// taken from its current WAL file name, and a standby's from its receiver or the newest file in `pg_wal`.
    ///
    /// A replay pause is detected from the startup process's wait event. `pg_is_wal_replay_paused` fails if
    /// recovery ends concurrently, which would abort a promotion.
    ///
    /// A receiver reports `streaming` before it has requested anything, even if it is about to get an error. Until
    /// the first message arrives, the send and receipt times are equal, so that case is reported as `starting`.
    private static final String SQL = """
            SELECT me.recovery,
                   pg_catalog.current_setting('server_version_num')::int,
                   CASE WHEN me.recovery
                        THEN coalesce(r.received_tli,
                                      (SELECT pg_catalog.max(('x' || pg_catalog.substr(name, 1, 8))::bit(32)::bigint)
                                         FROM pg_catalog.pg_ls_waldir() WHERE name ~ '^[0-9A-F]{24}$'),
                                      p.timeline_id)::bigint
                        ELSE ('x' || pg_catalog.substr(
                                         pg_catalog.pg_walfile_name(pg_catalog.pg_current_wal_lsn()), 1, 8)
                             )::bit(32)::bigint END,
                   CASE WHEN NOT me.recovery THEN pg_catalog.pg_current_wal_lsn()::text END,
                   CASE WHEN me.recovery THEN me.received::text ELSE pg_catalog.pg_current_wal_flush_lsn()::text END,
                   CASE WHEN me.recovery THEN me.received::text END,
                   CASE WHEN me.recovery THEN me.replayed::text END,
                   coalesce(pg_catalog.current_setting('primary_conninfo', true), ''),
                   CASE WHEN r.status = 'streaming' AND r.last_msg_send_time = r.last_msg_receipt_time
                        THEN 'starting' ELSE r.status END,
                   (extract(epoch FROM pg_catalog.clock_timestamp() - r.last_msg_receipt_time) * 1000)::bigint,
                   greatest(pg_catalog.pg_wal_lsn_diff(r.latest_end_lsn, me.replayed), 0)::bigint,
                   CASE WHEN NOT me.recovery THEN NULL
                        WHEN me.received = me.replayed THEN 0
                        ELSE (extract(epoch FROM pg_catalog.clock_timestamp()
                                                 - pg_catalog.pg_last_xact_replay_timestamp()) * 1000)::bigint
                   END,
                   CASE WHEN me.recovery AND pg_catalog.current_setting('recovery_min_apply_delay') <> '0'
                        THEN EXISTS (SELECT FROM pg_catalog.pg_stat_activity WHERE wait_event = 'RecoveryApplyDelay')
                        ELSE false END,
                   ARRAY(SELECT application_name || ':' || state FROM pg_catalog.pg_stat_replication ORDER BY 1),
                   r.sender_host, r.sender_port,
                   CASE WHEN NOT me.recovery OR me.received IS NOT DISTINCT FROM me.replayed THEN NULL
                        ELSE (SELECT CASE WHEN s.wait_event = 'RecoveryPause' THEN '%s'
                                          WHEN s.wait_event_type = 'Lock' THEN 'a session holds a lock that replay needs'
                                          WHEN s.wait_event IN ('BufferPin', 'BufferCleanup') THEN 'a session pins a buffer that replay needs'
                                          ELSE 'a query needs rows that replay would remove' END
                                     || coalesce((SELECT ' (pid ' || pg_catalog.string_agg(DISTINCT h.pid::text, ', ') || ')'
                                                    FROM pg_catalog.pg_locks AS w, pg_catalog.pg_locks AS h
                                                   WHERE w.pid = s.pid AND %s), '')
                                FROM pg_catalog.pg_stat_activity AS s
                               WHERE s.backend_type = 'startup'
                                 AND (s.wait_event_type = 'Lock' OR s.wait_event IN ('BufferPin', 'BufferCleanup')
                                      OR s.wait_event = 'RecoveryPause' OR s.wait_event LIKE 'RecoveryConflict%%')
                               LIMIT 1) END,
                   CASE WHEN NOT me.recovery OR me.received IS NOT DISTINCT FROM me.replayed THEN NULL
                        WHEN EXISTS (SELECT FROM pg_catalog.pg_stat_activity WHERE wait_event = 'RecoveryPause')
                        THEN ARRAY(SELECT name || '=' || setting FROM pg_catalog.pg_settings
                                    WHERE name IN ('max_connections', 'max_worker_processes', 'max_wal_senders',
                                                   'max_prepared_transactions', 'max_locks_per_transaction')
                                    ORDER BY name) END,
                   pg_catalog.concat_ws(' ', pg_catalog.pg_backend_pid(), pg_catalog.pg_conf_load_time())
              FROM (SELECT pg_catalog.pg_is_in_recovery() AS recovery,
                           pg_catalog.pg_last_wal_receive_lsn() AS received,
                           pg_catalog.pg_last_wal_replay_lsn() AS replayed) AS me
             CROSS JOIN pg_catalog.pg_control_checkpoint() AS p
              LEFT JOIN pg_catalog.pg_stat_wal_receiver AS r ON true
            """.formatted(PAUSED, LOCK_CONFLICT);

    /// `object_not_in_prerequisite_state`, "recovery is not in progress".
    private static final String RECOVERY_HAS_ENDED = "55000";

    private final PreparedStatement statement;
    private final Function<Map<String, Integer>, Optional<String>> settingsBelowPrimary;
    private @Nullable Long caughtUpAt;

    /// `settingsBelowPrimary` describes the settings, if any, that are too low for replay to continue.
    public StatusQuery(Connection connection, Function<Map<String, Integer>, Optional<String>> settingsBelowPrimary)
            throws SQLException {
        this.statement = PlannedStatement.prepare(connection, SQL);
        this.settingsBelowPrimary = settingsBelowPrimary;
    }

    /// Runs the query. It is retried once if recovery ended while it ran, so that this error does not abort a
    /// promotion.
    public ServerStatus run() throws SQLException {
        try {
            return runOnce();
        } catch (SQLException e) {
            if (!RECOVERY_HAS_ENDED.equals(e.getSQLState())) {
                throw e;
            }
            return runOnce();
        }
    }

    private ServerStatus runOnce() throws SQLException {
        try (ResultSet row = statement.executeQuery()) {
            row.next();
            boolean recovery = row.getBoolean(1);
            Heartbeat.Wal wal =
                    new Heartbeat.Wal(new Timeline(row.getLong(3)), lsn(row, 4), lsn(row, 5), lsn(row, 6), lsn(row, 7));
            Optional<String> settingsBelowPrimary = settingsBelowPrimary(row.getArray(18));
            boolean streams = "streaming".equals(row.getString(9));
            ServerStatus.Receiver receiver = new ServerStatus.Receiver(
                    row.getString(8),
                    row.getString(9),
                    number(row, 10),
                    streams ? number(row, 11) : null,
                    recovery ? lagMillis(number(row, 12), streams) : null,
                    row.getBoolean(13),
                    sender(row),
                    settingsBelowPrimary.orElse(row.getString(17)),
                    settingsBelowPrimary.isPresent());
            String[] attached = (String[]) row.getArray(14).getArray();
            return new ServerStatus(
                    recovery ? Role.STANDBY : Role.PRIMARY,
                    row.getInt(2),
                    wal,
                    receiver,
                    List.of(attached),
                    row.getString(19));
        }
    }

    /// Limits the age of the last replayed commit to the time since replay was last seen to be complete. On an idle
    /// cluster, that commit can be hours old when the next WAL record arrives. The lag is unknown if nothing is
    /// left to replay and the standby does not stream.
    private @Nullable Long lagMillis(@Nullable Long commitAge, boolean streams) {
        long now = System.nanoTime();
        if (commitAge != null && commitAge == 0) {
            if (!streams) {
                return null;
            }
            caughtUpAt = now;
        }
        if (caughtUpAt == null) {
            return commitAge;
        }
        long behind = (now - caughtUpAt) / 1_000_000;
        return commitAge == null ? behind : Math.min(commitAge, behind);
    }

    /// Checks the settings, because a pause caused by a low setting looks like a requested pause.
    private Optional<String> settingsBelowPrimary(@Nullable Array running) throws SQLException {
        if (running == null) {
            return Optional.empty();
        }
        Map<String, Integer> settings = new TreeMap<>();
        for (String setting : (String[]) running.getArray()) {
            int equals = setting.indexOf('=');
            settings.put(setting.substring(0, equals), Integer.valueOf(setting.substring(equals + 1)));
        }
        return settingsBelowPrimary.apply(settings);
    }

    private static ServerStatus.@Nullable Sender sender(ResultSet row) throws SQLException {
        String host = row.getString(15);
        return host == null ? null : new ServerStatus.Sender(host, row.getInt(16));
    }

    private static @Nullable Lsn lsn(ResultSet row, int column) throws SQLException {
        String text = row.getString(column);
        return text == null ? null : Lsn.parse(text);
    }

    private static @Nullable Long number(ResultSet row, int column) throws SQLException {
        long number = row.getLong(column);
        return row.wasNull() ? null : number;
    }
}
