package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.fleet.NodeStatus;
import io.pgbaton.contracts.fleet.Reach;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.Role;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests `cluster matrix` and `cluster crosscheck` against stub agents over HTTP.
class ClusterMatrixTest {

    private static final String UNREACHABLE = ClosedPort.FIRST.url();
    private static final String REACH = "/api/v1/reach";

    @AutoClose
    private final StubService failover = new StubService();

    @AutoClose
    private final StubService first = new StubService();

    @AutoClose
    private final StubService second = new StubService();

    private Run run(String verb, String... options) {
        return Run.line(
                "cluster " + verb + " orders --failover-url " + failover.url() + " --monitor-url " + UNREACHABLE,
                options);
    }

    /// Stubs a view with nodes 1, 2, ... whose agents have these URLs.
    private void members(String... urls) {
        List<ClusterView.Member> members = IntStream.rangeClosed(1, urls.length)
                .mapToObj(id -> new ClusterView.Member(
                        new NodeId(id),
                        ClusterFixtures.profile("orders", id, urls[id - 1]),
                        true,
                        id == 1 ? null : new NodeId(1)))
                .toList()
                .reversed();
        ClusterView.Reign reign = new ClusterView.Reign(new Term(7), new NodeId(1), null, null);
        failover.returning(
                "/api/v1/clusters/orders/view",
                new ClusterView(ClusterFixtures.ORDERS, 41, reign, new Phase.Steady(), members));
    }

    private static Reach reach(int from, Reach.Target... targets) {
        return new Reach(ClusterFixtures.ORDERS, new NodeId(from), List.of(targets));
    }

    private static Reach.Target reachable(int node) {
        return new Reach.Target(new NodeId(node), Reach.Way.OPEN, Reach.Way.OPEN);
    }

    private static Reach.Target withoutServer(int node) {
        return new Reach.Target(
                new NodeId(node), Reach.Way.blocked("Connection to 10.0.0." + node + ":5432 refused."), Reach.Way.OPEN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"matrix", "crosscheck"})
    void succeedsWhenAllNodesAreReachable(String verb) {
        members(first.url(), second.url());
        Reach.Target witness = new Reach.Target(new NodeId(2), null, Reach.Way.OPEN);
        first.returning(REACH, reach(1, reachable(1), witness));
        second.returning(REACH, reach(2, reachable(1), witness));

        Run run = run(verb);

        assertThat(run.out()).isEqualTo("""
                 Name     | ID | 1 | 2
                ----------+----+---+---
                 orders-1 | 1  | * | *
                 orders-2 | 2  | * | *
                """);
        assertThat(run.code()).isEqualTo(ExitCode.SUCCESS);
    }

    @Test
    void reportsUnreachableServerAndAgentWithReasons() {
        members(first.url(), second.url(), UNREACHABLE);
        Reach.Target third =
                new Reach.Target(new NodeId(3), Reach.Way.OPEN, Reach.Way.blocked("http://10.0.0.3:8008: timed out"));
        first.returning(REACH, reach(1, reachable(1), withoutServer(2), third));
        second.returning(REACH, reach(2, reachable(1), reachable(2), reachable(3)));

        Run run = run("matrix");

        assertThat(run.out()).isEqualTo("""
                 Name     | ID | 1 | 2 | 3
                ----------+----+---+---+---
                 orders-1 | 1  | * | x | x
                 orders-2 | 2  | * | * | *
                 orders-3 | 3  | ? | ? | ?

                WARNING: following issues were detected
                  - orders-1 cannot reach the server of orders-2: Connection to 10.0.0.2:5432 refused.
                  - orders-1 cannot reach the agent of orders-3: http://10.0.0.3:8008: timed out
                  - no connectivity results from orders-3: no response from the agent service at %s \
                (connection refused): start it, or specify its address with advertised_url
                """.formatted(UNREACHABLE));
        assertThat(run.code()).isEqualTo(ExitCode.ISSUES_FOUND);
        assertThat(run("matrix", "--terse").out()).doesNotContain("WARNING");
    }

    @Test
    void csvMatchesRepmgrFormatAndUnknownIsAnIssue() {
        members(first.url(), UNREACHABLE);
        first.returning(REACH, reach(1, reachable(1), reachable(2)));

        Run run = run("matrix", "--csv");

        assertThat(run.out()).isEqualTo("1,1,0\n1,2,0\n2,1,-2\n2,2,-2\n");
        assertThat(run.code()).isEqualTo(ExitCode.ISSUES_FOUND);
    }

