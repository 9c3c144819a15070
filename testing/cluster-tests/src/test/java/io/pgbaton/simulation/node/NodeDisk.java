package io.pgbaton.simulation.node;

import io.pgbaton.agent.decide.Lineage;
import io.pgbaton.agent.decide.RepairAttempts;
import io.pgbaton.agent.lease.Absence;
import io.pgbaton.agent.lease.LeaseRecord;
import io.pgbaton.agent.lease.NodeState;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.Defect;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.report.PrimaryPosition;
import io.pgbaton.simulation.postgres.DataFiles;
import io.pgbaton.simulation.postgres.SimulatedReplay;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// An agent's state directory and configuration, which survive any crash. Each field changes atomically, as with a
/// rename.
public final class NodeDisk {

    private static final long MILLION = 1_000_000;

    /// The agent's configuration file.
    public NodeProfile configured;

    /// Whether the agent manages a PgBouncer that always has an open transaction.
    public boolean busyPooler;

    /// What an inspection of the server would find.
    public List<Defect> defects = List.of();
    /// Whether `pre_promote_command` succeeds, or null if the node has none.
    public @Nullable Boolean prePromoteSucceeds;
    /// The rejection message of `failover_validation_command`, or null if it succeeds.
    public @Nullable String refusal;
    /// The file `standing`: the agent's promises.
    public NodeState standing = NodeState.NEW;
    /// The file `lease`, which the guard enforces. Null if there is no lease.
    public @Nullable LeaseRecord lease;

    /// The keeper's last renewal.
    public @Nullable LeaseRecord kept;
    /// The file `view`: the last view that this node read.
    public @Nullable ClusterView view;

    /// The file `primary_position`.
    public @Nullable PrimaryPosition position;
    /// The file `lineage`: the term that opened each timeline of the data directory.
    public Lineage lineage = Lineage.UNKNOWN;
    /// The file `tried`: the remedies attempted since the node last streamed.
    public RepairAttempts tried = RepairAttempts.NOTHING;
    /// Whether `pg_rewind` finds nothing to do and exits successfully.
    public boolean noOpRewind;
    /// The file `armed`. Without it, the guard leaves a server running that was writable before its first lease.
    public boolean armed = true;
    /// The file `fenced`, which the guard writes.
    public Term fenced = Term.NONE;
    /// The number of boots of the host, used as the boot ID.
    public int bootCount;
    /// How long a write and its fsync take.
    public long writeLatency = MILLION;
    /// The speed of a WAL scan, a WAL tail copy and a checkpoint.
    public long bytesPerSecond = SimulatedReplay.INSTANT;
    /// How often a shutdown completes before the agent kills the server.
    public int cleanShutdownPercent = 90;
    /// Whether the disk is full. Files can still be read and deleted.
    public boolean full;

    /// The file `replaced`.
    public boolean replaced;

    /// The backup that the next clone restores instead of copying the primary.
    public @Nullable DataFiles backup;

    /// The file `detached`.
    public boolean detached;

    /// The content of that file: the boot in which the server last ran, and whether it waits for its peers.
    int startedInBoot;

    boolean unconfirmed;

    /// The slots that the agent owns.
    Set<String> ownedSlots = Set.of();

    /// The files of an absence. The copy in the data directory survives the loss of the state directory.
    public Optional<Absence> absence = Optional.empty();

    /// Whether the agent is of a release without the rules L11 to L13, T1, F13 and C3.
    public boolean earlierRelease;

    /// Whether decisions arrive one at a time, so that the agent can act between a view and its commands.
    public boolean readsSingleDecisions;

    public NodeDisk(NodeProfile configured) {
        this.configured = configured;
    }

    /// Changes `priority` and `location` in the configuration file.
    public void configure(int priority, String location) {
        configured = new NodeProfile(
                configured.name(),
                configured.kind(),
                new NodeProfile.Election(priority, location, true),
                configured.address(),
                configured.software(),
                configured.upstream());
    }

    /// Which files of the state directory are missing when the agent restarts.
    public enum Loss {
        ALL,
        /// Only the guard's lease file remains.
        ALL_BUT_LEASE,
        /// Only the installation ID is missing.
        INSTALLATION
    }

    /// Keeps the data directory, so the next agent is a new installation for the same server (rule D2).
    public void lose(Loss loss, String installation) {
        configured = new NodeProfile(
                configured.name(),
                configured.kind(),
                configured.election(),
                configured.address(),
                new NodeProfile.Software(
                        configured.software().agent(), configured.software().postgres(), installation),
                configured.upstream());
        if (loss != Loss.INSTALLATION) {
            restore(new Snapshot(NodeState.NEW, null, Lineage.UNKNOWN, RepairAttempts.NOTHING, Term.NONE));
            lease = loss == Loss.ALL ? null : lease;
        }
    }

    /// A copy of the state directory.
    public record Snapshot(
            NodeState standing, @Nullable ClusterView view, Lineage lineage, RepairAttempts tried, Term fenced) {}

    public Snapshot copy() {
        return new Snapshot(standing, view, lineage, tried, fenced);
    }

    public void restore(Snapshot snapshot) {
        standing = snapshot.standing();
        view = snapshot.view();
        position = null;
        lineage = snapshot.lineage();
        tried = snapshot.tried();
        fenced = snapshot.fenced();
    }

    /// Returns the agent's state with the higher of its own fence and the guard's.
    public NodeState read() {
        return standing.fence(fenced);
    }

    String boot() {
        return "boot-" + bootCount;
    }

    public LeaseRecord withRenewals(LeaseRecord record) {
        return kept == null ? record : record.merged(kept);
    }
}
