package io.pgbaton.agent.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.agent.kafka.AgentKafka;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.decision.StandingOrders;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.metric.MetricDialect;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.fleet.access.MetricsReference;
import io.pgbaton.fleet.access.Promtool;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MetricsTest {

    private static final ClusterId ORDERS = new ClusterId("orders");
    private static final NodeId SECOND = new NodeId(2);
    private static final Term ONE = new Term(1);

    /// A streaming standby with 2,000 bytes to replay, in a cluster that a command labeled `tier=1`.
    static AgentNodeStatus page() {
        NodeProfile profile = new NodeProfile(
                "n2",
                NodeProfile.Kind.SERVER,
                new NodeProfile.Election(100, "default", true),
                new NodeProfile.Address("host=localhost port=1", "http://localhost"),
                new NodeProfile.Software("1", 150_004),
                null,
                Map.of("team", "payments", "tier", "2"));
        Heartbeat.Wal wal = new Heartbeat.Wal(new Timeline(3), null, new Lsn(9_000), new Lsn(9_000), new Lsn(7_000));
        Heartbeat beat = new Heartbeat(
                ORDERS,
                SECOND,
                new Heartbeat.Beat("a/1/b", 1, 500),
                new Heartbeat.Standing(ONE, ONE, Term.NONE, 1),
                new Heartbeat.Server(
                        ServerState.RUNNING,
                        Role.STANDBY,
                        null,
                        wal,
                        new Heartbeat.Replication(new NodeId(1), "streaming", 2_000L, 250L, List.of())));
        ClusterView view = new ClusterView(
                ORDERS,
                7,
                new ClusterView.Reign(ONE, new NodeId(1), null, null),
                new Phase.Steady(),
                List.of(new ClusterView.Member(SECOND, profile, true, new NodeId(1))),
                ClusterPolicy.NONE.with(StandingOrders.NONE.label(Map.of("tier", "1"))));
        return new AgentNodeStatus(
                new NodeDescribed(ORDERS, SECOND, "a/1/b", profile),
                beat,
                new AgentLeaseStatus(Term.NONE, false, 0, 0, 2_400L),
                view,
                100,
                Map.of("pgbaton_3", 512L),
                List.of(),
                Map.of(),
                null,
                RoutingState.NONE);
    }

    private static String metrics(Set<MetricDialect> dialects) {
        return Metrics.of(page(), new AgentKafka.Statistics(100, 5, 0, 0, 0, 0, Map.of()), dialects);
    }

    @Test
    void metricsPassPromtoolAndAreDocumented() {
        String metrics = metrics(EnumSet.allOf(MetricDialect.class));

        assertThat(Promtool.problems(metrics)).isEmpty();
        assertThat(MetricsReference.difference("agent", metrics)).isEmpty();
    }

    @Test
    void labelsSetByCommandOverrideConfiguration() {
        assertThat(metrics(Set.of()))
                .contains(
                        "pgbaton_agent_label{cluster=\"orders\",node=\"2\",label=\"tier\",value=\"1\"} 1\n",
                        "label=\"team\",value=\"payments\"")
                .doesNotContain("value=\"2\"", "patroni_", "pg_replication");
    }

    @Test
    void omitsValuesThatAreUnknown() {
        Heartbeat.Server rejectsAgent = new Heartbeat.Server(ServerState.RUNNING, Role.STANDBY, null, null, null);

        assertThat(metricsWithoutView(rejectsAgent))
                .contains("\npg_up{")
                .doesNotContain("pg_replication_lag", "patroni_xlog_replayed_timestamp", "_slot", "agent_lag");
        assertThat(metricsWithoutView(page().heartbeat().server()))
                .contains("pg_replication_lag", "_slot")
                .doesNotContain("attached_standbys");
    }

    private static String metricsWithoutView(Heartbeat.Server server) {
        AgentNodeStatus base = page();
        Heartbeat beat = base.heartbeat();
        return Metrics.of(
                new AgentNodeStatus(
                        base.described(),
                        new Heartbeat(ORDERS, SECOND, beat.beat(), beat.standing(), server),
                        base.lease(),
                        null,
                        0,
                        Map.of(),
                        List.of(),
                        Map.of(),
                        null,
                        RoutingState.NONE),
                new AgentKafka.Statistics(100, 5, 0, 0, 0, 0, Map.of()),
                EnumSet.allOf(MetricDialect.class));
    }

    @Test
    void exportsPatroniMetricNames() {
        assertThat(metrics(Set.of(MetricDialect.PATRONI)))
                .contains(
                        "\npatroni_replica{scope=\"orders\",name=\"n2\"} 1.0\n",
                        "\npatroni_xlog_replayed_location{scope=\"orders\",name=\"n2\"} 7000.0\n",
                        "\npatroni_postgres_timeline{scope=\"orders\",name=\"n2\"} 3.0\n")
                .doesNotContain("pg_replication");
    }
}
