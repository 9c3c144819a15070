package io.pgbaton.simulation.postgres;

import io.pgbaton.simulation.runtime.Program;

/// The startup process. It replays complete, flushed records, and begins at the last restartpoint after every start.
public final class SimulatedReplay {

    /// The speed at which replay takes no time.
    public static final long INSTANT = Long.MAX_VALUE;

    private static final long TICKS_PER_SECOND = 10;
    private static final long TICK = 1_000_000_000L / TICKS_PER_SECOND;
    private static final long PAUSE = TICKS_PER_SECOND * TICK;

    private final SimulatedPostgres server;
    private final DataFiles files;
    private final Program program;
    private long bytesPerSecond = INSTANT;
    private boolean blocked;
    private boolean running;
    private boolean ticking;
    private long cursor;
    private long position;
    private long advancedAt;
    private long advancingSince;

    SimulatedReplay(SimulatedPostgres server, DataFiles files, Program program) {
        this.server = server;
        this.files = files;
        this.program = program;
    }

    /// Returns `pg_last_wal_replay_lsn()`.
    public long position() {
        return position;
    }

    public boolean isRunning() {
        return running;
    }

    public boolean hasBacklog() {
        return position < available();
    }

    /// Returns the time since the last record was replayed.
    public long idleNanos() {
        return program.clock().nanos() - advancedAt;
    }

    /// Returns how long replay has been advancing without a pause, or zero if it is idle or has finished.
    public long advancingNanos() {
        return running && hasBacklog() && idleNanos() < PAUSE ? advancedAt - advancingSince : 0;
    }

    public void limitTo(long speed) {
        bytesPerSecond = speed;
    }

    /// Blocks replay, as a query does with `max_standby_streaming_delay = -1`. WAL is still received, but a
    /// promotion cannot complete.
    public void block(boolean now) {
        blocked = now;
    }

    /// No query can block replay before the server accepts connections.
    public boolean isBlocked() {
        return blocked && server.isUp();
    }

    void begin() {
        running = true;
        ticking = false;
        cursor = files.restartpoint;
        position = files.wal.until(cursor).end();
        advancedAt = program.clock().nanos();
        advancingSince = advancedAt;
        wake();
    }

    void end() {
        running = false;
    }

    /// Called when more WAL is available.
    void wake() {
        advance(0);
    }

    private long available() {
        return files.wal.until(files.flushed()).end();
    }

    private void advance(long bytes) {
        if (!running || files.lacksWal()) {
            return;
        }
        if (!isBlocked()) {
            cursor = bytesPerSecond == INSTANT ? available() : Math.min(available(), cursor + bytes);
            long reached = files.wal.until(cursor).end();
            if (reached > position) {
                advancingSince =
                        idleNanos() < PAUSE ? advancingSince : program.clock().nanos();
                advancedAt = program.clock().nanos();
            }
            position = reached;
            files.applied(position);
            server.replayed();
        }
        if (hasBacklog() && !ticking) {
            ticking = true;
            program.after(TICK, () -> {
                ticking = false;
                advance(bytesPerSecond / TICKS_PER_SECOND);
            });
        }
    }
}
