package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.json.JsonCodec;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ClusterEventTest {

    private static final List<ClusterEvent> EVENTS = List.of(
            ClusterFixtures.event("failover_promote", new NodeId(2), true, "orders-2 took over, 0 bytes behind"),
            ClusterFixtures.event("failover_refused", null, false, "no standby has promised"));

    @AutoClose
    private final StubService monitor = new StubService();

    @BeforeEach
    void record() {
        monitor.returning("/api/v1/clusters/orders", ClusterFixtures.healthyOrders())
                .returning("/api/v1/events", EVENTS);
    }

    private Run events(String... arguments) {
        return Run.line("cluster event orders --monitor-url " + monitor.url(), arguments);
    }

    @Test
    void printsTableWithLocalTimes() {
        Run run = events();

        assertThat(run.out()).isEqualTo("""
                 Cluster | Node ID | Name     | Event            | OK | Timestamp                 | Details
                ---------+---------+----------+------------------+----+---------------------------+------------------------------------
                 orders  | 2       | orders-2 | failover_promote | t  | 2026-11-23 12:00:00+01:00 | orders-2 took over, 0 bytes behind
                 orders  |         |          | failover_refused | f  | 2026-11-23 12:00:00+01:00 | no standby has promised
                """);
        assertThat(run.code()).isEqualTo(ExitCode.SUCCESS);
        assertThat(monitor.requests()).contains("GET /api/v1/events?cluster=orders&limit=20");
    }

    /// A response may come from another version or from an attacker.
    @Test
    void escapesTerminalControlCharacters() {
        monitor.returning(
                "/api/v1/events",
                List.of(
                        ClusterFixtures.event(
                                "server_up", null, true, "\u001b]0;mine\u0007\u001b[2K\r\n orders | 9 | well"),
                        Map.of("cluster", "cr\u001bm", "id", "x\u001by")));
        events();

        Run run = events();

        assertThat(run.out())
                .contains("| \\x1b]0;mine\\x07\\x1b[2K   orders | 9 | well")
                .hasLineCount(3);
        assertThat(run.err()).contains("an event of cr\\x1bm: unreadable").hasLineCount(1);
        assertThat(run.out() + run.err()).doesNotContain("\u001b", "\u0007", "\r");
    }

    @Test
    void csvMatchesRepmgrFormat() {
        assertThat(events("--csv").out()).isEqualTo("""
                2,orders-2,failover_promote,t,2026-11-23 12:00:00
                ,,failover_refused,f,2026-11-23 12:00:00
                """);
    }

    @Test
    void jsonRoundTripsWithUtcTimes() {
        Run run = events("--json");

        assertThat(JsonCodec.read(run.out().getBytes(StandardCharsets.UTF_8), ClusterEvent[].class))
                .isInstanceOfSatisfying(
                        JsonCodec.Known.class,
                        known -> assertThat((Object[]) known.value()).containsExactlyElementsOf(EVENTS));
        assertThat(run.out()).contains("2026-11-23T11:00:00.123456Z");
    }

    @Test
    void sendsFiltersAndTranslatesRepmgrEventNames() {
        events("--event", "repmgrd_failover_promote", "--node-name", "orders-2", "--limit", "5");
        events("--all", "--node-id", "3", "--event", "something_new");

        assertThat(monitor.requests())
                .contains(
                        "GET /api/v1/events?cluster=orders&node=2&event=failover_promote&limit=5",
                        "GET /api/v1/events?cluster=orders&node=3&event=something_new&limit=10000");
    }

    @Test
    void nodeNameRestrictsQueryToItsCluster() {
        monitor.returning("/api/v1/clusters", List.of(ClusterFixtures.healthyOrders()));

        Run.line("cluster event --monitor-url", monitor.url(), "--node-name", "orders-2");

        assertThat(monitor.requests()).contains("GET /api/v1/events?cluster=orders&node=2&limit=20");
    }

    @Test
    void rejectsUnknownNodeName() {
        Run run = events("--node-name", "orders-9");

        assertThat(run.err())
                .isEqualTo("pgbaton: no node is named \"orders-9\": run pgbaton cluster show to list the nodes\n");
        assertThat(run.code()).isEqualTo(ExitCode.BAD_CONFIG);
    }

    @Test
    void rejectsLimitOutOfRange() {
        assertThat(events("--limit", "0").err())
                .isEqualTo("pgbaton: --limit 0 is out of range: must be between 1 and 10000\n");
    }

    @Test
    void reportsThatAllIsLimited() {
        monitor.returning("/api/v1/events", Collections.nCopies(10_000, EVENTS.getFirst()));

        assertThat(events("--all", "--csv").err()).isEmpty();
        assertThat(events("--all", "--csv").err()).contains("only the newest 10000 events are shown");
    }
}
