package io.pgbaton.simulation.postgres;

import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.simulation.runtime.Program;
import io.pgbaton.simulation.runtime.SeededRandom;
import org.jspecify.annotations.Nullable;

/// A simulated server. Its [Program] represents all its processes; backends can still commit for a while after the
/// postmaster is killed. It starts in recovery if `standby.signal` exists, and writable otherwise.
public final class SimulatedPostgres {

    private static final long MILLION = 1_000_000L;
    private static final long RECORD = 1000;
    private static final long BULK_RECORD = 5 * RECORD;
    private static final long REPLAY_RETRY = 20 * MILLION;

    private final NodeId node;
    private final DataFiles files;
    private final Program program;
    private final SeededRandom chance;
    private final Listener listener;
    private final SimulatedWalReceiver receiver;
    private final WaitingCommits commits;
    private final SimulatedReplay replay;
    private boolean diskFull;
    private boolean postmaster;
    private boolean started;
    private boolean recovery;
    private boolean promoting;
    private boolean atTarget;
    private @Nullable Lsn slot;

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
        this.replay = new SimulatedReplay(this, files, program);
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

    public SimulatedReplay replay() {
        return replay;
    }

    /// Returns the positions that the server's SQL functions report.
    public Heartbeat.Wal reportedWal() {
        Timeline timeline = new Timeline(files.timeline);
        return recovery
                ? new Heartbeat.Wal(
                        timeline, null, receiver.received(), receiver.received(), new Lsn(replay.position()))
                : new Heartbeat.Wal(timeline, new Lsn(files.written()), new Lsn(files.flushed()), null, null);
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
        slot = null;
        recovery = files.signal;
        long recovering = files.clean ? chance.millis(60, 250) : chance.millis(100, 900);
        files.clean = false;
        files.flush();
        if (files.role == Role.PRIMARY) {
            // a primary has no minimum recovery point, so it replays all of its WAL first
            files.consistentAt = files.wal.end();
        }
        program.after(recovering, replay::begin);
        return true;
    }

    /// Called when replay has advanced.
    void replayed() {
        if (!started && replay.position() >= files.consistentAt) {
            accept();
        }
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
            replay.end();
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
        replay.end();
        program.kill();
        listener.connectionLost(node);
    }

    /// Kills the server and loses some or all of the WAL that it had not flushed.
    public void losePower() {
        kill();
        files.write(files.wal, chance.between(files.flushed(), files.written()));
        files.flush();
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
            writeRecord();
            files.restartpoint = files.wal.end();
            receiver.flushToStandbys();
        }
        files.flush();
        files.consistentAt = applied();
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
        if (!replay.isBlocked() && !replay.hasBacklog()) {
            receiver.stop();
        }
        if (replay.isBlocked() || replay.hasBacklog()) {
            // all received WAL must be replayed before the promotion completes
            program.after(REPLAY_RETRY, this::endRecovery);
            return;
        }
        replay.end();
        // the new timeline begins after the last complete record
        files.history.put(new Timeline(files.timeline), new Lsn(files.wal.end()));
        files.timeline++;
        writeRecord();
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

    boolean isDiskFull() {
        return diskFull;
    }

    private void commit() {
        if (diskFull) {
            kill();
            return;
        }
        writeRecord();
        commits.add(files.wal);
    }

    private void writeRecord() {
        files.store(files.wal.write(RECORD, files.timeline));
        files.applied(files.wal.end());
    }

    /// Simulates a bulk load as one commit of this size, if the server is writable.
    public void load(long bytes) {
        if (isWritable()) {
            insert(bytes);
            files.flush();
            commits.add(files.wal);
        }
    }

    /// Writes WAL without a commit. The WAL writer flushes whole pages, so the flushed WAL ends inside a record.
    public void insert(long bytes) {
        if (isWritable()) {
            Wal log = files.wal;
            for (long left = bytes; left > 0; left -= BULK_RECORD) {
                log = log.write(Math.min(left, BULK_RECORD), files.timeline);
            }
            files.write(log, log.end());
            files.flush(log.end() - log.end() % DataFiles.PAGE);
        }
    }

    /// Copies WAL into `pg_wal`, as the agent does with the old primary's tail (rule F5a).
    public void appendTail(Wal log) {
        files.store(log);
        replay.wake();
    }

    /// Returns the replay position of a standby, or the write position of a primary.
    public long applied() {
        return recovery ? replay.position() : files.wal.end();
    }

    /// Returns the position of the temporary slot. A new slot starts at the last checkpoint or restartpoint.
    public Lsn reserveSlot() {
        slot = slot == null ? new Lsn(files.restartpoint) : slot;
        return slot;
    }

    /// Advances the temporary slot, or drops it if `position` is null.
    public void moveSlot(@Nullable Lsn position) {
        slot = position;
    }

    /// Recycles the segments that neither recovery nor the slot needs.
    public void recycleUnneeded() {
        if (isUp() && program.isRunning()) {
            long needed = Math.min(files.restartpoint, slot == null ? Long.MAX_VALUE : slot.bytes()) - DataFiles.PAGE;
            files.keptFrom = Math.max(files.keptFrom, needed - needed % DataFiles.SEGMENT);
        }
    }

    /// Runs a checkpoint or restartpoint, and recycles all WAL before it, regardless of the slot.
    public void recycle() {
        if (isUp()) {
            files.flush(applied());
            files.restartpoint = Math.max(files.restartpoint, applied());
            files.keptFrom = files.restartpoint;
        }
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
