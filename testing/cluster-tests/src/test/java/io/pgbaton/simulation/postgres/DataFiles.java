package io.pgbaton.simulation.postgres;

import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.Role;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A data directory, which survives a crash. `signal` is `standby.signal`, `upstream` is the node in
/// `primary_conninfo`, and `role` and `clean` are from the control file.
public final class DataFiles {

    public static final SystemId SYSTEM = new SystemId("7400000000000000001");

    public Wal wal;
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

    public DataFiles(Wal wal) {
        this.wal = wal;
    }

    /// Replaces these files with another server's, as a base backup or `pg_rewind` does.
    public void replaceWith(DataFiles other) {
        wal = other.wal;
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
