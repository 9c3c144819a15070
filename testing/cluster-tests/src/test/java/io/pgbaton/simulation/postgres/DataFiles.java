package io.pgbaton.simulation.postgres;

import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.Role;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// A data directory, which survives a crash. `signal` is `standby.signal`, `upstream` is the node in
/// `primary_conninfo`, and `role` and `clean` are from the control file.
public final class DataFiles {

    public static final SystemId SYSTEM = new SystemId("7400000000000000001");

    /// The sizes are scaled down with the lag limit, so that a walk crosses many of these boundaries.
    static final long PAGE = 8_192;

    static final long SEGMENT = 8 * PAGE;
    static final long CHECKPOINT_DISTANCE = 4 * SEGMENT;

    /// The last complete record in `pg_wal`.
    public Wal wal;
    /// The position from which replay begins after a start.
    long restartpoint;
    /// The minimum recovery point: the server accepts connections once replay has reached it.
    long consistentAt;

    private long partialBytes;
    private long unflushedBytes;

    public long timeline = 1;
    /// Where each earlier timeline ended.
    public Map<Timeline, Lsn> history = new LinkedHashMap<>();
    /// WAL before this position has been recycled.
    public long keptFrom;
    public boolean signal = true;
    public @Nullable NodeId upstream;
    public Role role = Role.STANDBY;
    public boolean clean = true;
    public boolean isRebuildIncomplete;
    /// `synchronous_standby_names`, or null if it is not set.
    public ClusterPolicy.@Nullable Synchronous commitsWaitFor;
    /// The recovery target while `recovery.signal` exists (rule C1), or null.
    public @Nullable Wal target;
    /// The database system identifier.
    public SystemId system = SYSTEM;

    /// The replication slots other than the temporary one.
    public final Set<String> slots = new TreeSet<>();

    public DataFiles(Wal wal) {
        this.wal = wal;
        this.restartpoint = wal.end();
    }

    /// Returns the end of the bytes in `pg_wal`, which can be inside a record.
    public long written() {
        return wal.end() + partialBytes;
    }

    /// Returns the end of the bytes that survive a power loss.
    public long flushed() {
        return written() - unflushedBytes;
    }

    /// Makes `pg_wal` contain `log` up to `position`, without syncing the new bytes.
    void write(Wal log, long position) {
        long durable = Math.min(flushed(), position);
        wal = log.until(position);
        partialBytes = position - wal.end();
        unflushedBytes = position - durable;
    }

    /// Makes `pg_wal` contain exactly `log`, durably.
    void store(Wal log) {
        wal = log;
        partialBytes = 0;
        unflushedBytes = 0;
    }

    void flush(long position) {
        unflushedBytes = Math.clamp(written() - position, 0, unflushedBytes);
    }

    public void flush() {
        unflushedBytes = 0;
    }

    /// Records that the data pages reflect the WAL up to `position`. They reach the disk some time later.
    void applied(long position) {
        consistentAt = Math.max(consistentAt, position - position % (2 * SEGMENT));
        restartpoint = Math.max(restartpoint, checkpointBefore(position));
    }

    private static long checkpointBefore(long position) {
        return position - position % CHECKPOINT_DISTANCE;
    }

    /// Whether recovery needs WAL that is not in `pg_wal`, so that it cannot reach a consistent state.
    public boolean lacksWal() {
        return restartpoint < keptFrom;
    }

    /// Whether the WAL after the fork has changed no data page, so that `pg_rewind` has nothing to undo.
    public boolean requiresNoRewindTo(DataFiles source) {
        Wal fork = wal.fork(source.wal);
        return role == Role.STANDBY && fork.timeline() == timeline && consistentAt <= fork.end();
    }

    /// Runs `pg_rewind`, or erases the WAL after the fork if that is enough. Recovery then needs the source's WAL from
    /// the point of divergence.
    public void rewindTo(DataFiles source) {
        if (requiresNoRewindTo(source)) {
            store(wal.fork(source.wal));
            isRebuildIncomplete = false;
            return;
        }
        long fork = wal.fork(source.wal).end();
        replaceWith(source);
        restartpoint = fork;
    }

    /// Prepares a point-in-time recovery that ends with `record`.
    public void recoverTo(Wal record) {
        store(record);
        target = record;
        timeline = record.timeline();
        history.keySet().removeIf(earlier -> earlier.value() >= record.timeline());
        restartpoint = record.end();
        consistentAt = record.end();
        keptFrom = Math.min(keptFrom, record.end());
    }

    /// Replaces these files with another server's, as a base backup does.
    public void replaceWith(DataFiles other) {
        store(other.wal);
        slots.clear();
        restartpoint = wal.end();
        consistentAt = wal.end();
        timeline = other.timeline;
        history = new LinkedHashMap<>(other.history);
        keptFrom = other.keptFrom;
        system = other.system;
        commitsWaitFor = other.commitsWaitFor;
        signal = true;
        clean = true;
        role = Role.STANDBY;
        isRebuildIncomplete = false;
        target = null;
    }

    public DataFiles copy() {
        DataFiles copy = new DataFiles(wal);
        copy.replaceWith(this);
        return copy;
    }
}
