package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.output.Terminal;
import io.pgbaton.cli.output.Times;
import io.pgbaton.cli.session.ProcessEnvironment;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class WatchTest {

    @AutoClose
    private final StubService monitor = new StubService();

    private Run watch(Terminal terminal, String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--monitor-url", monitor.url(), "--interval", "1s"));
        return Run.in(Map.of(), Path.of("/nonexistent"), terminal, all.toArray(String[]::new));
    }

    @Test
    void showsIssuesAndRecentEvents() {
        monitor.returning(
                        "/api/v1/clusters/orders",
                        ClusterFixtures.healthyOrders(),
                        ClusterFixtures.ordersWithALostStandby())
                .returning("/api/v1/events", List.of(ClusterFixtures.event("server_up", null, true, "it is up")));

        Run run = watch(Terminal.plain(), "cluster", "watch", "orders", "--count", "2");

        assertThat(run.out())
                .containsSubsequence(
                        "orders  ok, term 7",
                        "it is up",
                        "orders  degraded, term 7",
                        "? unreachable orders-3",
                        "  - orders-3 has sent no heartbeat for 12 s",
                        "it is up");
        assertThat(run.code()).isEqualTo(ExitCode.SUCCESS);
    }

    @Test
    void redrawsInPlaceOnTerminal() {
        monitor.returning("/api/v1/clusters", List.of(ClusterFixtures.billing(), ClusterFixtures.healthyOrders()));

        Run run = watch(new Terminal(100, false), "fleet", "watch", "--sick", "--count", "1");

        assertThat(run.out())
                .startsWith("\u001b[H1 cluster, 0 healthy, 1 unhealthy\u001b[K\n")
                .endsWith("\u001b[J");
    }

    @Test
    void redrawsOnTerminalOfUnknownWidth() {
        monitor.returning("/api/v1/clusters", List.of(ClusterFixtures.billing()));

        Run run = watch(Terminal.of("0", Map.of("TERM", "xterm")), "fleet", "watch", "--count", "1");

        assertThat(run.out()).startsWith("\u001b[H1 cluster").contains("there is no writable primary");
    }

    @Test
    void showsLaterErrorsAboveLastFrameButFailsOnFirst() {
        monitor.returning("/api/v1/clusters", List.of(ClusterFixtures.healthyOrders()))
                .failing("/api/v1/clusters", 503, "still starting");

        Run later = watch(Terminal.plain(), "fleet", "watch", "--count", "3");
        Run first = watch(Terminal.plain(), "fleet", "watch", "--count", "1");

        assertThat(later.out())
                .containsSubsequence("1 cluster, 1 healthy", "pgbaton: ", "still starting", "1 cluster, 1 healthy");
        assertThat(later.out().split("pgbaton: ", -1)).hasSize(3);
        assertThat(later.code()).isEqualTo(ExitCode.SUCCESS);
        assertThat(first.err()).contains("still starting");
        assertThat(first.code()).isNotEqualTo(ExitCode.SUCCESS);
    }

    @Test
    void exitsWhenOutputIsClosed() {
        monitor.returning("/api/v1/clusters", List.of(ClusterFixtures.billing()));
        PrintWriter closed = new PrintWriter(new StringWriter());
        closed.close();
        ProcessEnvironment.Screen screen = new ProcessEnvironment.Screen(
                closed, new PrintWriter(new StringWriter()), Terminal.plain(), new Times(ZoneId.of("UTC")));

        ExitCode code = new Main(new ProcessEnvironment(Map.of(), Path.of("/nonexistent"), screen))
                .run("fleet", "watch", "--interval", "1d", "--monitor-url", monitor.url());

        assertThat(code).isEqualTo(ExitCode.SUCCESS);
    }
}
