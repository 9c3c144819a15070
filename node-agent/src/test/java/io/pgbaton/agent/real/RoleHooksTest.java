package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.Term;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@RealCluster
@Tag("features")
class RoleHooksTest {

    @Test
    void cleanSwitchoverRunsHooksAndNeedsNoRewind(TestCluster cluster) {
        TestNode first = cluster.primary(
                1,
                "role_change_command = 'echo $PGBATON_CAUSE $PGBATON_CLUSTER $PGBATON_ROLE $PGBATON_TERM'",
                "role_change_repeat = on");
        cluster.standby(2, "role_change_command = false");
        first.server.execute("CREATE TABLE t AS SELECT 1 AS n");
        Path output = first.stateDirectory().resolve("role-change.log");
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(output).content().contains("repeat " + cluster.id + " primary"));

        cluster.decide(new Decision.Fence(cluster.id, cluster.version(), new Term(1), first.id));
        cluster.await(1, beat -> beat.releases(new Term(1)));
        cluster.freeze(true, 1);
        cluster.promote(2, null);

        cluster.awaitFollowing(1);
        assertThat(cluster.awaitEvent(1, EventKind.NODE_REJOIN).details()).contains("no rewind");
        cluster.awaitEvent(2, EventKind.ROLE_HOOK_FAILED, "for the role primary exited with status 1");

        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(output)
                        .content()
                        .containsSubsequence(
                                "on_role_change primary " + cluster.id,
                                cluster.id + " fenced 1 on_stop primary " + cluster.id,
                                "on_role_change replica " + cluster.id));
        assertThat(output).content().doesNotContainPattern("(?s) fenced .*repeat ");
    }
}
