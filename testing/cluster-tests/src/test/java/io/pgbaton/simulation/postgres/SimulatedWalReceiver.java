package io.pgbaton.simulation.postgres;

import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.simulation.runtime.Program;
import io.pgbaton.simulation.runtime.SeededRandom;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A standby's WAL receiver and its upstream's WAL sender. WAL arrives in order or not at all, and can end inside
/// a record. The receiver writes it, flushes it, and only then confirms it.
public final class SimulatedWalReceiver {

    private static final long RETRY = 400_000_000L;
    private static final long KEEPALIVE = 1_000_000_000L;
    private static final long PULL = 40_000_000L;
    private static final long TIMEOUT = 4_000_000_000L;

    private final SimulatedPostgres server;
    private final Upstreams upstreams;
    private final Program program;
    private final SeededRandom chance;
    private @Nullable NodeId from;
    private boolean streams;
    private long lastMessage;
    private long detachedSince;
    private int attempt;
    private long flushLatency;
    private @Nullable Lsn received;

    /// A standby's access to other nodes' servers through the network.
    public interface Upstreams {
        @Nullable
        SimulatedPostgres server(NodeId node);

        /// Sends a message from one node's server to another's.
        void carry(NodeId from, NodeId to, Runnable arrive);

        /// Sends the remaining WAL to the streaming standbys during a clean shutdown.
        void flush(SimulatedPostgres upstream);
    }

    SimulatedWalReceiver(SimulatedPostgres server, Upstreams upstreams, Program program, SeededRandom chance) {
        this.server = server;
        this.upstreams = upstreams;
        this.program = program;
        this.chance = chance;
    }

    public boolean streams() {
        return streams;
    }

    public @Nullable NodeId from() {
        return from;
    }

    /// Returns the time since the upstream's last message by this host's clock, or -1 if this run has received
    /// none.
    public long nanosSinceLastMessage() {
        return lastMessage == 0 ? -1 : program.clock().nanos() - lastMessage;
    }

    public long detachedNanos() {
        return streams ? 0 : program.clock().nanos() - detachedSince;
    }

    /// Returns `pg_last_wal_receive_lsn()`. It is null after a start, then the start of the segment from which
    /// streaming was requested, and then the end of the flushed bytes.
    @Nullable
    Lsn received() {
        return received;
    }

    public void delayFlushes(long nanos) {
        flushLatency = nanos;
    }

    void start() {
        received = null;
        lastMessage = 0;
        detachedSince = program.clock().nanos();
        reload();
    }

    /// A receiver that exits normally flushes what it has written.
    void stop() {
        if (streams) {
            flush();
        }
        end();
    }

    private void flush() {
        server.files().flush();
        received = new Lsn(server.files().flushed());
        server.replay().wake();
    }

    /// Receives the WAL that an upstream sends during its clean shutdown.
    public void receiveRest(Wal log) {
        server.files().store(log);
        flush();
    }

    void end() {
        attempt++;
        if (streams) {
            detachedSince = program.clock().nanos();
        }
        streams = false;
        from = null;
    }

    void reload() {
        if (streams
                && server.files().upstream != null
                && server.files().upstream.equals(from)) {
            return;
        }
        stop();
        if (server.isUp() && server.inRecovery() && server.files().upstream != null) {
            connect(attempt);
        }
    }

    void flushToStandbys() {
        upstreams.flush(server);
    }

    private void connect(int number) {
        NodeId upstream = server.files().upstream;
        if (number != attempt || upstream == null || !server.inRecovery()) {
            return;
        }
        // the startup process starts the receiver only when it has run out of local WAL
        if (!server.replay().hasBacklog()) {
            long next = server.files().wal.end();
            received = received == null ? new Lsn(next - next % DataFiles.SEGMENT) : received;
            pull(number, upstream);
        }
        program.after(RETRY, () -> {
            if (number == attempt && !streams) {
                connect(number);
            }
        });
    }

    /// Sends the standby's position upstream and receives the WAL after it. A sender responds within milliseconds,
    /// or with a keepalive if it is idle.
    private void pull(int number, NodeId upstream) {
        Wal have = server.files().wal.until(server.files().flushed());
        upstreams.carry(server.node(), upstream, () -> {
            SimulatedPostgres sender = upstreams.server(upstream);
            if (sender != null && sender.isUp() && sender.program().isRunning()) {
                sender.commits().confirmed(server.node(), have);
                Sent sent = Sent.by(sender.files(), server.files().wal);
                upstreams.carry(upstream, server.node(), program.callback(() -> receive(number, upstream, sent)));
            }
        });
    }

    /// The timeline history is sent before the WAL of that timeline. A sender sends `log` only up to `flushed`.
    private record Sent(Wal log, long flushed, Map<Timeline, Lsn> history, long keptFrom, boolean idle) {

        static Sent by(DataFiles sender, Wal receivers) {
            return new Sent(sender.wal, sender.flushed(), sender.history, sender.keptFrom, sender.wal == receivers);
        }

        Sent {
            history = new LinkedHashMap<>(history);
        }
    }

    private void receive(int number, NodeId upstream, Sent sent) {
        if (number != attempt || !server.inRecovery() || !server.isUp()) {
            return;
        }
        Wal own = server.files().wal;
        boolean fits = sent.log().contains(own) && own.end() >= sent.keptFrom() && !server.isDiskFull();
        if (!fits) {
            stop();
            program.after(5 * RETRY, this::reload);
            return;
        }
        lastMessage = program.clock().nanos();
        if (!streams) {
            streams = true;
            from = upstream;
            watch(number);
        }
        DataFiles files = server.files();
        files.write(sent.log(), Math.max(sent.flushed(), own.end()));
        if (files.wal.timeline() > files.timeline) {
            files.history = sent.history();
            files.timeline = files.wal.timeline();
            // a power loss in this model does not undo a timeline switch
            files.flush();
        }
        if (flushLatency == 0) {
            confirm(number, upstream, sent.idle());
        } else {
            program.after(flushLatency, () -> confirm(number, upstream, sent.idle()));
        }
    }

    private void confirm(int number, NodeId upstream, boolean idle) {
        if (number != attempt) {
            return;
        }
        flush();
        program.after(idle ? chance.between(PULL, KEEPALIVE) : chance.between(PULL / 8, PULL), () -> {
            if (number == attempt) {
                pull(number, upstream);
            }
        });
    }

    /// Closes a silent connection after a timeout and reconnects.
    private void watch(int number) {
        program.after(TIMEOUT / 4, () -> {
            if (number != attempt || !streams) {
                return;
            }
            if (nanosSinceLastMessage() >= TIMEOUT) {
                reload(true);
            } else {
                watch(number);
            }
        });
    }

    private void reload(boolean reconnect) {
        if (reconnect) {
            stop();
        }
        reload();
    }

    /// Handles a connection reset after the upstream's process has exited.
    void upstreamEnded() {
        reload(true);
    }
}
