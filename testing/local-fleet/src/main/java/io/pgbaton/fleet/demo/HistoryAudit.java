package io.pgbaton.fleet.demo;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.access.ServerClient;
import io.pgbaton.fleet.kafka.CommittedReader;
import io.pgbaton.fleet.plan.Secrets;
import io.pgbaton.fleet.postgres.StopMode;
import io.pgbaton.fleet.run.Fleet;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/// Compares a cluster's events in Kafka with their rows in the history database.
public final class HistoryAudit {

    private static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(15);

    private final Fleet fleet;
    private final String cluster;

    public HistoryAudit(Fleet fleet, String cluster) {
        this.fleet = fleet;
        this.cluster = cluster;
    }

    /// Returns the IDs of the cluster's events that are in Kafka but not in the database.
    public Set<String> missing() {
        Set<String> missing = inKafka();
        missing.removeAll(inDatabase());
        return missing;
    }

    /// Counts the replication samples stored since `since`.
    public long samplesSince(Instant since) {
        String sql = "SELECT count(*) FROM repmgr.monitoring_history WHERE cluster = ? AND last_monitor_time >= ?";
        try (Connection connection = connect();
                PreparedStatement query = connection.prepareStatement(sql)) {
            query.setString(1, cluster);
            query.setObject(2, since.atOffset(ZoneOffset.UTC));
            try (ResultSet row = query.executeQuery()) {
                row.next();
                return row.getLong(1);
            }
        } catch (SQLException e) {
            throw unreadable(e);
        }
    }

    public Set<String> inDatabase() {
        Set<String> ids = new HashSet<>();
        try (Connection connection = connect();
                PreparedStatement query =
                        connection.prepareStatement("SELECT event_id FROM repmgr.events WHERE cluster = ?")) {
            query.setString(1, cluster);
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    ids.add(rows.getString(1));
                }
            }
        } catch (SQLException e) {
            throw unreadable(e);
        }
        return ids;
    }

    /// Returns the IDs of all of the cluster's events that are currently in Kafka.
    public Set<String> inKafka() {
        Set<String> ids = new HashSet<>();
        try (CommittedReader events =
                CommittedReader.fromBeginning(fleet.login().kafka(), Topic.EVENTS)) {
            for (ConsumerRecord<String, byte[]> record : events.readToEnd(cluster)) {
                if (JsonCodec.read(record.value(), ClusterEvent.class)
                        instanceof JsonCodec.Known<ClusterEvent>(ClusterEvent event)) {
                    ids.add(event.id());
                }
            }
        }
        return ids;
    }

    public void stopDatabase() {
        fleet.historyData().stop(StopMode.IMMEDIATE);
    }

    public void startDatabase() {
        fleet.historyData()
                .start(fleet.plan().historyPort(), fleet.folder().history().resolve("postgres.log"));
    }

    private Connection connect() throws SQLException {
        return new ServerClient(fleet.login(), LOGIN_TIMEOUT)
                .connect(fleet.plan().history(), Secrets.SUPERUSER, "pgbaton");
    }

    private static FleetException unreadable(SQLException e) {
        return new FleetException("Failed to query the history database: " + e.getMessage(), e);
    }
}
