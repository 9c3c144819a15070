package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.Explanation;
import io.pgbaton.contracts.fleet.WhatIf;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ClusterExplainTest {

    private static final List<Explanation.Weighed> CANDIDATES = List.of(
            new Explanation.Weighed(new NodeId(2), "orders-2", Lsn.parse("0/5000060"), true, "it has the most WAL"),
            new Explanation.Weighed(new NodeId(3), "orders-3", null, false, "it did not respond"));

    @AutoClose
    private final StubService failover = new StubService();

    private Run run(String... command) {
        return Run.line(
                "--cluster orders --failover-url " + failover.url() + " --monitor-url " + failover.url(), command);
    }

    private static Explanation explanation(String summary, int secondsLater) {
        return new Explanation(
                ClusterFixtures.NOON.plusSeconds(secondsLater),
                new Explanation.Decided(
                        Explanation.Kind.FAILOVER,
                        Reason.PRIMARY_RELEASED,
                        Reason.FURTHEST_LSN,
                        new Explanation.Change(new Term(8), new NodeId(1), new NodeId(2), 4096L),
                        summary),
                List.of(
                        new Explanation.Observation(new NodeId(1), "orders-1", "crashed, fenced", 14L),
                        new Explanation.Observation(new NodeId(3), "orders-3", "nothing", null)),
                CANDIDATES,
                Map.of("promoted", 311L, "detected", 12L),
                List.of(new Explanation.Answer(
                        new NodeId(2), "orders-2", 61L, Map.of("receiver", 31L, "promise", 4L, "bus", 6L))),
                "orders-2, 41 ms, including 31 ms to stop its WAL receiver");
    }

    @Test
    void explainsLastDecisionWithEvidenceAndCandidates() {
        failover.returning(
                "/api/v1/clusters/orders/explanations",
                List.of(explanation("the first", 0), explanation("orders-2 took over", 60)));

        Run run = run("cluster", "explain");

        assertThat(run.out())
                .contains("failover: orders-2 took over")
                .doesNotContain("the first")
                .contains("PRIMARY_RELEASED: " + Reason.PRIMARY_RELEASED.meaning())
                .contains("4096 bytes of the WAL that the old primary")
                .contains("detected after 12 ms, promoted after 311 ms")
                .contains("orders-1 | crashed, fenced | 14 ms")
                .contains("orders-3 | nothing         | no report")
                .contains("it did not respond")
                .contains("waited for   orders-2, 41 ms, including 31 ms to stop its WAL receiver")
                .contains("orders-2 | 61 ms | receiver 31, bus 6, promise 4");
        assertThat(run.code()).isEqualTo(ExitCode.SUCCESS);
        assertThat(run("cluster", "explain", "--json").out()).contains("orders-2 took over");
    }

    @Test
    void printsUnknownLossAndDuration() {
        Explanation.Decided decided = new Explanation.Decided(
                Explanation.Kind.FAILOVER,
                Reason.PRIMARY_SILENT,
                Reason.PROMOTED,
                new Explanation.Change(new Term(8), new NodeId(1), new NodeId(2), null),
                "orders-2 took over");
        failover.returning(
                "/api/v1/clusters/orders/explanations",
                List.of(new Explanation(ClusterFixtures.NOON, decided, List.of(), List.of(), Map.of())));

        assertThat(run("cluster", "explain").out()).contains("missing      unknown", "took         unknown");
    }

    @Test
    void reportsNothingToExplain() {
        failover.returning("/api/v1/clusters/orders/explanations", List.of());

        assertThat(run("cluster", "explain").out()).startsWith("Nothing to explain: orders");
    }

    @Test
    void whatIfDefaultsToPrimary() {
        failover.returning("/api/v1/clusters/orders/view", ClusterFixtures.view(1, 7));
        failover.returning("/api/v1/clusters/orders/what-if", whatIf(List.of()));

        Run run = run("cluster", "what-if");

        assertThat(failover.requests()).contains("GET /api/v1/clusters/orders/what-if?node=1");
        assertThat(run.out())
                .startsWith("orders-2 would take over\n")
                .contains("4096 bytes")
                .contains("orders-3");
        assertThat(run.code()).isEqualTo(ExitCode.SUCCESS);

        assertThat(run("cluster", "what-if", "--json").out()).contains("\"failsOver\" : true");
        assertThat(run("cluster", "what-if", "orders-9").err()).contains("has no node \"orders-9\"");
        assertThat(Run.line("cluster what-if orders --failover-url", failover.url())
                        .out())
                .startsWith("orders-2 would take over\n");
        assertThat(Run.line("cluster what-if orders orders-9 --failover-url", failover.url())
                        .err())
                .contains("cluster orders has no node \"orders-9\"");
    }

    @Test
    void whatIfReportsBlockersAsIssues() {
        failover.returning("/api/v1/clusters/orders/view", ClusterFixtures.view(1, 7));
        failover.returning("/api/v1/clusters/orders/what-if", whatIf(List.of("automatic failover is paused")));

        Run run = run("cluster", "what-if");

        assertThat(run.out())
                .contains("WARNING: the following problems block recovery\n  - automatic failover is paused");
        assertThat(run.code()).isEqualTo(ExitCode.ISSUES_FOUND);
    }

    private static WhatIf whatIf(List<String> blockers) {
        return new WhatIf(
                ClusterFixtures.ORDERS,
                new NodeId(1),
                new WhatIf.Outcome(true, new NodeId(2), Reason.FURTHEST_LSN, 4096L, "orders-2 would take over"),
                CANDIDATES,
                blockers);
    }
}
