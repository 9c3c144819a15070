package io.pgbaton.failover.decide.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.request.ServiceAction;
import io.pgbaton.failover.decide.membership.SynchronousSetTest;
import io.pgbaton.failover.decide.state.FailoverEvent;
import io.pgbaton.failover.decide.state.SynchronousRules;
import io.pgbaton.failover.script.World;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Re-registration and removal (rules C1, C2), in a cluster of three nodes whose primary is n1.
class LifecycleRequestsTest {

    private static final NodeId N1 = new NodeId(1);
    private static final NodeId N2 = new NodeId(2);
    private static final NodeId N3 = new NodeId(3);
    private static final SystemId UPGRADED = new SystemId("7500000000000000001");
    private static final Duration SETTLE_TIME = Duration.ofSeconds(5);
    private static final Duration LONG = Duration.ofSeconds(20);

    private World world = World.ofNodes(3);

    private RequestId submit(Request.Wish wish) {
        RequestId id = world.submit(wish);
        world.run(SETTLE_TIME);
        return id;
    }

    private void stopPrimary() {
        submit(new Request.Pause("maintenance", null));
        world.get(1).crash();
        world.get(1).ignoresCommands = true;
        world.run(SETTLE_TIME);
    }

    private void restore(int node, Reason progress) {
        world.get(node).startAsStandby();
        world.get(node).ignoresCommands = false;
        world.get(node).upstream = null;
        world.get(node).restore = progress;
        world.run(Duration.ofSeconds(1));
    }

    @Test
    void restoredPrimaryDoesNotResumeBeforeItsProgressIsReported() {
        stopPrimary();
        world.get(1).restoreRequested = true;
        world.get(1).startAsStandby();
        world.run(SETTLE_TIME);

        assertThat(world.phase()).isInstanceOf(Phase.Steady.class);
        assertThat(world.view().term()).isEqualTo(new Term(1));
    }

    private String obstacle(Request.Wish wish) {
        return switch (world.check(wish)) {
            case Feasibility.Refused refused -> "refused: " + refused.why();
            case Feasibility.NotYet notYet -> "not yet: " + notYet.missing();
            case Feasibility.Possible _ -> "none";
        };
    }

    private static List<Request.Wish> requests(boolean confirmed) {
        return List.of(new Request.ReregisterPrimary(N2, confirmed), new Request.RemoveCluster(confirmed));
    }

    @Test
    void refusesWhilePrimaryRunsEvenIfConfirmed() {
        restore(2, Reason.RESTORE_COMPLETE);

        assertThat(requests(true))
                .extracting(this::obstacle)
                .allMatch(text -> text.startsWith("refused") && text.contains("n1 is running"));
    }

    @Test
    void silentPrimaryNeedsConfirmationThatNoStandbyContradicts() {
        submit(new Request.Pause("maintenance", null));
        restore(2, Reason.RESTORE_COMPLETE);
        world.get(1).silent = true;
        world.run(SETTLE_TIME);

        assertThat(requests(false)).extracting(this::obstacle).allMatch(text -> text.contains("--unreachable-stopped"));
        assertThat(requests(true))
                .extracting(this::obstacle)
                .containsOnly("not yet: primary n1 is not stopped: n3 is streaming from it");

        world.get(3).upstream = null;
        world.run(SETTLE_TIME);
        assertThat(requests(true)).extracting(this::obstacle).containsOnly("none");
    }

    @Test
    void confirmationDoesNotCoverNewerPrimary() {
        world.get(1).silent = true;
        world.run(Duration.ofSeconds(1));
        world.get(1).crash();
        world.read(world.get(1).beat());
        world.get(2).promotes = false;
        RequestId request = world.submit(new Request.ReregisterPrimary(N3, true));
        world.run(SETTLE_TIME);

        assertThat(world.resultOf(request).outcome().details()).contains("the primary has changed");
    }

    @Test
    void registersOnlyNodeAtItsTargetOrWithNewSystemIdentifier() {
        stopPrimary();
        Request.Wish wish = new Request.ReregisterPrimary(N2, null);
        assertThat(obstacle(wish)).contains("neither reached a recovery target nor a new system identifier");

        restore(2, Reason.RESTORE_IN_PROGRESS);
        assertThat(obstacle(wish)).isEqualTo("not yet: n2 has not reached its recovery target yet");

        restore(2, Reason.RESTORE_COMPLETE);
        assertThat(obstacle(new Request.RegisterPrimary(N2))).contains("use --force");
        assertThat(world.check(wish))
                .isEqualTo(Feasibility.possible(
                        "promote n2 at its recovery target under term 2",
                        "rewind or clone the standbys, which discards all later transactions"));

        world.get(2).state = ServerState.STOPPED;
        world.read(world.get(2).beat());
        assertThat(obstacle(wish)).as("the description is outdated").startsWith("not yet");
    }

    @Test
    void dryRunsChangeNothing() {
        stopPrimary();
        restore(2, Reason.RESTORE_COMPLETE);
        ClusterView before = world.view();

        for (Request.Wish wish : requests(false)) {
            RequestId id = new RequestId(wish.getClass().getSimpleName());
            world.read(new FailoverEvent.RequestRead(
                    new Request(id, world.cluster, new Request.Asked("alice", world.now(), true), wish)));
            world.run(SETTLE_TIME);
            assertThat(world.resultOf(id).outcome().details()).contains("requested a dry run");
        }

        assertThat(world.view()).isEqualTo(before);
    }

