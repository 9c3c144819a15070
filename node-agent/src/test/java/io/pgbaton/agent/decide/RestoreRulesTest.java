package io.pgbaton.agent.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests the moves of a node in a point-in-time recovery (rule C1).
class RestoreRulesTest {

    private static final Situations STANDBY = Situations.atTerm(5).steady(5, 1);

    private static Move whileRestoring(Situations node, ServerState state) {
        return node.server(new MoveSituation.Server(
                        state, Role.STANDBY, Situations.SYSTEM, MoveSituation.Upstream.NONE, true, true))
                .next();
    }

    @Test
    void startsWithoutUpstream() {
        assertThat(whileRestoring(STANDBY, ServerState.CRASHED)).isEqualTo(new Move.Start(new Move.NoUpstream()));
    }

    @Test
    void doesNotFollowPrimary() {
        assertThat(STANDBY.next()).isInstanceOf(Move.Follow.class);
        assertThat(whileRestoring(STANDBY, ServerState.RUNNING)).isInstanceOf(Move.Stay.class);
    }

    @Test
    void doesNotOfferItsPositionInElection() {
        Situations electing = STANDBY.freezing(5, 1, 6);

        assertThat(electing.next()).isInstanceOf(Move.Freeze.class);
        assertThat(whileRestoring(electing, ServerState.RUNNING)).isInstanceOf(Move.Stay.class);
    }

    @Test
    void restoredPrimaryReleasesItsTermFirst() {
        Situations primary = Situations.atTerm(5).steady(5, 2);

        assertThat(whileRestoring(primary, ServerState.CRASHED)).isInstanceOf(Move.Fence.class);
        assertThat(whileRestoring(primary, ServerState.RUNNING)).isInstanceOf(Move.Fence.class);
    }

    @Test
    void isPromotedOnlyByRegistration() {
        Phase registering = new Phase.Promoting(null, Reason.PRIMARY_REGISTERED, null);
        Situations registered = STANDBY.withDecision(new Decision.ViewChanged(
                        Situations.view(2, 6, 2, registering), 1, Reason.PRIMARY_REGISTERED, ""))
                .promoteMe(6);
        ClusterView.Reign afterElection = new ClusterView.Reign(
                new Term(6),
                Situations.ME,
                Situations.SYSTEM,
                null,
                List.of(),
                new ClusterView.Held(new NodeId(1), new Term(5)));
        ClusterView chosen = new ClusterView(
                Situations.CLUSTER,
                2,
                afterElection,
                new Phase.Promoting(new NodeId(1), Reason.FURTHEST_LSN, null),
                STANDBY.log().view().members());
        Situations elected = STANDBY.withDecision(new Decision.ViewChanged(chosen, 1, Reason.FURTHEST_LSN, ""))
                .promoteMe(6);

        assertThat(whileRestoring(registered, ServerState.RUNNING)).isInstanceOf(Move.Promote.class);
        assertThat(elected.next()).isInstanceOf(Move.Promote.class);
        assertThat(whileRestoring(elected, ServerState.RUNNING)).isInstanceOf(Move.Stay.class);
    }
}
