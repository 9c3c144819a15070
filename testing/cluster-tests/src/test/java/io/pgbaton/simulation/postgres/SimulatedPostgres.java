package io.pgbaton.simulation.postgres;

import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.simulation.runtime.Program;
import io.pgbaton.simulation.runtime.SeededRandom;
import org.jspecify.annotations.Nullable;

/// A simulated server. Its [Program] represents all its processes; backends can still commit for a while after the
/// postmaster is killed. It starts in recovery if `standby.signal` exists, and writable otherwise.
public final class SimulatedPostgres {

    private static final long MILLION = 1_000_000L;
    private static final long RECORD = 1000;
    private static final long REPLAY_RETRY = 20 * MILLION;

    private final NodeId node;
    private final DataFiles files;
    private final Program program;
    private final SeededRandom chance;
    private final Listener listener;
    private final SimulatedWalReceiver receiver;
    private final WaitingCommits commits;
    private boolean diskFull;
    private boolean replayBlocked;
    private boolean postmaster;
    private boolean started;
    private boolean recovery;
    private boolean promoting;
    private boolean atTarget;

    /// Receives the server's events.
    public interface Listener {
        /// The server has left recovery and accepts writes.
        void writable(NodeId node, boolean promoted);

        /// A commit was acknowledged to its client. `confirmed` is whether it waited for standbys.
        void committed(NodeId node, Wal record, boolean confirmed);

        /// A failure that an agent's connection would detect immediately.
        void connectionLost(NodeId node);
    }

    public SimulatedPostgres(NodeId node, DataFiles files, Program program, SeededRandom chance, Wiring wiring) {
        this.node = node;
        this.files = files;
        this.program = program;
        this.chance = chance;
        this.listener = wiring.listener();
        this.receiver = new SimulatedWalReceiver(this, wiring.upstreams(), program, chance);
        this.commits = new WaitingCommits(node, files, program, chance, wiring.listener());
    }

    /// The collaborators of a server.
    public record Wiring(Listener listener, SimulatedWalReceiver.Upstreams upstreams) {}

    public NodeId node() {
        return node;
    }

    public DataFiles files() {
        return files;
    }

    public Program program() {
        return program;
    }

    public SimulatedWalReceiver receiver() {
        return receiver;
    }

    /// Returns the server's synchronous replication state.
    public WaitingCommits commits() {
        return commits;
    }

    public boolean hasPostmaster() {
        return postmaster;
    }

    /// Whether any process of the data directory is left.
    public boolean hasProcesses() {
        return program.isAlive();
    }

    /// Whether the server accepts queries, unless it is suspended.
    public boolean isUp() {
        return started && program.isAlive() && postmaster;
    }

    public boolean isStarting() {
        return program.isAlive() && postmaster && !started;
    }

    public boolean inRecovery() {
        return recovery;
    }

    /// Whether a point-in-time recovery is paused at its target.
    public boolean isAtTarget() {
        return atTarget;
    }

    public Role role() {
        return recovery ? Role.STANDBY : Role.PRIMARY;
    }

    /// Whether the server could commit at this instant.
    public boolean isWritable() {
        return started && program.isRunning() && !recovery;
    }

    /// Whether the server could commit if it were not suspended.
    public boolean isOutOfRecovery() {
        return started && program.isAlive() && !recovery;
    }

    /// Returns false if processes of an earlier run remain ("pre-existing shared memory block").
    public boolean start() {
        if (program.isAlive()) {
            return postmaster;
        }
        if (files.isRebuildIncomplete || diskFull) {
            return false;
        }
        program.start();
        postmaster = true;
        started = false;
        promoting = false;
        atTarget = false;
        recovery = files.signal;
        long recovering = files.clean ? chance.millis(60, 250) : chance.millis(100, 900);
        files.clean = false;
        program.after(recovering, this::accept);
        return true;
    }