    @Test
    void newSystemKeepsPauseAndLabelsButAdmitsNoOldStandby() {
        submit(new Request.LabelCluster(Map.of("team", "payments"), List.of()));
        stopPrimary();
        world.get(2).system = UPGRADED;
        world.run(SETTLE_TIME);

        RequestId request = submit(new Request.ReregisterPrimary(N2, null));

        assertThat(world.resultOf(request).knownKind()).contains(EventKind.PRIMARY_REGISTER);
        assertThat(world.isSteady(2)).isTrue();
        assertThat(world.view().reign().systemId()).isEqualTo(UPGRADED);
        assertThat(world.view().members()).extracting(ClusterView.Member::node).containsExactly(N2);
        assertThat(world.view().policy().paused()).isPresent();
        assertThat(world.view().labels()).containsEntry("team", "payments");
    }

    @Test
    void registrationBlocksCommitsInStrictMode() {
        world = SynchronousSetTest.world(3, SynchronousRules.Mode.STRICT, 1);
        stopPrimary();
        world.get(2).silent = true;
        world.get(3).silent = true;
        restore(1, Reason.RESTORE_COMPLETE);

        submit(new Request.ReregisterPrimary(N1, null));

        assertThat(world.last(EventKind.REQUEST_ACCEPTED).outcome().details()).contains("commits block");
        assertThat(world.view().policy().commitsWaitFor()).contains(new ClusterPolicy.Synchronous(1, List.of(N1)));
    }

    @Test
    void registrationEmptiesSynchronousSet() {
        world = SynchronousSetTest.world(3, SynchronousRules.Mode.ON, 1);
        stopPrimary();
        world.get(2).silent = true;
        world.get(3).silent = true;
        restore(1, Reason.RESTORE_COMPLETE);

        submit(new Request.ReregisterPrimary(N1, null));

        assertThat(world.last(EventKind.REQUEST_ACCEPTED).outcome().details()).contains("warning: commits do not wait");
        assertThat(world.view().policy().commitsWaitFor()).contains(new ClusterPolicy.Synchronous(0, List.of()));
        assertThat(world.count(EventKind.SYNCHRONOUS_DEGRADED)).isEqualTo(1);
    }

    @Test
    void synchronousSetOfDiscardedHistoryDoesNotBlockFailover() {
        world = SynchronousSetTest.world(3, SynchronousRules.Mode.ON, 1);
        stopPrimary();
        restore(2, Reason.RESTORE_COMPLETE);
        world.get(2).attached = List.of();
        submit(new Request.ReregisterPrimary(N2, null));
        submit(new Request.Resume());

        assertThat(world.whatIf(2).outcome().primary()).isEqualTo(N3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void failsRequestOfOpenElection(boolean remove) {
        restore(2, Reason.RESTORE_COMPLETE);
        world.get(3).silent = true;
        stopPrimary();
        RequestId open = submit(new Request.AcceptLoss(null));
        assertThat(world.phase()).isInstanceOf(Phase.Freezing.class);

        submit(remove ? new Request.RemoveCluster(null) : new Request.ReregisterPrimary(N2, null));

        assertThat(world.resultOf(open).knownKind()).contains(EventKind.REQUEST_FAILED);
    }

    @Test
    void removalCancelsScheduledSwitchoverAndSurvivesServiceRestart() {
        RequestId planned = submit(new Request.Switchover(N2, null, world.now().plusSeconds(3600)));
        stopPrimary();
        ClusterView.Reign before = world.view().reign();

        RequestId removal = submit(new Request.RemoveCluster(null));
        world.restartService();
        world.run(LONG);

        assertThat(world.resultOf(removal).knownKind()).contains(EventKind.CLUSTER_REMOVED);
        assertThat(world.resultOf(planned).outcome().details()).contains("will not run: alice removed the cluster");
        assertThat(world.view().wasRemoved()).isTrue();
        assertThat(world.view().members()).isEmpty();
        assertThat(world.view().policy()).isEqualTo(ClusterPolicy.NONE);
        assertThat(world.view().term()).isEqualTo(before.term().next());
        assertThat(world.view().reign().opened()).isNotEmpty().isEqualTo(before.opened());
        assertThat(world.whatIf(1).outcome().failsOver()).isFalse();
        assertThat(obstacle(new Request.RemoveCluster(null))).isEqualTo("refused: the cluster is not registered");
    }

    @Test
    void nodeThatWasStoppedBeforeRemovalCanBeStartedAndRegistered() {
        submit(new Request.ServeNode(N3, ServiceAction.STOP));
        stopPrimary();
        submit(new Request.RemoveCluster(null));

        submit(new Request.ServeNode(N3, ServiceAction.START));
        submit(new Request.RegisterPrimary(N3));

        assertThat(world.isSteady(3)).isTrue();
        assertThat(world.view().term()).isEqualTo(new Term(3));
    }
}
