package io.pgbaton.agent.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.agent.state.DecisionLogState;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.request.CloneOptions;
import io.pgbaton.contracts.request.ServiceAction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DecisionLogTest {

    private static final DecisionLog AT_THREE =
            DecisionLog.unread(Situations.CLUSTER, Situations.ME).read(view(2, 3, 5, 1));

    private static Decision view(long basedOn, long version, long term, int primary) {
        return new Decision.ViewChanged(
                Situations.view(version, term, primary, new Phase.Steady()), basedOn, Reason.NODE_CHANGED, "");
    }

    @Test
    void canStartReadingMidLog() {
        assertThat(AT_THREE.view().version()).isEqualTo(3);
    }

    @Test
    void firstViewBasedOnSameVersionWins() {
        DecisionLog both = AT_THREE.read(view(3, 4, 6, 2)).read(view(3, 4, 6, 3));
        assertThat(both.view().primary()).contains(new NodeId(2));
        assertThat(both.ignored()).isEqualTo(1);
    }

    @Test
    void dailyRewriteOfViewChangesNothing() {
        assertThat(AT_THREE.read(view(2, 3, 5, 1)).view()).isEqualTo(AT_THREE.view());
    }

    @Test
    void ignoresViewOfOlderTerm() {
        assertThat(AT_THREE.read(view(3, 4, 4, 2)).view()).isEqualTo(AT_THREE.view());
    }

    @Test
    void ignoresCommandBasedOnOldVersion() {
        Decision late = new Decision.Promote(Situations.CLUSTER, 2, new Term(5), Situations.ME, null);
        assertThat(AT_THREE.read(late).orders()).isEqualTo(PendingCommands.NONE);
        assertThat(AT_THREE.read(late).ignored()).isEqualTo(1);
    }

    @Test
    void ignoresCommandForAnotherNodeOrCluster() {
        Decision other = new Decision.Promote(Situations.CLUSTER, 3, new Term(5), new NodeId(3), null);
        Decision foreign = new Decision.Promote(new ClusterId("billing"), 3, new Term(5), Situations.ME, null);
        assertThat(AT_THREE.read(other).read(foreign)).isEqualTo(AT_THREE);
    }

    @Test
    void commandSurvivesNewViewOnlyInSameTerm() {
        DecisionLog withCommand =
                AT_THREE.read(new Decision.Follow(Situations.CLUSTER, 3, new Term(5), Situations.ME, new NodeId(1)));
        assertThat(withCommand.read(view(3, 4, 5, 1)).orders().pending(Decision.Follow.class))
                .isPresent();
        assertThat(withCommand.read(view(3, 4, 6, 1)).orders().pending(Decision.Follow.class))
                .isEmpty();
    }

    @Test
    void dropsFenceOfAbandonedSwitchover() {
        DecisionLog withCommand = AT_THREE.read(new Decision.Fence(Situations.CLUSTER, 3, new Term(5), Situations.ME));
        assertThat(withCommand.orders().pending(Decision.Fence.class)).isPresent();
        assertThat(withCommand.read(view(3, 4, 5, 1)).orders().pending(Decision.Fence.class))
                .isEmpty();
    }

    @Test
    void runsServiceActionOnlyOnce() {
        Decision.Serve reload = new Decision.Serve(
                Situations.CLUSTER,
                3,
                new Term(5),
                Situations.ME,
                new Decision.Service(ServiceAction.RELOAD, new RequestId("r1")));
        DecisionLog withCommand = AT_THREE.read(reload);
        assertThat(withCommand.orders().serve()).isEqualTo(reload);
        assertThat(withCommand.served(reload).orders().serve()).isNull();

        DecisionLogState earlierRun = new DecisionLogState(AT_THREE);
        earlierRun.read(reload);
        earlierRun.caughtUp("boot");
        assertThat(earlierRun.log().orders().serve()).isNull();
        earlierRun.read(reload);
        earlierRun.caughtUp("boot");
        assertThat(earlierRun.log().orders().serve()).isEqualTo(reload);
    }

    @ParameterizedTest
    @CsvSource({"this process, true", "earlier process, false"})
    void commandsReadWhileCatchingUpRunOnlyInTheProcessThatTheyName(String boot, boolean kept) {
        RequestId request = new RequestId("r1");
        DecisionLogState state = new DecisionLogState(AT_THREE);
        state.read(new Decision.Serve(
                Situations.CLUSTER,
                3,
                new Term(5),
                Situations.ME,
                new Decision.Service(ServiceAction.RESTART, request, boot)));
        state.read(new Decision.Clone(
                Situations.CLUSTER,
                3,
                new Term(5),
                Situations.ME,
                new NodeId(9),
                CloneOptions.NONE.replacing(true),
                request,
                boot));

        state.caughtUp("this process");

        assertThat(state.log().orders().serve() != null).isEqualTo(kept);
        assertThat(state.takeReinit().isPresent()).isEqualTo(kept);
    }

    @Test
    void electionIsOpenOnlyInFreezingPhase() {
        Phase.Freezing freezing = new Phase.Freezing(new Term(6), Reason.PRIMARY_SILENT, false, null);
        DecisionLog open = AT_THREE.read(
                        new Decision.ViewChanged(Situations.view(4, 5, 1, freezing), 3, Reason.PRIMARY_SILENT, ""))
                .read(new Decision.Freeze(Situations.CLUSTER, 4, new Term(6), false));
        assertThat(open.orders().openElection()).isPresent();
        assertThat(open.read(view(4, 5, 6, 1)).orders().openElection()).isEmpty();
    }

    @Test
    void o4IgnoresFreezeOfLosingView() {
        Phase.Freezing freezing = new Phase.Freezing(new Term(6), Reason.PRIMARY_SILENT, false, null);
        Phase.Freezing loser = new Phase.Freezing(new Term(7), Reason.PRIMARY_SILENT, false, null);
        DecisionLog both = AT_THREE.read(
                        new Decision.ViewChanged(Situations.view(4, 5, 1, freezing), 3, Reason.PRIMARY_SILENT, ""))
                .read(new Decision.Freeze(Situations.CLUSTER, 4, new Term(6), false))
                .read(new Decision.ViewChanged(Situations.view(4, 5, 1, loser), 3, Reason.PRIMARY_SILENT, ""))
                .read(new Decision.Freeze(Situations.CLUSTER, 4, new Term(7), false));
        assertThat(both.orders().openElection())
                .map(Decision.Freeze::term)
                .as("a node that promised the losing view's term could never promise the open one")
                .contains(new Term(6));
    }

    @Test
    void unregisteredNodeStreamsFromPrimary() {
        DecisionLog unregistered =
                DecisionLog.unread(Situations.CLUSTER, new NodeId(9)).read(view(2, 3, 5, 1));
        assertThat(unregistered.upstream()).contains(new NodeId(1));
    }

    @Test
    void l1cClaimIsValidOnlyForCurrentPrimaryAndTermWithoutElection() {
        assertThat(AT_THREE.upholds(claim(5, 1))).isTrue();
        assertThat(AT_THREE.upholds(claim(5, 2))).isFalse();
        assertThat(AT_THREE.upholds(claim(4, 1))).isFalse();
        assertThat(AT_THREE.upholds(claim(6, 1))).isFalse();
        DecisionLog freezing = AT_THREE.read(new Decision.ViewChanged(
                Situations.view(4, 5, 1, new Phase.Freezing(new Term(6), Reason.PRIMARY_SILENT, false, null)),
                3,
                Reason.PRIMARY_SILENT,
                ""));
        assertThat(freezing.upholds(claim(5, 1))).isFalse();
        DecisionLog promoting = freezing.read(new Decision.ViewChanged(
                Situations.view(5, 6, 2, new Phase.Promoting(new NodeId(1), Reason.FURTHEST_LSN, null)),
                4,
                Reason.FURTHEST_LSN,
                ""));
        assertThat(promoting.upholds(claim(6, 2))).isTrue();
        assertThat(promoting.upholds(claim(5, 1))).isFalse();
    }

    @Test
    void l1cClaimDoesNotChangeView() {
        assertThat(AT_THREE.read(claim(5, 1))).isEqualTo(AT_THREE);
    }

    private static Decision.Claim claim(long term, int node) {
        return new Decision.Claim(Situations.CLUSTER, 3, new Term(term), new NodeId(node), "n");
    }
}
