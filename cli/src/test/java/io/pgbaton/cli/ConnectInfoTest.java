package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.policy.EffectivePolicy;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ConnectInfoTest {

    private static final ClusterView TWO_NODES = ClusterFixtures.view(1, 7);

    @AutoClose
    private final StubService failover = new StubService();

    private String print(ClusterView view, List<EffectivePolicy> policies, String format) {
        failover.returning("/api/v1/clusters/orders/view", view).returning("/api/v1/policies", policies);
        Run run = Run.line("cluster connect-info orders --format " + format + " --failover-url " + failover.url());
        assertThat(run.code()).as(run.err()).isEqualTo(ExitCode.SUCCESS);
        return run.out();
    }

    private static List<EffectivePolicy> lease(String value) {
        return List.of(new EffectivePolicy(
                ClusterFixtures.ORDERS, List.of(new EffectivePolicy.Entry("lease", value, "policy"))));
    }

    private JsonNode services(ClusterView view) throws IOException {
        return JsonCodec.mapper().readTree(print(view, lease("3s"), "consul")).path("services");
    }

    @Test
    void timeoutsFollowTheLease() {
        assertThat(print(TWO_NODES, lease("30s"), "libpq")).contains(" tcp_user_timeout=30000");
        assertThat(print(TWO_NODES, lease("30s"), "haproxy"))
                .contains("default-server inter 5000ms fastinter 1000ms downinter 100ms fall 5 ")
                .contains("check inter 1000ms fastinter 1000ms downinter 1000ms fall 120 ");
    }

    @Test
    void clusterWithoutListedPolicyGetsTheDefaultLease() {
        assertThat(print(TWO_NODES, List.of(), "libpq")).contains(" tcp_user_timeout=3000\n");
    }

    @Test
    void everyAgentChecksEveryServerForConsul() throws IOException {
        assertThat(services(TWO_NODES))
                .extracting(
                        service -> service.path("id").asText(),
                        service -> service.path("address").asText(),
                        service -> service.at("/check/http").asText().replaceFirst(".*/", ""))
                .contains(
                        tuple("orders-orders-1-primary", "10.0.0.1", "primary?interval=1000"),
                        tuple("orders-orders-1-primary-via-2", "10.0.0.1", "primary?of=1"),
                        tuple("orders-orders-2-primary-via-1", "10.0.0.2", "primary?of=2"));
        assertThat(services(TWO_NODES).findValues("failures_before_critical")).isEmpty();
    }

    @Test
    void singleNodeStaysInDnsWithoutItsAgent() throws IOException {
        ClusterView single = new ClusterView(
                TWO_NODES.cluster(),
                1,
                TWO_NODES.reign(),
                TWO_NODES.phase(),
                TWO_NODES.members().subList(0, 1));

        assertThat(services(single).at("/0/check/failures_before_critical").asInt())
                .isEqualTo(66);
    }
}
