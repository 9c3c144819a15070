package io.pgbaton.agent.http;

import io.pgbaton.agent.concurrent.Scheduler;
import io.pgbaton.agent.lease.LeaseRules;
import io.pgbaton.agent.peer.PeerRoles;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Role;
import java.util.List;

/// Keeps the [LagReference] of a standby current, so that health checks and metrics never wait for another agent.
final class StandbyLag {

    private static final long INTERVAL_MILLIS = 1_000;

    private final AgentHttp.Sources sources;
    private volatile LagReference reference = LagReference.NONE;
    private LagReference surveyed = LagReference.NONE;

    StandbyLag(AgentHttp.Sources sources) {
        this.sources = sources;
    }

    /// A survey takes effect at the next run. The standby's own position is then newer than the primary's, so the
    /// WAL that was written between the two readings does not count as lag.
    void schedule(Scheduler scheduler) {
        long interval = Math.max(INTERVAL_MILLIS, 2 * sources.leases().rules().heartbeat());
        scheduler.watch(interval, "find the primary's WAL position", () -> {
            reference = surveyed;
            surveyed = survey();
        });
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
