package io.pgbaton.failover.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.decide.request.Feasibility;
import io.pgbaton.failover.script.ScriptedAgent;
import io.pgbaton.failover.script.World;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Rule D2: which agent is trusted when two use the same node ID.
class SecondAgentTest {

    private final World world = World.ofNodes(3);

    @BeforeEach
    void assignInstallations() {
        for (int node = 1; node <= 3; node++) {
            world.get(node).installed("own-" + node, 1, "host-" + node);
        }
        assertThat(world.runUntil(() -> "own-1".equals(profile(1).installation()), Duration.ofSeconds(15)))
                .isTrue();
        world.events.clear();
    }

    private NodeProfile profile(int node) {
        return world.view()
                .member(new NodeId(node))
                .map(ClusterView.Member::profile)
                .orElseThrow();
    }

    private ScriptedAgent copyOf(int node) {
        ScriptedAgent copy = new ScriptedAgent(world.cluster, node);
        copy.election(7, "elsewhere", true).installed("copy", 1, "another-host");
        return copy;
    }

    private void sendReports(ScriptedAgent copy, int times) {
        for (int i = 0; i < times; i++) {
            world.read(copy.beat());
            copy.describe().ifPresent(world::read);
            world.run(Duration.ofMillis(500));
        }
    }

    @Test
    void keepsRegisteredProfileAndReportsSecondAgentOnce() {
        NodeProfile before = profile(1);
        sendReports(copyOf(1), 20);

        assertThat(profile(1)).isEqualTo(before);
        assertThat(world.isSteady(1)).isTrue();
        assertThat(world.count(EventKind.AGENT_REFUSED)).isEqualTo(1);
        assertThat(world.last(EventKind.AGENT_REFUSED).outcome().data())
                .containsEntry("reason", Reason.DUPLICATE_NODE.name());
        assertThat(world.last(EventKind.AGENT_REFUSED).outcome().details()).contains("A second agent");
    }

    @Test
    void registrationWaitsUntilOnlyOneAgentReports() {
        world.submit(new Request.Pause("maintenance", null));
        world.get(1).silent = true;
        world.get(2).upstream = null;
        world.get(3).upstream = null;
        world.run(Duration.ofSeconds(10));
        world.submit(new Request.RemoveCluster(true));
        sendReports(copyOf(2), 6);
        Request.Wish registration = new Request.RegisterPrimary(new NodeId(2));

        assertThat(world.check(registration))
                .isEqualTo(new Feasibility.NotYet(Reason.DUPLICATE_NODE, "two agents use node ID 2; stop one of them"));
        world.run(Duration.ofSeconds(15));
        assertThat(world.check(registration)).isInstanceOf(Feasibility.Possible.class);
    }

    /// Rule L4: otherwise another primary would be chosen while the first one accepts writes.
    @Test
    void secondAgentCannotReleaseLease() {
        ScriptedAgent copy = copyOf(1);
        copy.term = world.view().term();
        copy.crash();
        world.read(copy.beat());
        world.decide();

        assertThat(world.phase()).isInstanceOf(Phase.Steady.class);
    }

    @Test
    void secondAgentCannotReleaseLeaseAfterServiceRestart() {
        ScriptedAgent copy = copyOf(1);
        copy.term = world.view().term();
        copy.crash();
        world.restartService();
        world.read(copy.beat());
        world.decide();

        assertThat(world.phase()).isInstanceOf(Phase.Steady.class);
    }

    /// Rule F1: an agent that uses a dead primary's node ID does not prevent the failover.
    @Test
    void secondAgentDoesNotDelayFailover() {
        world.get(1).silent = true;
        ScriptedAgent copy = copyOf(1);
        for (int i = 0; i < 30 && !world.isSteady(2); i++) {
            world.read(copy.beat());
            world.run(Duration.ofMillis(500));
        }
        assertThat(world.isSteady(2)).isTrue();
    }

