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
import io.pgbaton.monitor.limit.FindingLimits;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LiveClusterTest {

    private static final ClusterId ORDERS = new ClusterId("orders");
    private static final Instant NOW = Instant.parse("2026-11-23T04:00:00.123456789Z");

    private final LiveCluster live = new LiveCluster(ORDERS, FindingLimits.STANDARD);
    private final Random random = new Random(17);

    @Test
    void matchesImmutableStateForRandomRecords() {
        ClusterPicture plain = ClusterPicture.unknown(ORDERS);
        for (int step = 0; step < 20_000; step++) {
            Instant heard = NOW.plusMillis(step * 400L);
            Node node = new Node(ORDERS, new NodeId(1 + random.nextInt(4)), random.nextInt(30) == 0 ? "other" : "boot");
            switch (random.nextInt(20)) {
                case 0 -> {
                    ClusterView view = Views.steady("orders", 1, 2 + random.nextInt(2));
                    live.fold(view);
                    plain = plain.with(view);
                }
                case 1 -> {
                    live.fold(node.described(), heard);
                    plain = plain.with(node.described(), heard);
                }
                case 2 -> {
                    ClusterEvent event = Views.event("orders", "e" + step, EventKind.SERVER_UP, "it is up", heard);
                    live.fold(event);
                    plain = plain.with(event);
                }
                default -> {
                    // Include duplicate and late heartbeats.
                    Heartbeat said = any(node, step - random.nextInt(10));
                    live.fold(said, heard);
                    plain = plain.with(said, heard);
                }
            }
            assertThat(live.at(heard).picture()).as("after step %d", step).isEqualTo(plain);
        }
    }

    private Heartbeat any(Node node, long sequence) {
        long position = random.nextInt(1 << 30);
        return switch (random.nextInt(25)) {
            case 0 -> node.without(sequence, ServerState.CRASHED);
            case 1 -> node.fenced(sequence, 3);
            case 2 -> node.standby(sequence, 1, Long.MIN_VALUE, position);
            case 3 -> node.standby(sequence, new Node.Stream(null, null, 1), position, position);
            default -> node.id().value() == 1 ? node.primary(sequence, position) : varied(node, sequence, position);
        };
    }

    private Heartbeat varied(Node node, long sequence, long position) {
        Heartbeat said = node.standby(sequence, 1, position + random.nextInt(9), position);
        Heartbeat.Server server = said.server();
        Heartbeat.Replication lagging =
                new Heartbeat.Replication(new NodeId(1), "streaming", maybe(), maybe(), List.of());
        return new Heartbeat(
                ORDERS,
                node.id(),
                said.beat(),
                said.standing(),
                new Heartbeat.Server(server.state(), server.role(), server.systemId(), server.wal(), lagging),
                node.id().value() == 4 ? new Heartbeat.Sight(new NodeId(1), maybe()) : null);
    }

    private @Nullable Long maybe() {
        return random.nextInt(5) == 0 ? null : (Long) random.nextLong(1_000_000);
    }

    @Test
    void doesNotRetainHeartbeatWhenOnlyPositionsChange() {
        Heartbeat first = Node.of("orders", 2).standby(1, 1, 100, 100);
        live.fold(first, NOW);

        live.fold(Node.of("orders", 2).standby(2, 1, 300, 200), NOW);

        assertThat(live.at(NOW).node(new NodeId(2)).heartbeat().orElseThrow().standing())
                .isSameAs(first.standing());
    }

    @Test
    void fingerprintChangesWithFreshnessButNotPosition() {
        live.fold(Node.of("orders", 1).primary(1, 100), NOW);
        LiveCluster.Signs well = live.signs(NOW);
        Instant later = NOW.plusSeconds(60);

        assertThat(live.signs(later)).isNotEqualTo(well);
        live.fold(Node.of("orders", 1).primary(2, 200), later);
        assertThat(live.signs(later)).isEqualTo(well);
        for (long millis = 2_990; millis < 3_010; millis++) {
            Instant asOf = later.plusMillis(millis);
            assertThat(live.signs(asOf).equals(well)).isEqualTo(live.at(asOf).isFresh(new NodeId(1)));
        }
    }
}
