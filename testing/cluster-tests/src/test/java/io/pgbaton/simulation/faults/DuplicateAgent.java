package io.pgbaton.simulation.faults;

import io.pgbaton.contracts.id.Boot;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.simulation.kafka.SimulatedKafka;
import io.pgbaton.simulation.postgres.DataFiles;
import io.pgbaton.simulation.runtime.Scheduler;
import java.util.List;

/// A second agent with an existing node ID, as when a configuration file is copied to another host. It has its own
/// state directory and server, and reports them.
public final class DuplicateAgent {

    private static final long INTERVAL = 500;
    private static final Term ALL = new Term(1_000_000);
    private static final long MILLION = 1_000_000L;
    /// A position ahead of every real node.
    private static final Lsn FAR = new Lsn(1L << 40);

    private final Scheduler scheduler;
    private final SimulatedKafka bus;
    private final NodeId node;
    private final Heartbeat.Server server;
    private final String boot;
    private final Term fenced;
    private long sequence;
    private boolean stopped;

    public DuplicateAgent(Scheduler scheduler, SimulatedKafka bus, NodeId node, ServerState state, Role role) {
        this(scheduler, bus, node, server(state, role), Term.NONE);
    }

    private DuplicateAgent(Scheduler scheduler, SimulatedKafka bus, NodeId node, Heartbeat.Server server, Term fenced) {
        this.scheduler = scheduler;
        this.bus = bus;
        this.node = node;
        this.server = server;
        this.fenced = fenced;
        this.boot = new Boot("twin-of-" + node, scheduler.now(), "elsewhere").written();
    }

    /// Returns a duplicate whose server is down and that reports every term as released (rule L4).
    public static DuplicateAgent fenced(Scheduler scheduler, SimulatedKafka bus, NodeId node) {
        return new DuplicateAgent(scheduler, bus, node, server(ServerState.STOPPED, Role.STANDBY), ALL);
    }

    private static Heartbeat.Server server(ServerState state, Role role) {
        if (state != ServerState.RUNNING) {
            return new Heartbeat.Server(state, null, DataFiles.SYSTEM, null, null);
        }
        Heartbeat.Wal wal = role == Role.PRIMARY
                ? new Heartbeat.Wal(new Timeline(1), FAR, FAR, null, null)
                : new Heartbeat.Wal(new Timeline(1), null, FAR, FAR, FAR);
        return new Heartbeat.Server(
                state, role, DataFiles.SYSTEM, wal, new Heartbeat.Replication(null, null, null, null, List.of()));
    }

    public void stop() {
        stopped = true;
    }

    /// Sends two heartbeats per second until the given time.
    public void sendHeartbeats(long until) {
        if (stopped || scheduler.now() >= until) {
            return;
        }
        if (bus.isUp()) {
            bus.append(new Heartbeat(
                    bus.cluster(),
                    node,
                    new Heartbeat.Beat(boot, ++sequence, INTERVAL),
                    new Heartbeat.Standing(Term.NONE, Term.NONE, fenced, 0),
                    server));
        }
        scheduler.after(INTERVAL * MILLION, () -> sendHeartbeats(until));
    }
}
