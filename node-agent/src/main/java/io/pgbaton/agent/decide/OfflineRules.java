package io.pgbaton.agent.decide;

import io.pgbaton.agent.lease.LeaseClock;
import io.pgbaton.agent.lease.NodeState;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.util.Objects;
import java.util.Optional;

/// Pure rules for an agent that cannot read the decision log (rules R1, T1).
public record OfflineRules(MoveSituation situation) {

    /// How long Kafka must be unavailable before a node acts on its stored view.
    public static final long KAFKA_TIMEOUT_MILLIS = 3_000;

    /// How long a fenced primary that reaches Kafka waits for the failover service to open an election.
    private static final long SERVICE_TIMEOUT_MILLIS = 15_000;

    /// Whether a primary that has been running as a standby for `waitedMillis` asks its peers to let it resume.
    public static boolean isControlPlaneAbsent(ClusterView known, long ackAgeMillis, long waitedMillis) {
        return ackAgeMillis >= KAFKA_TIMEOUT_MILLIS
                || (known.phase() instanceof Phase.Steady && waitedMillis >= SERVICE_TIMEOUT_MILLIS);
    }

    /// The stored view may be outdated, so the node only fences itself and starts its server. It never changes its
    /// data.
    Optional<Move> next() {
        ClusterView stored = situation.history().offlineView();
        if (stored == null) {
            return Optional.empty();
        }
        MoveSituation.Server server = situation.server();
        LeaseClock lease = situation.lease().clock();
        boolean down = server.state() == ServerState.STOPPED || server.state() == ServerState.CRASHED;
        if (lease.begun()) {
            return down || (server.state() == ServerState.RUNNING && server.is(Role.STANDBY))
                    ? Optional.of(new Move.Fence(
                            lease.term(), Move.ShutdownMode.AT_ONCE, "PostgreSQL is not running as the primary"))
                    : Optional.empty();
        }
        NodeState state = situation.state();
        NodeId self = situation.log().self();
        boolean registered = stored.member(self)
                .filter(member -> Objects.equals(
                        member.profile().installation(), situation.history().installation()))
                .isPresent();
        if (!down
                || !registered
                || state.keptStopped()
                || server.restoring()
                || situation.history().rebuildIncomplete()
                || !Objects.equals(server.systemId(), stored.reign().systemId())) {
            return Optional.empty();
        }
        // A node that has promised a later term must confirm no commit of the old primary (rule F4).
        boolean follows = !stored.isPrimary(self)
                && state.term().equals(state.promised())
                && state.mayWrite(state.term())
                && !server.is(Role.PRIMARY);
        return Optional.of(new Move.Start(follows ? new Move.AsConfigured() : new Move.NoUpstream()));
    }
}
