package io.pgbaton.failover.decide.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Readiness;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.vitals.ServerVitals;
import io.pgbaton.failover.script.World;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Switchover prechecks, pausing of poolers, and scheduled switchovers.
class SwitchoverObstaclesTest {

    private static final NodeId N2 = new NodeId(2);
    private static final Readiness.Spare PLENTY = new Readiness.Spare(8, 8, 1L << 40);
    private static final Duration PAST_RETRY_WINDOW = Duration.ofSeconds(20);

    private final World world = World.ofNodes(3);

    private void reportReadiness(int node, Readiness readiness) {
        world.get(node).readiness = readiness;
        world.get(node).describe().ifPresent(world::read);
    }

    private String refusal() {
        return world.last(EventKind.REQUEST_REFUSED).outcome().details();
    }

    private boolean switchesOver() {
        return world.runUntil(() -> world.isSteady(2), PAST_RETRY_WINDOW);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            129 | 0 | 0     | 129 WAL segments of n1 are waiting to be archived (the limit is 128)
            0   | 2 | 0     | n1 has 2 prepared transactions
            0   | 0 | 61000 | a transaction on n1 has been open for 61 s
            """)
    void refusesCostlySwitchoverUnlessForced(long archive, int prepared, long oldest, String message) {
        reportReadiness(1, new Readiness(archive, prepared, oldest, PLENTY));
        world.submit(new Request.Switchover(N2));
        world.run(PAST_RETRY_WINDOW);
        assertThat(refusal()).contains(message).contains("use --force to switch over anyway");
        assertThat(world.isSteady(1)).isTrue();

        world.submit(new Request.Switchover(N2, true, null));
        assertThat(switchesOver()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | 8 | 1000000000 | n2 has 1 free WAL senders for 2 standbys; increase max_wal_senders
            8 | 1 | 1000000000 | n2 has 1 free replication slots for 2 standbys; increase max_replication_slots
            8 | 8 | 1000       | n2 has 1000 bytes of disk space free for WAL
            """)
    void refusesTargetWithoutSpareCapacity(int senders, int slots, long bytes, String message) {
        reportReadiness(2, new Readiness(null, 0, 0, new Readiness.Spare(senders, slots, bytes)));
        world.submit(new Request.Switchover(N2));
        world.run(PAST_RETRY_WINDOW);
        assertThat(refusal()).contains(message);
        assertThat(world.isSteady(1)).isTrue();
        assertThat(world.logged(Decision.Fence.class)).isEmpty();
    }

    private void reportSlots(int node, ServerVitals.LogicalSlot... slots) {
        ServerVitals vitals = new ServerVitals(
                List.of(), List.of(), null, new ServerVitals.Ages(0, 0), Map.of(), List.of(slots), List.of(), null);
        reportReadiness(node, new Readiness(null, 0, 0, PLENTY, null, vitals));
    }

    @Test
    void planNamesLogicalSlotsThatWouldBeLost() {
        ServerVitals.LogicalSlot billing = new ServerVitals.LogicalSlot("billing", true);
        ServerVitals.LogicalSlot search = new ServerVitals.LogicalSlot("search", true);
        reportSlots(1, billing, search);
        reportSlots(2, billing, search);
        reportSlots(3, billing, new ServerVitals.LogicalSlot("search", false));

        assertThat(world.check(new Request.Switchover(N2)))
                .isInstanceOfSatisfying(
                        Feasibility.Possible.class,
                        plan -> assertThat(plan.steps()).noneMatch(step -> step.startsWith("warning")));
        assertThat(world.check(new Request.Switchover(null))).isEqualTo(world.check(new Request.Switchover(N2)));
        assertThat(world.check(new Request.Switchover(new NodeId(3))))
                .isInstanceOfSatisfying(
                        Feasibility.Possible.class,
                        plan -> assertThat(plan.steps().getLast())
                                .startsWith("warning: n3 has no usable copy")
                                .endsWith("promoted: search"));
    }

    @Test
    void startsAutomaticallyWhenObstacleClears() {
        reportReadiness(1, new Readiness(null, 0, 61_000, PLENTY));
        world.submit(new Request.Switchover(N2));
        world.run(Duration.ofSeconds(5));
        assertThat(world.isSteady(1)).isTrue();
        reportReadiness(1, new Readiness(null, 0, 0, PLENTY));
        assertThat(switchesOver()).isTrue();
    }