    private void accept() {
        started = true;
        commits.begin();
        files.role = role();
        if (files.target != null) {
            files.upstream = null;
            program.after(chance.millis(1_000, 2_000), () -> atTarget = true);
        }
        if (recovery) {
            receiver.start();
        } else {
            files.upstream = null;
            listener.writable(node, false);
            write();
        }
    }

    /// SIGKILL to every process of the data directory.
    public void kill() {
        postmaster = false;
        started = false;
        promoting = false;
        receiver.end();
        program.kill();
        listener.connectionLost(node);
    }

    /// Sends SIGKILL to the postmaster only. The backends exit after a delay.
    public void killPostmaster() {
        if (!program.isAlive() || !postmaster) {
            return;
        }
        postmaster = false;
        promoting = false;
        receiver.end();
        listener.connectionLost(node);
        program.after(chance.millis(0, 1500), this::kill);
    }

    /// Performs a fast shutdown, which sends all WAL to the streaming standbys.
    public void stopCleanly() {
        if (!isUp() || program.isStopped()) {
            return;
        }
        if (!recovery) {
            files.wal = files.wal.write(RECORD, files.timeline);
            receiver.flushToStandbys();
        }
        files.clean = true;
        kill();
    }

    /// Calls `pg_promote` over a connection to the given server incarnation. It returns immediately; recovery ends
    /// later or never.
    public boolean promote(int incarnation) {
        if (incarnation != program.incarnation() || !isUp()) {
            return false;
        }
        if (recovery && !promoting) {
            promoting = true;
            program.after(chance.millis(80, 400), this::endRecovery);
        }
        return true;
    }

    private void endRecovery() {
        if (!recovery) {
            return;
        }
        if (diskFull) {
            kill();
            return;
        }
        if (replayBlocked) {
            // all received WAL must be replayed before the promotion completes
            program.after(REPLAY_RETRY, this::endRecovery);
            return;
        }
        receiver.end();
        files.history.put(new Timeline(files.timeline), new Lsn(files.wal.end()));
        files.timeline++;
        files.wal = files.wal.write(RECORD, files.timeline);
        files.signal = false;
        files.target = null;
        files.upstream = null;
        files.role = Role.PRIMARY;
        recovery = false;
        promoting = false;
        listener.writable(node, true);
        write();
    }

    /// Simulates a local client that writes continuously and is unaffected by network partitions.
    private void write() {
        program.after(chance.between(5 * MILLION, 60 * MILLION), () -> {
            if (!recovery && started) {
                commit();
                write();
            }
        });
    }

    /// On a full disk, a primary panics at its next record and a standby stops receiving.
    public void diskFull(boolean now) {
        diskFull = now;
    }

    /// Blocks replay, as a query does with `max_standby_streaming_delay = -1`. WAL is still received, but a
    /// promotion cannot complete.
    public void blockReplay(boolean now) {
        replayBlocked = now;
    }

    public boolean isReplayBlocked() {
        return replayBlocked;
    }

    boolean isDiskFull() {
        return diskFull;
    }

    private void commit() {
        if (diskFull) {
            kill();
            return;
        }
        files.wal = files.wal.write(RECORD, files.timeline);
        commits.add(files.wal);
    }

    /// Simulates a bulk load as one commit of this size, if the server is writable.
    public void load(long bytes) {
        if (isWritable()) {
            files.wal = files.wal.write(bytes, files.timeline);
            commits.add(files.wal);
        }
    }

    /// Recycles all WAL written so far.
    public void recycle() {
        files.keptFrom = files.wal.end();
    }

    /// Whether a standby that has `log` could stream from it.
    public boolean serves(Wal log) {
        return log.end() >= files.keptFrom;
    }

    /// `ALTER SYSTEM SET primary_conninfo`, and a reload.
    public void follow(@Nullable NodeId upstream) {
        files.upstream = upstream;
        receiver.reload();
    }
}
