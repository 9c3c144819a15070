package io.pgbaton.monitor.history.table;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.sql.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Maintains `repmgr.newest_samples`, the latest sample of each standby. It is written with every batch for a small
/// fleet, and every few seconds for a large one. Not thread-safe.
public final class NewestSamples {

    private static final int SMALL_FLEET_STANDBYS = 1_000;
    private static final long INTERVAL_NANOS = Duration.ofSeconds(10).toNanos();

    private static final String UPSERT = """
            INSERT INTO repmgr.newest_samples AS known
            SELECT * FROM unnest(?::text[], ?::int[], ?::int[], ?::timestamptz[], ?::timestamptz[], ?::pg_lsn[], ?::pg_lsn[],
                                 ?::bigint[], ?::bigint[])
            ON CONFLICT (cluster, standby_node_id) DO UPDATE SET
                primary_node_id = EXCLUDED.primary_node_id, last_monitor_time = EXCLUDED.last_monitor_time,
                last_apply_time = EXCLUDED.last_apply_time,
                last_wal_primary_location = EXCLUDED.last_wal_primary_location,
                last_wal_standby_location = EXCLUDED.last_wal_standby_location,
                replication_lag = EXCLUDED.replication_lag, apply_lag = EXCLUDED.apply_lag
             WHERE known.last_monitor_time < EXCLUDED.last_monitor_time
            """;

    private final Map<Standby, PendingSample> standbys = new HashMap<>();
    private int pendingCount;
    private long writtenNanos = System.nanoTime() - INTERVAL_NANOS;

    private record Standby(ClusterId cluster, NodeId node) {}

    /// A standby's latest sample as mutable primitives. Retaining sample objects would make each GC pause copy
    /// about 250,000 objects in a large fleet.
    private static final class PendingSample {

        private static final long NONE = Long.MIN_VALUE;

        private boolean isWritten = true;
        private int primary;
        private long second;
        private int nano;
        private long primaryAt;
        private long standbyAt;
        private long replayed;
        private long appliedSecond;
        private int appliedNano;

        void update(Sample sample) {
            if (!isWritten && Instant.ofEpochSecond(second, nano).isAfter(sample.at())) {
                return;
            }
            Sample.Progress progress = sample.progress();
            Instant at = sample.at();
            Instant applied = progress.applied();
            isWritten = false;
            primary = sample.primary().value();
            second = at.getEpochSecond();
            nano = at.getNano();
            primaryAt = progress.primaryAt().bytes();
            standbyAt =
                    progress.standbyAt() == null ? NONE : progress.standbyAt().bytes();
            replayed = progress.replayed() == null ? NONE : progress.replayed().bytes();
            appliedSecond = applied == null ? NONE : applied.getEpochSecond();
            appliedNano = applied == null ? 0 : applied.getNano();
        }

        Sample drain(Standby standby) {
            isWritten = true;
            Sample.Progress progress = new Sample.Progress(
                    new Lsn(primaryAt),
                    standbyAt == NONE ? null : new Lsn(standbyAt),
                    replayed == NONE ? null : new Lsn(replayed),
                    appliedSecond == NONE ? null : Instant.ofEpochSecond(appliedSecond, appliedNano));
            return new Sample(
                    standby.cluster(),
                    new NodeId(primary),
                    standby.node(),
                    Instant.ofEpochSecond(second, nano),
                    progress);
        }
    }

    /// Samples lost with a failed transaction are replaced by the next ones.
    public void write(Connection connection, List<Sample> samples) throws SQLException {
        for (Sample sample : samples) {
            PendingSample newest =
                    standbys.computeIfAbsent(new Standby(sample.cluster(), sample.standby()), _ -> new PendingSample());
            pendingCount += newest.isWritten ? 1 : 0;
            newest.update(sample);
        }
        if (pendingCount == 0
                || (pendingCount >= SMALL_FLEET_STANDBYS && System.nanoTime() - writtenNanos < INTERVAL_NANOS)) {
            return;
        }
        writtenNanos = System.nanoTime();
        pendingCount = 0;
        // Forget standbys that have not reported since the last write.
        standbys.values().removeIf(standby -> standby.isWritten);
        upsert(
                connection,
                standbys.entrySet().stream()
                        .map(entry -> entry.getValue().drain(entry.getKey()))
                        .toList());
    }

    private static void upsert(Connection connection, List<Sample> newest) throws SQLException {
        Sql upsert = Sql.of(
                UPSERT,
                Sql.array("text", newest, sample -> sample.cluster().name()),
                Sql.array("int4", newest, sample -> sample.primary().value()),
                Sql.array("int4", newest, sample -> sample.standby().value()),
                Sql.array("text", newest, sample -> sample.at().toString()),
                Sql.array("text", newest, sample -> text(sample.progress().applied())),
                Sql.array("text", newest, sample -> text(sample.progress().primaryAt())),
                Sql.array("text", newest, sample -> text(sample.progress().standbyAt())),
                Sql.array("int8", newest, sample -> sample.progress().replicationLag()),
                Sql.array("int8", newest, sample -> sample.progress().applyLag()));
        upsert.update(connection);
    }

    private static @Nullable String text(@Nullable Instant time) {
        return time == null ? null : time.toString();
    }

    private static @Nullable String text(@Nullable Lsn position) {
        return position == null ? null : position.toString();
    }
}