    private void enablePooler(int node) {
        world.get(node).pooler = true;
        world.get(node).describe().ifPresent(world::read);
    }

    @Test
    void stopsPrimaryOnlyAfterPoolersHavePaused() {
        enablePooler(1);
        enablePooler(3);
        world.submit(new Request.Switchover(N2));
        world.run(Duration.ofMillis(200));
        assertThat(world.phase()).isInstanceOf(Phase.Stopping.class);
        assertThat(world.logged(Decision.Fence.class)).isEmpty();

        world.get(1).describe().ifPresent(world::read);
        world.run(Duration.ofMillis(200));
        assertThat(world.logged(Decision.Fence.class)).isEmpty();
        world.get(3).describe().ifPresent(world::read);
        assertThat(switchesOver()).isTrue();
    }

    @Test
    void abortsWithoutStoppingPrimaryWhenPoolerCannotPause() {
        enablePooler(3);
        world.get(3).poolerStuck = true;
        world.submit(new Request.Switchover(N2));
        world.run(Duration.ofSeconds(8));

        assertThat(world.isSteady(1)).isTrue();
        assertThat(world.logged(Decision.Fence.class)).isEmpty();
        assertThat(world.last(EventKind.REQUEST_FAILED).outcome().details())
                .contains("the PgBouncer of n3 was not paused within 5 s")
                .contains("n1 stays primary");
    }

    @Test
    void doesNotWaitForPoolerOfSilentAgent() {
        enablePooler(3);
        world.get(3).poolerStuck = true;
        world.get(3).silent = true;
        world.run(Duration.ofSeconds(5));
        world.submit(new Request.Switchover(N2));
        assertThat(switchesOver()).isTrue();
    }

    @Test
    void scheduledSwitchoverSurvivesServiceRestart() {
        Instant at = world.now().plusSeconds(60);
        world.submit(new Request.Switchover(N2, null, at));
        world.run(Duration.ofSeconds(20));
        assertThat(world.isSteady(1)).isTrue();
        assertThat(world.view().policy().standingOrders().plannedSwitchover()).isPresent();

        world.restartService();
        assertThat(world.runUntil(() -> world.isSteady(2), Duration.ofSeconds(60)))
                .isTrue();
        assertThat(world.now()).isAfterOrEqualTo(at);
        assertThat(world.view().policy().standingOrders().plannedSwitchover()).isEmpty();
    }

    @Test
    void scheduledSwitchoverCanBeCanceled() {
        world.submit(new Request.CancelSwitchover());
        world.run(Duration.ofSeconds(1));
        assertThat(refusal()).contains("no switchover is planned");
        world.submit(new Request.Switchover(N2, null, world.now()));
        world.run(Duration.ofSeconds(1));
        assertThat(refusal()).contains("is in the past");

        world.submit(new Request.Switchover(N2, null, world.now().plusSeconds(30)));
        world.run(Duration.ofSeconds(1));
        world.submit(new Request.CancelSwitchover());
        world.run(Duration.ofSeconds(60));
        assertThat(world.isSteady(1)).isTrue();
        assertThat(world.last(EventKind.REQUEST_FAILED).outcome().details()).contains("alice canceled");
    }

    @Test
    void abandonsScheduledSwitchoverAfterServiceStall() {
        world.submit(new Request.Switchover(N2, null, world.now().plusSeconds(30)));
        world.run(Duration.ofSeconds(1));
        world.stallService(Duration.ofMinutes(10));
        world.run(Duration.ofSeconds(30));
        assertThat(world.isSteady(1)).isTrue();
        assertThat(world.last(EventKind.REQUEST_FAILED).outcome().details())
                .contains("will not run: it could not start within 5 minutes");
    }

    @Test
    void abandonsScheduledSwitchoverThatStaysBlocked() {
        reportReadiness(1, new Readiness(null, 0, 61_000, PLENTY));
        world.submit(new Request.Switchover(N2, null, world.now().plusSeconds(5)));
        world.run(Duration.ofMinutes(6));
        assertThat(world.isSteady(1)).isTrue();
        assertThat(world.last(EventKind.REQUEST_FAILED).outcome().details())
                .contains("will not run: a transaction on n1 has been open");
    }
}
