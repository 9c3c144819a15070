package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.fleet.access.MetricsLinter;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@RealCluster
@Tag("agent")
class FailoverTest {

    private static final String SLOTS = "use_replication_slots = true";

    @Test
    void failsOverAfterPostmasterIsKilledAndRewindsOldPrimary(TestCluster cluster) {
        TestNode first = cluster.primary(1, SLOTS);
        TestNode second = cluster.standby(2, SLOTS);
        TestNode third = cluster.standby(3, SLOTS);
        awaitSlots(first, "repmgr_slot_2,repmgr_slot_3");
        first.server.execute("CREATE TABLE t AS SELECT generate_series(1, 1000) AS n");

        cluster.crashPostmaster(first);

        List<FreezeAnswer> answers = cluster.freeze(true, 2);
        assertThat(answers).allMatch(answer -> answer.position() != null);
        assertThat(answers)
                .allSatisfy(answer -> assertThat(answer.steps())
                        .extracting(FreezeAnswer.Took::step)
                        .containsExactly("server", "promise", "receiver", "position", "validation"));
        cluster.repeatFreeze(true, answers.size());
        cluster.policy = ClusterPolicy.NONE.with(new ClusterPolicy.LastFailover(Instant.now(), new Term(2), false));
        cluster.promote(2, first);
        assertThat(second.server.query("SELECT count(*) FROM t")).isEqualTo("1000");
        assertThat(second.server.dataDirectory().resolve("standby.signal"))
                .satisfies(signal -> assertThat(Files.exists(signal)).isTrue());

        cluster.awaitFollowing(3);
        cluster.awaitFollowing(1);
        assertThat(cluster.awaitEvent(1, EventKind.NODE_REJOIN).successful()).isTrue();
        cluster.awaitEvent(2, EventKind.STANDBY_PROMOTE);
        cluster.awaitEvent(3, EventKind.FAILOVER_FOLLOW);
        assertThat(second.stateDirectory().resolve("postgresql.log"))
                .content()
                .doesNotContain("unrecognized configuration parameter");
        second.server.execute("INSERT INTO t VALUES (1001)");
        cluster.await(1, beat -> beat.servesAs(Role.STANDBY));
        assertThat(third.server.query("SELECT pg_is_in_recovery()")).isEqualTo("t");
        // Rule R3: no node retains WAL for a standby that streams from another node.
        awaitSlots(first, "");
        awaitSlots(second, "repmgr_slot_1,repmgr_slot_3");
        assertThat(MetricsLinter.problems(second.get("/metrics").body())).isEmpty();
        assertThat(second.get("/metrics").body()).contains("pgbaton_agent_replication_slots{");
        // an unused slot, as a demoted node might leave behind
        third.server.execute("SELECT pg_create_physical_replication_slot('left_behind', true)");
        assertThat(cluster.awaitEvent(3, EventKind.SERVER_DEGRADED).data())
                .containsEntry("reason", "SLOT_UNUSED")
                .containsEntry("slot", "left_behind")
                .containsKey("bytes");
        assertThat(third.get("/api/v1/node").body()).contains("\"unusedSlots\":{\"left_behind\":");
    }

    private static void awaitSlots(TestNode node, String names) {
        node.awaitValue("SELECT string_agg(slot_name, ',' ORDER BY slot_name) FROM pg_replication_slots", names);
    }
}