    @Test
    void jsonIncludesReasons() {
        members(first.url(), second.url());
        first.returning(REACH, reach(1, reachable(1), withoutServer(2)));
        second.returning(REACH, reach(2, reachable(1), reachable(2)));

        Run run = run("matrix", "--json");

        assertThat(run.out())
                .contains("\"status\" : \"REACHED\"")
                .contains("\"status\" : \"FAILED\"")
                .contains("\"why\" : \"Connection to 10.0.0.2:5432 refused.\"");
        assertThat(run.code()).isEqualTo(ExitCode.ISSUES_FOUND);
    }

    @Test
    void crosscheckQueriesUnreachableAgentThroughAnother() {
        members(first.url(), UNREACHABLE);
        // Both requests use the same path. The second response is for node 2.
        first.returning(REACH, reach(1, reachable(1), reachable(2)), reach(2, reachable(1), withoutServer(2)));

        Run run = run("crosscheck", "--csv");

        assertThat(run.out()).isEqualTo("1,1,0\n1,2,0\n2,1,0\n2,2,-1\n");
        assertThat(first.requests()).containsExactly("GET /api/v1/reach", "GET /api/v1/reach?of=2");
        assertThat(run.code()).isEqualTo(ExitCode.ISSUES_FOUND);
    }

    @Test
    void ignoresResponseFromWrongNode() {
        members(first.url(), first.url());
        first.returning(REACH, reach(1, reachable(1), reachable(2)));

        Run run = run("matrix");

        assertThat(run.out())
                .contains("the agent of orders-2 responded as node 1 of cluster orders: correct its advertised_url");
        assertThat(run.code()).isEqualTo(ExitCode.ISSUES_FOUND);
    }

    @Test
    void reportsUnknownIfAgentViewLacksNode() {
        members(first.url(), second.url());
        first.returning(REACH, reach(1, reachable(1)));
        second.returning(REACH, reach(2, reachable(1), reachable(2)));

        assertThat(run("matrix").out())
                .contains(" orders-1 | 1  | * | ?\n")
                .contains("the agent of node 1 does not know node 2 because its view is out of date");
    }

    @Test
    void fallsBackToMonitorForMemberList() {
        NodeStatus one = new NodeStatus(
                new NodeId(1),
                ClusterFixtures.profile("orders", 1, first.url()),
                Role.PRIMARY,
                "* running",
                ClusterFixtures.standby(1, "* running", 0L, 0L).reported());
        ClusterStatus orders = ClusterFixtures.healthyOrders();
        try (StubService monitor = new StubService()) {
            monitor.returning(
                    "/api/v1/clusters/orders",
                    new ClusterStatus(
                            orders.cluster(), orders.health(), orders.standing(), orders.primary(), List.of(one)));
            first.returning(REACH, reach(1, reachable(1)));

            Run run =
                    Run.line("cluster matrix orders --csv --failover-url", UNREACHABLE, "--monitor-url", monitor.url());

            assertThat(run.out()).isEqualTo("1,1,0\n");
            assertThat(run.code()).isEqualTo(ExitCode.SUCCESS);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"matrix", "crosscheck"})
    void failsIfClusterCannotBeResolved(String verb) {
        Run unreachable =
                Run.of("cluster", verb, "orders", "--failover-url", UNREACHABLE, "--monitor-url", UNREACHABLE);
        assertThat(unreachable.code()).isEqualTo(ExitCode.CONNECTION);

        assertThat(Run.of("cluster", verb).code()).isEqualTo(ExitCode.BAD_CONFIG);

        failover.failing("/api/v1/clusters/orders/view", 404, "unknown cluster orders");
        Run unknown = run(verb);
        assertThat(unknown.err()).isEqualTo("pgbaton: unknown cluster orders\n");
        assertThat(unknown.code()).isEqualTo(ExitCode.BAD_CONFIG);
    }

    @Test
    void explainsClusterWithoutNodes() {
        members();

        Run run = run("matrix");

        assertThat(run.err()).contains("has no nodes yet: register its primary first");
        assertThat(run.code()).isEqualTo(ExitCode.BAD_CONFIG);
    }
}
