package io.pgbaton.failover.decide.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.script.World;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// Concurrent requests, and requests that can never succeed.
class ConflictingRequestsTest {

    private static final Duration SOON = Duration.ofSeconds(1);

    private final World world = World.ofNodes(3);

    private String refusal() {
        return world.last(EventKind.REQUEST_REFUSED).outcome().details();
    }

    @Test
    void concurrentSwitchoversMovePrimaryOnce() {
        world.submit(new Request.Switchover(null));
        world.submit(new Request.Switchover(null));
        world.run(Duration.ofSeconds(30));
        assertThat(world.isSteady(2)).isTrue();
        assertThat(world.count(EventKind.STANDBY_SWITCHOVER)).isEqualTo(1);
        assertThat(refusal()).contains("the primary has changed since the request was sent");
    }

    @Test
    void refusesToRegisterNodeWithDifferentSystemId() {
        world.agent(4).system = new SystemId("7400000000000000002");
        world.run(SOON);
        world.submit(new Request.RegisterNode(new NodeId(4)));
        world.run(SOON);
        assertThat(refusal()).contains("a different system identifier");
    }

    @Test
    void rejoinOfUnknownNodeOpensNoElection() {
        world.get(1).lsn += 5000;
        world.run(SOON);
        world.get(1).silent = true;
        assertThat(world.runUntil(() -> world.phase() instanceof Phase.Halted, Duration.ofSeconds(10)))
                .isTrue();
        world.submit(new Request.RejoinNode(new NodeId(9)));
        world.run(SOON);
        assertThat(refusal()).contains("node 9 is not a server of this cluster");
        assertThat(world.phase()).isInstanceOf(Phase.Halted.class);
    }
}
