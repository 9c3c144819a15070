package io.pgbaton.realcluster;

import static io.pgbaton.realcluster.Sandbox.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.run.FaultTarget;
import io.pgbaton.fleet.run.Fleet;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The primary's host and the only voter are lost while the standby site has every commit (rules F12, P6).
@Tag("operations")
class AcceptLossTest {

    private static final String ROWS = "SELECT count(*) FROM paid";

    @RegisterExtension
    static final Sandbox sandbox = Sandbox.with("--clusters=1", "--standbys=2");

    @Test
    void promotesNamedNodeAtStandbySite() throws Exception {
        Fleet fleet = sandbox.fleet();
        ClusterPlan cluster = fleet.plan().clusters().getFirst();
        NodePlan remote = cluster.nodes().getLast();
        sandbox.locate(3, "west");
        sandbox.succeeds("site set orders --standby west");
        eventually(() -> assertThat(
                        sandbox.view().member(new NodeId(3)).orElseThrow().electable())
                .isFalse());

        losePrimaryAndVoter(fleet, cluster.nodes());
        eventually(() -> assertThat(sandbox.view().phase()).isInstanceOf(Phase.Freezing.class));
        assertThat(sandbox.pgbaton("cluster", "accept-loss", "orders", "--to-node-id", "3")
                        .errors())
                .contains("--unreachable-stopped");

        sandbox.succeeds("cluster accept-loss orders --to-node-id 3 --unreachable-stopped");

        assertThat(fleet.servers().requirePrimary(cluster)).isEqualTo(remote);
        assertThat(number(remote, ROWS)).isEqualTo(1000);
        fleet.host(cluster.nodes().get(1)).start();
        eventually(() -> assertThat(number(cluster.nodes().get(1), ROWS)).isEqualTo(1000));
    }

    private static void losePrimaryAndVoter(Fleet fleet, List<NodePlan> nodes) {
        fleet.servers()
                .execute(
                        nodes.getFirst(),
                        "postgres",
                        List.of("CREATE TABLE paid AS SELECT generate_series(1, 1000) AS id"));
        eventually(() -> assertThat(number(nodes.getLast(), ROWS)).isEqualTo(1000));
        fleet.host(nodes.getFirst()).kill(FaultTarget.HOST);
        fleet.host(nodes.get(1)).kill(FaultTarget.HOST);
    }

    private static long number(NodePlan node, String sql) {
        return Long.parseLong(sandbox.query(node, sql).getFirst());
    }
}
