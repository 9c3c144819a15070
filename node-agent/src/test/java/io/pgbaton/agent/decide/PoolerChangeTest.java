package io.pgbaton.agent.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PoolerChangeTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            first start,                   ,  ,                     , false, NONE
            agent restart,                2,  ,                     , false, NONE
            failover while agent was down,1,  ,                     , false, MOVED
            failover,                     1, 1, PRIMARY_SILENT,       false, MOVED
            failover without state file,   , 1, PRIMARY_SILENT,       false, MOVED
            reaffirmation,                2, 2, PRIMARY_CAME_BACK,    false, NONE
            promoted again after a crash, 2, 2, PRIMARY_RELEASED,     false, RESTARTED
            switchover,                   1, 1, SWITCHOVER_REQUESTED, true,  SWITCHOVER
            switchover without pause,     1, 1, SWITCHOVER_REQUESTED, false, MOVED
            host lost during switchover,  1, 1, PRIMARY_SILENT,       true,  MOVED
            restart in place,             2, 2, SWITCHOVER_REQUESTED, true,  SWITCHOVER
            restart without pause,        2, 2, SWITCHOVER_REQUESTED, false, NONE
            registration,                  ,  , PRIMARY_REGISTERED,   false, NONE
            """)
    void classifiesChangeToNode2(
            String name,
            @Nullable Integer routed,
            @Nullable Integer former,
            @Nullable Reason cause,
            boolean paused,
            PoolerChange expected) {
        Phase.Promoting promotion = cause == null ? null : new Phase.Promoting(node(former), cause, null);

        assertThat(PoolerChange.of(new NodeId(2), node(routed), promotion, paused))
                .as(name)
                .isEqualTo(expected);
    }

    private static @Nullable NodeId node(@Nullable Integer id) {
        return id == null ? null : new NodeId(id);
    }
}
