package io.pgbaton.failover.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.PrimaryPosition;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.decide.state.FailoverRules;
import io.pgbaton.failover.script.World;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// Elections when the primary fails together with other voters or with the failover service (rules L8, L9, F5b, F11).
class ControlPlaneFailureTest {

    private static final Duration LEASE_AND_ELECTION = Duration.ofMillis(4_500);

    private World world = World.ofNodes(3);

    private boolean failsOverWithin(Duration time) {
        return world.runUntil(() -> world.phase() instanceof Phase.Steady && !world.isSteady(1), time);
    }

    private String lastReason(EventKind kind) {
        return String.valueOf(world.last(kind).outcome().data().get("reason"));
    }

    private boolean isStandaloneAfter(Reason change) {
        return world.logged(Decision.ViewChanged.class).reversed().stream()
                .filter(changed -> changed.reason() == change)
                .findFirst()
                .orElseThrow()
                .view()
                .policy()
                .leaseTerms()
                .standalone();
    }

    /// Node 1's host is lost, and the failover service starts when its heartbeats are no longer read.
    private void losePrimaryAndService() {
        world.get(1).silent = true;
        world.stallService(Duration.ofSeconds(25));
    }

    private void claimPosition(long lsn) {
        Term term = world.view().term();
        PrimaryPosition position = new PrimaryPosition(term, new Timeline(world.get(1).timeline), new Lsn(lsn));
        world.append(
                new Decision.Claim(world.cluster, world.view().version(), term, new NodeId(1), "position", position));
    }

    @Test
    void electionDoesNotWaitWhenOtherVotersHavePromised() {
        world.get(1).silent = true;
        assertThat(failsOverWithin(LEASE_AND_ELECTION)).isTrue();
    }

    @Test
    void electionWaitsForGracePeriodWhenPrimaryMayHaveMajority() {
        world.get(1).silent = true;
        world.get(3).silent = true;
        // lease and grace period with drift, from a heartbeat that may be 500 ms old
        assertThat(failsOverWithin(Duration.ofMillis(3_030 + 30_300 - 500))).isFalse();
        assertThat(lastReason(EventKind.FAILOVER_REFUSED)).isEqualTo("GRACE_PERIOD");
        assertThat(failsOverWithin(Duration.ofSeconds(2))).isTrue();
    }

    @Test
    void viewWithoutLastStandbyLetsPrimaryRunStandalone() {
        world = World.ofNodes(2);
        world.get(2).silent = true;
        world.run(Duration.ofSeconds(10));

        assertThat(isStandaloneAfter(Reason.NODE_NOT_ELECTABLE)).isTrue();
    }

    @Test
    void viewAfterFailoverToOnlyStandbyLetsItRunStandalone() {
        world = World.ofNodes(2);
        world.get(1).silent = true;
        assertThat(failsOverWithin(LEASE_AND_ELECTION)).isTrue();

        assertThat(isStandaloneAfter(Reason.PROMOTED)).isTrue();
    }

    @Test
    void replacesStandalonePrimaryOnlyAfterOperatorConfirmsStop() {
        world = World.ofNodes(2);
        world.get(2).silent = true;
        world.run(Duration.ofSeconds(10));
        world.get(1).silent = true;
        world.get(2).silent = false;
        world.run(Duration.ofMinutes(2));

        world.submit(new Request.AcceptLoss(null));
        assertThat(failsOverWithin(Duration.ofMinutes(1))).isFalse();
        assertThat(lastReason(EventKind.REQUEST_REFUSED)).isEqualTo("PRIMARY_MAY_BE_RUNNING");

        world.submit(new Request.AcceptLoss(null, true));
        assertThat(failsOverWithin(Duration.ofSeconds(2))).isTrue();
    }

    @Test
    void confirmedStopReleasesExcusedStandbyWhoseServerIsDown() {
        world = World.ofNodes(2);
        world.get(1).silent = true;
        world.get(2).excused = true;
        world.get(2).crash();
        world.run(Duration.ofMinutes(1));

        world.submit(new Request.AcceptLoss(null, true));
        world.run(Duration.ofSeconds(2));

        assertThat(world.phase())
                .isInstanceOfSatisfying(
                        Phase.Freezing.class,
                        open -> assertThat(open.released()).isTrue());
    }

    @Test
    void unknownLagHaltsUntilPrimaryReturns() {
        losePrimaryAndService();
        world.agents.values().forEach(agent -> agent.primaryPosition = null);
        assertThat(failsOverWithin(Duration.ofMinutes(1))).isFalse();
        assertThat(lastReason(EventKind.FAILOVER_HALTED)).isEqualTo("LAG_UNKNOWN");

        world.get(1).lsn += 5_000;
        world.get(1).silent = false;
        assertThat(world.runUntil(() -> world.isSteady(1), Duration.ofSeconds(10)))
                .isTrue();
    }

    @Test
    void enforcesLagLimitAfterServiceRestart() {
        claimPosition(world.get(2).lsn + World.RULES.maximumLag() + 1);
        losePrimaryAndService();
        assertThat(failsOverWithin(Duration.ofMinutes(1))).isFalse();
        assertThat(lastReason(EventKind.FAILOVER_HALTED)).isEqualTo("LAG_ABOVE_LIMIT");
    }

    @Test
    void measuresLagAgainstOldPrimaryAfterFailedPromotion() {
        world.get(2).lsn += World.RULES.maximumLag();
        world.get(1).lsn += 2 * World.RULES.maximumLag();
        world.get(2).promotes = false;
        world.run(Duration.ofSeconds(1));
        world.get(1).silent = true;
        assertThat(world.runUntil(() -> world.phase() instanceof Phase.Promoting, LEASE_AND_ELECTION))
                .isTrue();
        world.get(2).silent = true;
        assertThat(failsOverWithin(Duration.ofMinutes(1))).isFalse();
        assertThat(lastReason(EventKind.FAILOVER_HALTED)).isEqualTo("LAG_ABOVE_LIMIT");
    }

    @Test
    void restartedServicePromotesStandbyThatJoinedAfterOthersLeft() {
        world.get(2).silent = true;
        world.get(3).silent = true;
        world.agent(4).upstream = new NodeId(1);
        world.run(Duration.ofSeconds(15));

        losePrimaryAndService();
        assertThat(failsOverWithin(Duration.ofSeconds(10))).isTrue();
        assertThat(world.isSteady(4)).isTrue();
    }

    @Test
    void flappingLimitLetsSameNodeResume() {
        world = World.ofNodes(3, FailoverRules.Options.DEFAULT);
        world.get(1).crash();
        assertThat(failsOverWithin(Duration.ofSeconds(1))).isTrue();
        world.run(Duration.ofSeconds(10));

        for (int crashes = 0; crashes < 3; crashes++) {
            world.get(2).crash();
            world.run(Duration.ofSeconds(2));
            world.get(2).startAsStandby();
            assertThat(world.runUntil(() -> world.get(2).isPrimary() && world.isSteady(2), Duration.ofSeconds(2)))
                    .isTrue();
            world.run(Duration.ofSeconds(10));
        }
    }
}