    @Test
    void replacesStandbyAgentAfterOneLeaseOfSilence() {
        world.get(3).silent = true;
        sendReports(copyOf(3), 1);
        assertThat(profile(3).installation()).isEqualTo("own-3");

        sendReports(copyOf(3), 20);
        assertThat(profile(3).installation()).isEqualTo("copy");
        assertThat(profile(3).election().location()).isEqualTo("elsewhere");
    }

    @Test
    void acceptsRestartedAgentImmediately() {
        world.get(1).installed("own-1", 2, "host-1").crash();
        world.read(world.get(1).beat());
        world.decide();

        assertThat(world.phase()).isInstanceOf(Phase.Freezing.class);
        assertThat(world.count(EventKind.AGENT_REFUSED)).isZero();
    }

    /// Restarts the agent of `node` with a new state directory and the same server, which is down.
    private void loseStateDirectory(World target, int node) {
        ScriptedAgent before = target.get(node);
        ScriptedAgent fresh = target.agent(node).installed("new-" + node, 1, "host-" + node + "-again");
        fresh.lsn = before.lsn;
        fresh.timeline = before.timeline;
    }

    /// No other node could end the lease with a promise or have extended it with a grant.
    @Test
    void singleNodeBecomesPrimaryAgainWithNewInstallation() {
        World alone = World.ofNodes(1);
        alone.get(1).installed("own-1", 1, "host-1");
        alone.run(Duration.ofSeconds(2));
        loseStateDirectory(alone, 1);

        assertThat(alone.runUntil(
                        () -> alone.isSteady(1)
                                && alone.get(1).isPrimary()
                                && alone.get(1).term.equals(new Term(2)),
                        Duration.ofSeconds(20)))
                .isTrue();
    }

    @Test
    void electsPrimaryWhenAllInstallationsAreNew() {
        for (int node = 1; node <= 3; node++) {
            loseStateDirectory(world, node);
        }
        assertThat(world.runUntil(
                        () -> world.phase() instanceof Phase.Steady
                                && world.view().term().equals(new Term(2)),
                        Duration.ofSeconds(20)))
                .isTrue();
        assertThat(world.runUntil(
                        () -> world.view().members().stream()
                                .allMatch(member -> ("new-" + member.node())
                                        .equals(member.profile().installation())),
                        Duration.ofSeconds(20)))
                .isTrue();
    }

    /// A standby with priority 0 is never asked for a grant and cannot take over.
    @Test
    void acceptsNewInstallationOfPrimaryWithoutElectableStandby() {
        world.get(2).election(0, "default", true).installed("own-2", 1, "host-2");
        world.get(3).election(0, "default", true).installed("own-3", 1, "host-3");
        assertThat(world.runUntil(
                        () -> world.view().members().stream()
                                        .filter(ClusterView.Member::electable)
                                        .count()
                                == 1,
                        Duration.ofSeconds(20)))
                .isTrue();
        world.run(Duration.ofSeconds(1));
        loseStateDirectory(world, 1);

        assertThat(world.runUntil(
                        () -> world.isSteady(1) && world.view().term().equals(new Term(2)), Duration.ofSeconds(20)))
                .isTrue();
    }

    /// The operator follows the advice to start the old primary, but its agent has lost the state directory.
    @Test
    void oldPrimaryWithMoreWalMayReturnWithNewInstallation() {
        world.get(1).lsn += 5_000;
        world.run(Duration.ofSeconds(1));
        world.get(1).silent = true;
        assertThat(world.runUntil(() -> world.phase() instanceof Phase.Halted, Duration.ofSeconds(20)))
                .isTrue();

        loseStateDirectory(world, 1);
        assertThat(world.runUntil(() -> world.isSteady(1), Duration.ofSeconds(30)))
                .isTrue();
    }

