package io.pgbaton.monitor.history;

import io.pgbaton.sql.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/// `repmgr.topic_logs`: maps each topic ID to the key of its offsets in `repmgr.positions`.
///
/// Offsets of earlier logs are kept. During a move to another Kafka cluster, monitors on both clusters can
/// therefore share the database. The first log uses the plain topic name, as monitors that do not know topic IDs
/// do.
final class TopicLogTable {

    private TopicLogTable() {}

    static Optional<String> find(Connection connection, String topic, String topicId) throws SQLException {
        return Sql.of("SELECT position_key FROM repmgr.topic_logs WHERE topic = ? AND topic_id = ?", topic, topicId)
                .find(connection, row -> row.getString(1));
    }

    /// Returns the key. If another monitor registered this ID first, its key is returned. `mayContinue` is false if
    /// the offsets under the plain topic name cannot belong to this log.
    static String register(Connection connection, String topic, String topicId, boolean mayContinue)
            throws SQLException {
        Sql.execute(connection, "LOCK repmgr.topic_logs IN EXCLUSIVE MODE");
        Sql.of("""
                INSERT INTO repmgr.topic_logs (topic, topic_id, position_key)
                SELECT topic, topic_id,
                       CASE WHEN may_continue
                                 AND NOT EXISTS (SELECT FROM repmgr.topic_logs l WHERE l.topic = seen.topic)
                            THEN topic ELSE topic || '@' || topic_id END
                  FROM (VALUES (?::text, ?::text, ?::boolean)) AS seen (topic, topic_id, may_continue)
                    ON CONFLICT (topic, topic_id) DO NOTHING
                """, topic, topicId, mayContinue).update(connection);
        return find(connection, topic, topicId).orElseThrow();
    }
}
