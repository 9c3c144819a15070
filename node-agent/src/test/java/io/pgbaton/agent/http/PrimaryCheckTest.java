package io.pgbaton.agent.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.agent.postgres.AdvertisedPrimary;
import io.pgbaton.agent.postgres.PostgresPrograms;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The checks of node 2, which changes its role whenever a check waits for a heartbeat.
class PrimaryCheckTest {

    private final List<Long> waits = new ArrayList<>();
    private final AdvertisedPrimary advertised = new AdvertisedPrimary();
    private boolean primary;

    private final PrimaryCheck check = new PrimaryCheck(
            () -> primary ? leaseHolder() : MetricsTest.page(),
            new PrimaryCheck.Routing(
                    (_, millis) -> {
                        waits.add(millis);
                        primary = !primary;
                    },
                    new NodeId(3)::equals,
                    advertised));

    /// Its view still names node 1, as that of a restarted agent does while it reads the decision log.
    private static AgentNodeStatus leaseHolder() {
        AgentNodeStatus base = MetricsTest.page();
        Heartbeat beat = base.heartbeat();
        return new AgentNodeStatus(
                base.described(),
                new Heartbeat(
                        beat.cluster(),
                        beat.node(),
                        beat.beat(),
                        beat.standing(),
                        new Heartbeat.Server(ServerState.RUNNING, Role.PRIMARY, null, null, null)),
                new AgentLeaseStatus(new Term(2), true, 2_000, 2_000, null),
                base.view(),
                0,
                Map.of(),
                List.of(),
                Map.of(),
                null,
                RoutingState.NONE);
    }

    private boolean passes(String query, String haproxyState) {
        Map<String, String> headers =
                haproxyState.isEmpty() ? Map.of() : Map.of("X-Haproxy-Server-State", haproxyState);
        return check.passes(new WebRequest("GET", "/primary", query, headers, "", Optional.empty()));
    }

    @Test
    void waitsWhileHaproxyHasTheRightState() {
        assertThat(passes("wait=3000", "NOLB; name=orders/n2")).isTrue();
        assertThat(passes("wait=60000", "UP 2/3; name=orders/n2")).isFalse();
        assertThat(waits).containsExactly(3_000L, 5_000L);
    }

    @Test
    void respondsAtOnceOtherwise() {
        assertThat(passes("wait=3000", "UP; name=orders/n2")).isFalse();
        assertThat(passes("wait=3000", "")).isFalse();
        assertThat(passes("", "DOWN")).isFalse();
        primary = true;
        assertThat(passes("wait=3000", "DOWN")).isTrue();
        assertThat(waits).isEmpty();
    }

    @Test
    void relaysOnlyChecksOfOtherNodes() {
        primary = true;
        assertThat(List.of(passes("of=1", ""), passes("of=2", ""), passes("of=3", "")))
                .containsExactly(false, true, true);
    }

    @Test
    void serverStartsOnlyAfterTheNextCheckOfALoadBalancer() {
        primary = true;
        long checked = System.nanoTime();
        passes("interval=300", "");

        advertised
                .delaying((_, _) -> new PostgresPrograms.Result(0, ""))
                .run(List.of("pg_ctl", "start"), Duration.ofSeconds(1));

        assertThat(Duration.ofNanos(System.nanoTime() - checked)).isGreaterThanOrEqualTo(Duration.ofMillis(800));
    }

    @ParameterizedTest
    @ValueSource(strings = {"of=0", "of=n1", "wait=-1", "wait=", "interval=1s", "interval=9999999999"})
    void namesAnInvalidParameter(String query) {
        assertThatThrownBy(() -> passes(query, ""))
                .hasMessage("The parameter " + query.substring(0, query.indexOf('=')) + " must be a positive integer");
    }
}
