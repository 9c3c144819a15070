package io.pgbaton.monitor.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.monitor.fixture.Node;
import io.pgbaton.monitor.fixture.Views;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LiveClusterTest {

    private static final ClusterId ORDERS = new ClusterId("orders");
    private static final Instant NOW = Instant.parse("2026-11-23T04:00:00.123456789Z");

    private final LiveCluster live =
            new LiveCluster(ORDERS, FindingThresholds.DEFAULTS, () -> ControlPlaneState.WORKING);
    private final Random random = new Random(17);

    @Test
    void matchesImmutableStateForRandomRecords() {
        MonitoredCluster plain = MonitoredCluster.unknown(ORDERS);
        for (int step = 0; step < 20_000; step++) {
            Instant receivedAt = NOW.plusMillis(step * 400L);
            Node node = new Node(ORDERS, new NodeId(1 + random.nextInt(4)), random.nextInt(30) == 0 ? "other" : "boot");
            switch (random.nextInt(20)) {
                case 0 -> {
                    ClusterView view = Views.steady("orders", 1, 2 + random.nextInt(2));
                    live.apply(view);
                    plain = plain.with(view);
                }
                case 1 -> {
                    live.apply(node.described(), receivedAt);
                    plain = plain.with(node.described(), receivedAt);
                }
                case 2 -> {
                    ClusterEvent event = Views.event("orders", "e" + step, EventKind.SERVER_UP, "it is up", receivedAt);
                    live.apply(event);
                    plain = plain.with(event);
                }
                default -> {
                    // Include duplicate and late heartbeats.
                    Heartbeat heartbeat = randomHeartbeat(node, step - random.nextInt(10));
                    live.apply(heartbeat, receivedAt);
                    plain = plain.with(heartbeat, receivedAt);
                }
            }
            assertThat(live.at(receivedAt).state()).as("after step %d", step).isEqualTo(plain);
        }
    }

    private Heartbeat randomHeartbeat(Node node, long sequence) {
        long position = random.nextInt(1 << 30);
        return switch (random.nextInt(25)) {
            case 0 -> node.withState(sequence, ServerState.CRASHED);
            case 1 -> node.fenced(sequence, 3);
            case 2 -> node.standby(sequence, 1, Long.MIN_VALUE, position);
            case 3 -> node.standby(sequence, new Node.Stream(null, null, 1), position, position);
            default -> node.id().value() == 1 ? node.primary(sequence, position) : varied(node, sequence, position);
        };
    }

    private Heartbeat varied(Node node, long sequence, long position) {
        Heartbeat heartbeat = node.standby(sequence, 1, position + random.nextInt(9), position);
        Heartbeat.Server server = heartbeat.server();
        Heartbeat.Replication lagging =
                new Heartbeat.Replication(new NodeId(1), "streaming", randomOrNull(), randomOrNull(), List.of());
        return new Heartbeat(
                ORDERS,
                node.id(),
                heartbeat.beat(),
                heartbeat.standing(),
                new Heartbeat.Server(server.state(), server.role(), server.systemId(), server.wal(), lagging),
                node.id().value() == 4 ? new Heartbeat.Sight(new NodeId(1), randomOrNull()) : null);
    }

    private @Nullable Long randomOrNull() {
        return random.nextInt(5) == 0 ? null : (Long) random.nextLong(1_000_000);
    }

    @Test
    void doesNotRetainHeartbeatWhenOnlyPositionsChange() {
        Heartbeat first = Node.of("orders", 2).standby(1, 1, 100, 100);
        live.apply(first, NOW);

        live.apply(Node.of("orders", 2).standby(2, 1, 300, 200), NOW);

        assertThat(live.at(NOW).node(new NodeId(2)).heartbeat().orElseThrow().standing())
                .isSameAs(first.standing());
    }

    @Test
    void fingerprintChangesWithFreshnessButNotPosition() {
        live.apply(Node.of("orders", 1).primary(1, 100), NOW);
        LiveCluster.ChangeMarker healthy = live.changeMarker(NOW);
        Instant later = NOW.plusSeconds(60);

        assertThat(live.changeMarker(later)).isNotEqualTo(healthy);
        live.apply(Node.of("orders", 1).primary(2, 200), later);
        assertThat(live.changeMarker(later)).isEqualTo(healthy);
        for (long millis = 2_990; millis < 3_010; millis++) {
            Instant asOf = later.plusMillis(millis);
            assertThat(live.changeMarker(asOf).equals(healthy))
                    .isEqualTo(live.at(asOf).isReporting(new NodeId(1)));
        }
    }
}