    /// The primary's host was restored from an older backup, so the standbys have the most WAL. They are still
    /// behind its last known position by more than the lag limit, so an operator must accept the loss.
    @Test
    void doesNotPreferPrimaryRestoredFromBackup() {
        world.get(1).lsn += 5_000;
        world.run(Duration.ofSeconds(1));
        world.get(1).silent = true;
        assertThat(world.runUntil(() -> world.phase() instanceof Phase.Halted, Duration.ofSeconds(20)))
                .isTrue();

        loseStateDirectory(world, 1);
        world.get(1).lsn = 0x1000000;
        world.run(Duration.ofMinutes(2));
        assertThat(world.phase()).isInstanceOf(Phase.Halted.class);
        world.submit(new Request.AcceptLoss(null));
        assertThat(world.runUntil(() -> world.isSteady(2), Duration.ofSeconds(10)))
                .isTrue();
        assertThat(world.logged(Decision.Promote.class).stream()
                        .filter(promote -> promote.term().isAbove(new Term(1)))
                        .map(Decision.Promote::node))
                .containsOnly(new NodeId(2));
    }

    /// The original agents may still be running without Kafka. Their primary keeps its lease through grants that no
    /// copy has revoked.
    @Test
    void copiesOnOtherHostsCannotElectPrimary() {
        for (int node = 1; node <= 3; node++) {
            world.get(node).silent = true;
        }
        for (int i = 0; i < 40; i++) {
            for (int node = 1; node <= 3; node++) {
                ScriptedAgent copy = copyOf(node);
                // a copy is not reachable at its advertised address, so it reports no installation
                copy.profile = withoutInstallation(copy.profile);
                world.read(copy.beat());
                copy.describe().ifPresent(world::read);
            }
            world.run(Duration.ofMillis(500));
        }
        assertThat(world.view().primary()).contains(new NodeId(1));
        assertThat(profile(2).installation()).isEqualTo("own-2");
    }

    private static NodeProfile withoutInstallation(NodeProfile profile) {
        return new NodeProfile(
                profile.name(),
                profile.kind(),
                profile.election(),
                profile.address(),
                new NodeProfile.Software("test", 150000));
    }

    /// After a rolled-back upgrade, agents of the older version report no installation.
    @Test
    void acceptsAgentWithoutInstallation() {
        ScriptedAgent older = world.get(1);
        older.boot = "boot-of-an-older-agent";
        older.profile = withoutInstallation(older.profile);
        world.run(Duration.ofSeconds(10));

        assertThat(world.isSteady(1)).isTrue();
        assertThat(world.view().term()).isEqualTo(new Term(1));
        older.crash();
        assertThat(world.runUntil(() -> world.isSteady(2), Duration.ofSeconds(2)))
                .as("its release takes effect immediately")
                .isTrue();
    }

    /// The second event needs a new ID, or consumers drop it as a duplicate.
    @Test
    void reportsLaterCopyInNewEvent() {
        sendReports(copyOf(1), 3);
        world.run(Duration.ofSeconds(30));
        ScriptedAgent another = copyOf(1).installed("another-copy", 1, "a-third-host");
        sendReports(another, 3);

        assertThat(world.events.stream()
                        .filter(event -> event.subject().kind().equals(EventKind.AGENT_REFUSED.wireName()))
                        .map(ClusterEvent::id)
                        .distinct())
                .hasSize(2);
    }

    /// A machine cloned with its state directory has the same installation and a different host boot ID.
    @Test
    void clonedMachineCannotReleaseLeaseWhileOriginalRuns() {
        ScriptedAgent clone = new ScriptedAgent(world.cluster, 1).installed("own-1", 2, "host-1-cloned");
        clone.term = world.view().term();
        clone.fenced = Term.highest(clone.term, new Term(99));
        sendReports(clone, 10);

        assertThat(world.isSteady(1)).isTrue();
        assertThat(world.count(EventKind.AGENT_REFUSED)).isEqualTo(1);
    }
}
