package io.pgbaton.simulation.postgres;

import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.simulation.runtime.Program;
import io.pgbaton.simulation.runtime.SeededRandom;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A standby's WAL receiver and its upstream's WAL sender. Records arrive in order or not at all, and received WAL
/// is durable.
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

    void start() {
        lastMessage = 0;
        detachedSince = program.clock().nanos();
        reload();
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
        end();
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
        pull(number, upstream);
        program.after(RETRY, () -> {
            if (number == attempt && !streams) {
                connect(number);
            }
        });
    }

    /// Sends the standby's position upstream and receives the WAL after it. A sender responds within milliseconds,
    /// or with a keepalive if it is idle.
    private void pull(int number, NodeId upstream) {
        Wal have = server.files().wal;
        upstreams.carry(server.node(), upstream, () -> {
            SimulatedPostgres sender = upstreams.server(upstream);
            if (sender != null && sender.isUp() && sender.program().isRunning()) {
                sender.commits().confirmed(server.node(), have);
                Sent sent = Sent.by(sender.files(), server.files().wal);
                upstreams.carry(upstream, server.node(), program.callback(() -> receive(number, upstream, sent)));
            }
        });
    }

    /// The timeline history is sent before the WAL of that timeline.
    private record Sent(Wal log, Map<Timeline, Lsn> history, long keptFrom, boolean idle) {

        static Sent by(DataFiles sender, Wal receivers) {
            return new Sent(sender.wal, sender.history, sender.keptFrom, sender.wal == receivers);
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
            end();
            program.after(5 * RETRY, this::reload);
            return;
        }
        lastMessage = program.clock().nanos();
        if (!streams) {
            streams = true;
            from = upstream;
            watch(number);
        }
        long received = sent.log().timeline();
        if (received > server.files().timeline) {
            server.files().history = sent.history();
            server.files().timeline = received;
        }
        server.files().wal = sent.log();
        program.after(sent.idle() ? chance.between(PULL, KEEPALIVE) : chance.between(PULL / 8, PULL), () -> {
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
            end();
        }
        reload();
    }

    /// Handles a connection reset after the upstream's process has exited.
    void upstreamEnded() {
        reload(true);
    }
}
