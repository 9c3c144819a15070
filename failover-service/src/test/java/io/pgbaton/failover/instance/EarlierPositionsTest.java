package io.pgbaton.failover.instance;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.failover.run.Inbound;
import io.pgbaton.failover.script.ScriptedAgent;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class EarlierPositionsTest {

    private final EarlierPositions positions = new EarlierPositions();

    /// A position of 0 stands for a server that is down.
    private static Heartbeat heartbeat(String boot, long position) {
        ScriptedAgent agent = new ScriptedAgent(new ClusterId("orders"), 1);
        agent.promotedBefore();
        agent.boot = boot;
        agent.lsn = position;
        agent.positionUnknown = position == 0;
        return agent.beat();
    }

    @Test
    void returnsLastPositionOfEachAgentOnceLive() {
        Stream.of(heartbeat("a", 10), heartbeat("b", 5), heartbeat("a", 20), heartbeat("a", 0))
                .forEach(each -> positions.add(3, each));

        assertThat(positions.take(List.of(), List.of(3))).isEmpty();
        assertThat(positions.take(List.of(3), List.of(3)))
                .containsExactly(
                        new Inbound.PositionIn(3, heartbeat("b", 5)), new Inbound.PositionIn(3, heartbeat("a", 20)));
        assertThat(positions.take(List.of(3), List.of(3))).isEmpty();
    }
}
