package io.pgbaton.agent.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.PrimaryPosition;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LagReferenceTest {

    private static final Term ONE = new Term(1);
    private static final Timeline TIMELINE = new Timeline(1);
    private static final long LEASE = 3_000;
    private static final long LATER = 60_000;

    /// Node 2 has replayed up to 7,000 and was in step with the primary at time 0.
    private static final LagReference IN_STEP =
            LagReference.NONE.next(status(standby(2, 7_000, 1), new Phase.Steady(), 0), List.of(), 0, LEASE);

    private static final AgentNodeStatus DISCONNECTED = status(standby(2, 7_000, null), new Phase.Steady(), 0);

    private static final Phase ELECTION = new Phase.Freezing(ONE.next(), Reason.PRIMARY_RELEASED, true, null);

    @Test
    void lagIsUnknownWithoutPosition() {
        assertThat(LagReference.NONE.lagBytes(DISCONNECTED, position(7_000), 0)).isNull();
    }

    @Test
    void grantRequestCountsOnlyForStandbyThatDoesNotStream() {
        assertThat(IN_STEP.lagBytes(DISCONNECTED, position(9_000), 1)).isEqualTo(2_000);
        for (int upstream : List.of(1, 3)) {
            assertThat(IN_STEP.lagBytes(status(standby(2, 7_000, upstream), new Phase.Steady(), 0), position(9_000), 1))
                    .isZero();
        }
    }

    @Test
    void furthestStandbyReplacesLostPrimaryDuringElection() {
        assertThat(lagLater(status(DISCONNECTED.heartbeat(), ELECTION, 0), standby(3, 8_000, null)))
                .isEqualTo(1_000);
    }

    @Test
    void electionInOutdatedViewProvesNothing() {
        assertThat(lagLater(status(DISCONNECTED.heartbeat(), ELECTION, LATER))).isNull();
    }

    @Test
    void positionStaysValidWhilePrimaryIsKnownToBeDown() {
        assertThat(lagLater(DISCONNECTED, beat(1, new Heartbeat.Server(ServerState.STOPPED, null, null, null, null))))
                .isZero();
    }

    @Test
    void positionExpiresIfAgentCannotQueryRunningPrimary() {
        assertThat(lagLater(
                        DISCONNECTED,
                        beat(1, new Heartbeat.Server(ServerState.RUNNING, Role.PRIMARY, null, null, null))))
                .isNull();
    }

    private static @Nullable Long lagLater(AgentNodeStatus status, Heartbeat... members) {
        return IN_STEP.next(status, List.of(members), LATER, LEASE).lagBytes(status, null, LATER);
    }

    private static PrimaryPosition position(long written) {
        return new PrimaryPosition(ONE, TIMELINE, new Lsn(written));
    }

    /// `upstream` is null for a standby that does not stream.
    private static Heartbeat standby(int node, long replayed, @Nullable Integer upstream) {
        Lsn end = new Lsn(replayed);
        return beat(
                node,
                new Heartbeat.Server(
                        ServerState.RUNNING,
                        Role.STANDBY,
                        null,
                        new Heartbeat.Wal(TIMELINE, null, end, end, end),
                        upstream == null
                                ? new Heartbeat.Replication(new NodeId(1), null, null, null, List.of())
                                : new Heartbeat.Replication(new NodeId(upstream), "streaming", 0L, 0L, List.of())));
    }

    private static Heartbeat beat(int node, Heartbeat.Server server) {
        Heartbeat base = MetricsTest.page().heartbeat();
        return new Heartbeat(base.cluster(), new NodeId(node), base.beat(), base.standing(), server);
    }

    private static AgentNodeStatus status(Heartbeat own, Phase phase, long ackAgeMillis) {
        AgentNodeStatus base = MetricsTest.page();
        ClusterView view = Objects.requireNonNull(base.view());
        return new AgentNodeStatus(
                base.described(),
                own,
                base.lease(),
                new ClusterView(view.cluster(), view.version(), view.reign(), phase, view.members(), view.policy()),
                ackAgeMillis,
                Map.of(),
                List.of(),
                Map.of(),
                null,
                RoutingState.NONE);
    }
}
