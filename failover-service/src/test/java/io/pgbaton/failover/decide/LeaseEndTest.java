package io.pgbaton.failover.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.failover.script.ScriptedAgent;
import io.pgbaton.failover.script.World;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests when the lease of a lost primary is proven to have expired, and for which candidates (rules F3, F6, F10,
/// L1c, M1).
class LeaseEndTest {

    private static final Duration SOON = Duration.ofSeconds(1);

    private final World world = World.ofNodes(3);

    private Decision.Claim claimOf(int node) {
        return new Decision.Claim(
                world.cluster, world.view().version(), world.view().term(), new NodeId(node), "again");
    }

    @Test
    void claimRestartsSilenceTimer() {
        world.get(1).silent = true;
        world.run(Duration.ofMillis(2300));
        world.append(claimOf(1));
        world.run(Duration.ofMillis(2800));
        assertThat(world.phase()).isInstanceOf(Phase.Steady.class);
        world.run(Duration.ofMillis(200));
        assertThat(world.view().primary()).contains(new NodeId(1));
        assertThat(world.runUntil(() -> world.isSteady(2), Duration.ofSeconds(2)))
                .isTrue();
    }

    @Test
    void claimOfAnotherNodeDoesNotRestartSilenceTimer() {
        world.get(1).silent = true;
        world.run(Duration.ofMillis(2400));
        world.append(claimOf(2));
        assertThat(world.runUntil(() -> world.isSteady(2), Duration.ofSeconds(2)))
                .isTrue();
    }

    @Test
    void claimInvalidatesProvenSilence() {
        world.get(2).reachesPrimary = true;
        world.get(3).reachesPrimary = true;
        world.get(1).silent = true;
        assertThat(world.runUntil(() -> world.phase() instanceof Phase.Freezing, Duration.ofSeconds(5)))
                .isTrue();
        world.append(claimOf(1));
        world.get(2).reachesPrimary = false;
        world.get(3).reachesPrimary = false;
        world.run(Duration.ofMillis(2900));
        assertThat(world.phase()).isInstanceOf(Phase.Freezing.class);
        assertThat(world.runUntil(() -> world.isSteady(2), Duration.ofSeconds(3)))
                .isTrue();
    }

    @Test
    void doesNotWaitForCandidateThatNeverClaimed() {
        world.get(2).promotes = false;
        world.get(2).lsn += 100;
        world.get(1).crash();
        world.read(world.get(1).beat());
        assertThat(world.runUntil(() -> world.phase() instanceof Phase.Promoting, SOON))
                .isTrue();
        assertThat(world.view().primary()).contains(new NodeId(2));
        assertThat(world.runUntil(() -> world.phase() instanceof Phase.Freezing, Duration.ofSeconds(31)))
                .isTrue();
        world.get(2).silent = true;
        assertThat(world.runUntil(() -> world.isSteady(3), SOON)).isTrue();
    }

    @Test
    void waitsForLeaseOfCandidateThatClaimed() {
        world.get(2).promotes = false;
        world.get(2).lsn += 100;
        world.get(1).crash();
        world.read(world.get(1).beat());
        assertThat(world.runUntil(() -> world.phase() instanceof Phase.Promoting, SOON))
                .isTrue();
        world.append(claimOf(2));
        world.get(2).silent = true;
        world.run(Duration.ofMillis(2900));
        assertThat(world.view().primary()).contains(new NodeId(2));
        assertThat(world.runUntil(() -> world.isSteady(3), Duration.ofSeconds(4)))
                .isTrue();
    }

    @Test
    void grantThatRestartedAgentAssumesIsNotReportedAsContact() {
        List.of(1, 2, 3).forEach(node -> world.get(node).silent = true);
        world.run(Duration.ofSeconds(30));
        ScriptedAgent returned = world.get(2);
        returned.boot = "boot-2";
        returned.upstream = null;
        returned.silent = false;
        returned.reachesPrimary = true;

        world.run(World.RULES.lease());
        assertThat(world.count(EventKind.PRIMARY_AGENT_UNREACHABLE)).isZero();

        world.run(Duration.ofSeconds(30));
        assertThat(world.count(EventKind.PRIMARY_AGENT_UNREACHABLE)).isOne();
    }

    @Test
    void onePromiseSufficesAfterGracePeriod() {
        world.get(2).reachesPrimary = true;
        world.get(1).silent = true;
        assertThat(world.runUntil(() -> !world.view().isPrimary(new NodeId(1)), World.RULES.leaseGrace()))
                .isFalse();
        assertThat(world.runUntil(() -> world.isSteady(3), Duration.ofSeconds(5)))
                .isTrue();
        assertThat(world.count(EventKind.PRIMARY_AGENT_UNREACHABLE)).isZero();
    }

    @Test
    void memberUnknownToPrimaryIsNoCandidateWhileLeaseMayBeHeld() {
        // A newer agent would keep the node from becoming electable.
        world.get(1).earlierRelease = true;
        world.run(Duration.ofSeconds(1));
        // the primary stops reading and its peers keep granting, so it uses a view without node 4
        world.get(1).kafkaCut = true;
        world.get(2).reachesPrimary = true;
        world.get(3).reachesPrimary = true;
        ScriptedAgent newcomer = world.agent(4);
        newcomer.upstream = new NodeId(1);
        newcomer.lsn += 900;
        world.run(Duration.ofMillis(2500));
        assertThat(world.view().member(new NodeId(4)).orElseThrow().electable()).isTrue();
        world.run(Duration.ofSeconds(20));
        assertThat(world.get(1).isPrimary()).isTrue();
        assertThat(world.view().primary()).contains(new NodeId(1));

        world.get(1).crash();
        world.get(1).kafkaCut = false;
        assertThat(world.runUntil(() -> world.isSteady(4), Duration.ofSeconds(5)))
                .isTrue();
    }

    @Test
    void memberIsNotElectableUntilThePrimaryHasStoredIt() {
        world.get(1).kafkaCut = true;
        world.agent(4).upstream = new NodeId(1);
        world.run(Duration.ofMillis(2500));
        assertThat(world.view().member(new NodeId(4)).orElseThrow().electable()).isFalse();
    }

    @Test
    void recoveredPrimaryFencedBeforeReadingNewTermClaimsIt() {
        world.get(2).reachesPrimary = true;
        world.get(3).reachesPrimary = true;
        world.get(1).silent = true;
        world.run(Duration.ofSeconds(10));
        assertThat(world.phase()).isInstanceOf(Phase.Freezing.class);
        world.read(world.get(1).beat());
        world.get(1).kafkaCut = true;
        world.decide();
        assertThat(world.phase()).isInstanceOf(Phase.Promoting.class);
        world.get(1).crash();
        world.get(1).startAsStandby();
        assertThat(world.get(1).fenced).isEqualTo(new Term(1));
        world.get(1).kafkaCut = false;
        world.get(1).silent = false;
        assertThat(world.runUntil(() -> world.isSteady(1), Duration.ofSeconds(8)))
                .isTrue();
        assertThat(world.view().term()).isEqualTo(new Term(2));
    }

    @Test
    void doesNotWaitForPrimaryThatReleasedOldTermAndNeverClaimedNewTerm() {
        world.get(2).reachesPrimary = true;
        world.get(3).reachesPrimary = true;
        world.get(1).silent = true;
        world.run(Duration.ofSeconds(10));
        world.read(world.get(1).beat());
        world.get(1).kafkaCut = true;
        world.decide();
        assertThat(world.phase()).isInstanceOf(Phase.Promoting.class);
        world.get(1).crash();
        world.get(1).startAsStandby();
        assertThat(world.runUntil(() -> world.phase() instanceof Phase.Freezing, Duration.ofSeconds(10)))
                .isTrue();
        world.get(2).reachesPrimary = false;
        world.get(3).reachesPrimary = false;
        world.get(1).kafkaCut = false;
        world.get(1).silent = false;
        assertThat(world.runUntil(() -> world.phase() instanceof Phase.Steady, Duration.ofSeconds(5)))
                .as("the old primary sends heartbeats but holds no lease that it could release")
                .isTrue();
    }
}
