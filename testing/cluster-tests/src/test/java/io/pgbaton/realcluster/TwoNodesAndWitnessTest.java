package io.pgbaton.realcluster;

import static io.pgbaton.realcluster.Sandbox.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.fleet.run.FaultTarget;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// A synchronous pair loses its standby, commits without it, and then loses its primary. The standby returns first.
@Tag("readiness")
class TwoNodesAndWitnessTest {

    private static final String ROWS = "SELECT count(*) FROM pair";
    private static final String INSERT = "INSERT INTO pair SELECT generate_series(1, 100)";

    @RegisterExtension
    static final Sandbox sandbox = Sandbox.with("--clusters=1", "--standbys=2", "--witness");

    private final ShopCluster pair = new ShopCluster(sandbox);

    @Test
    void staleStandbyWaitsForPrimaryAndNoRowIsLost() throws Exception {
        sandbox.succeeds("cluster policy set orders synchronous_mode=on");
        awaitSynchronousStandby();
        pair.sql(1, "CREATE TABLE pair (i int)", INSERT);
        pair.host(2).kill(FaultTarget.HOST);
        pair.sql(1, INSERT);
        pair.host(1).kill(FaultTarget.HOST);
        eventually(() -> assertThat(sandbox.view().phase()).isInstanceOf(Phase.Freezing.class));
        pair.host(2).start();

        eventually(this::assertWaitsForOperator);
        assertThat(sandbox.query(pair.node(2), "SELECT pg_is_in_recovery()")).containsExactly("t");
        assertThat(sandbox.succeeds("cluster event orders --all")).doesNotContain("primary_agent_unreachable");

        pair.host(1).start();
        awaitSynchronousStandby();
        eventually(() -> assertThat(pair.onAll(ROWS)).containsExactly("200", "200"));

        int primary = pair.primary();
        pair.sql(primary, INSERT);
        pair.host(primary).kill(FaultTarget.HOST);
        eventually(() -> assertThat(pair.primary()).isNotEqualTo(primary));
        assertThat(sandbox.query(pair.node(pair.primary()), ROWS)).containsExactly("300");
    }

    private void awaitSynchronousStandby() {
        sandbox.awaitArmed();
        eventually(() -> assertThat(sandbox.view().policy().commitsWaitFor())
                .hasValueSatisfying(set -> assertThat(set.required()).isOne()));
        eventually(
                () -> assertThat(sandbox.query(pair.node(pair.primary()), "SELECT sync_state FROM pg_stat_replication"))
                        .singleElement()
                        .isNotEqualTo("async"));
        eventually(() -> sandbox.succeeds("cluster show orders"));
    }

    private void assertWaitsForOperator() throws Exception {
        JsonNode obstacle =
                sandbox.get(sandbox.monitorUrl("/api/v1/clusters/orders")).findPath("obstacle");
        assertThat(obstacle.path("advice").asText()).startsWith("Start n1.");
        assertThat(obstacle.path("automatic").asBoolean(true)).isFalse();
        for (String command : List.of("cluster show orders", "cluster explain orders", "service status")) {
            Sandbox.Result result = sandbox.pgbaton(command.split(" ", -1));
            assertThat(result.output() + result.errors())
                    .as(command)
                    .contains(
                            obstacle.path("reason").asText(),
                            obstacle.path("command").asText())
                    .doesNotContain("replaying WAL", "IN_CRASH_RECOVERY", "continues automatically");
        }
    }
}
