package io.pgbaton.agent.decide;

import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Role;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Whether a server that was last writable may be so again without a promotion by the failover service (rules L5, C3).
public enum StartRight {
    WRITABLE,
    /// Not until the other servers have confirmed its role.
    UNCONFIRMED,
    /// No: it is managed, or another server has replaced it.
    STANDBY;

    /// The response of another server's agent.
    public record Peer(boolean detached, Heartbeat heartbeat) {}

    /// While this host was down, the administrator may have promoted any other server and attached the cluster.
    /// Silence is therefore no permission. Neither is the decision log, which does not show a manual promotion.
    ///
    /// @param own the highest timeline of the data directory
    /// @param peers the agents that have responded
    public static StartRight of(Assignment assignment, Timeline own, Map<NodeId, Peer> peers) {
        List<Optional<Peer>> others = assignment.view().servers().stream()
                .filter(member -> !member.node().equals(assignment.self()))
                .map(member -> Optional.ofNullable(peers.get(member.node())))
                .toList();
        if (assignment.mode() != NodeMode.DETACHED
                || others.stream().flatMap(Optional::stream).anyMatch(peer -> replaces(peer, own))) {
            return STANDBY;
        }
        return assignment.view().policy().detached() != null
                        && others.stream()
                                .allMatch(other -> other.filter(peer -> confirms(peer, own))
                                        .isPresent())
                ? WRITABLE
                : UNCONFIRMED;
    }

    private static boolean replaces(Peer peer, Timeline own) {
        Heartbeat.Wal wal = peer.heartbeat().server().wal();
        return peer.heartbeat().servesAs(Role.PRIMARY)
                || (wal != null && wal.timeline().compareTo(own) > 0);
    }

    /// A standby on the same timeline without an upstream may be waiting for the same confirmation.
    private static boolean confirms(Peer peer, Timeline own) {
        Heartbeat.Server server = peer.heartbeat().server();
        return peer.detached()
                && peer.heartbeat().servesAs(Role.STANDBY)
                && server.wal() != null
                && (!server.wal().timeline().equals(own)
                        || (server.replication() != null && server.replication().upstream() != null));
    }
}
