package io.pgbaton.agent.http;

import io.pgbaton.agent.concurrent.LogThrottle;
import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.lease.LeaseRules;
import io.pgbaton.agent.peer.PeerRoles;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Role;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the [LagReference] of a standby current, so that health checks and metrics never wait for another agent.
final class StandbyLag implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(StandbyLag.class);

    private static final long INTERVAL_MILLIS = 1_000;

    private final AgentHttp.Sources sources;
    private volatile LagReference reference = LagReference.NONE;

    StandbyLag(AgentHttp.Sources sources) {
        this.sources = sources;
    }

    /// A survey takes effect after the pause. The standby's own position is then newer than the primary's, so the
    /// WAL that was written between the two readings does not count as lag.
    @Override
    public void run() {
        long pause = Math.max(INTERVAL_MILLIS, 2 * sources.leases().rules().heartbeat());
        LogThrottle warnings = new LogThrottle();
        LagReference next = reference;
        Pause.millis(pause);
        while (!Thread.currentThread().isInterrupted()) {
            reference = next;
            try {
                next = survey();
            } catch (RuntimeException e) {
                warnings.failed(LOG, "find the primary's WAL position", e);
            }
            Pause.millis(pause);
        }
    }

    private LagReference survey() {
        AgentNodeStatus status = sources.nodeStatus().get();
        if (!status.heartbeat().servesAs(Role.STANDBY)) {
            return reference;
        }
        List<Heartbeat> members = LagReference.streamsFromSource(status)
                ? List.of()
                : sources.reachability().members().values().stream()
                        .map(PeerRoles.Status::heartbeat)
                        .toList();
        LeaseRules rules = sources.leases().rules();
        long lease = (status.view() == null ? rules : rules.under(status.view())).length();
        return reference.next(status, members, now(), lease);
    }

    /// Returns the node's status, with the lag behind the primary in place of the lag behind its upstream.
    AgentNodeStatus status() {
        AgentNodeStatus status = sources.nodeStatus().get();
        return status.heartbeat().servesAs(Role.STANDBY)
                ? status.withLag(
                        reference.lagBytes(status, sources.leases().facts().position(), now()))
                : status;
    }

    private static long now() {
        return System.nanoTime() / 1_000_000;
    }
}
