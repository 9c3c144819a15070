package io.pgbaton.agent.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.request.CloneOptions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CopyRulesTest {
    private static final CloneOptions REPLACE = CloneOptions.NONE.replacing(true);
    private static final Decision.Clone COMMAND =
            new Decision.Clone(Situations.CLUSTER, 1, new Term(5), Situations.ME, new NodeId(1), REPLACE, null);
    private static final Situations REQUESTED =
            Situations.atTerm(5).steady(5, 1).withDecision(COMMAND);

    @ParameterizedTest
    @EnumSource(ServerState.class)
    void runsInEveryStateDespiteLaterCommands(ServerState state) {
        Decision follow = new Decision.Follow(Situations.CLUSTER, 1, new Term(5), Situations.ME, new NodeId(1));

        assertThat(REQUESTED.withDecision(follow).serverIs(state, Role.STANDBY).next())
                .isEqualTo(new Move.Clone(new NodeId(1), REPLACE, null));
    }

    @Test
    void objectsOncePrimaryOfRequestIsInDoubt() {
        assertThat(CopyRules.objection(REQUESTED.log(), COMMAND, _ -> false)).isEmpty();
        assertThat(List.of(REQUESTED.freezing(5, 1, 6), REQUESTED.steady(6, 2), REQUESTED.steady(6, 3)))
                .allMatch(later ->
                        CopyRules.objection(later.log(), COMMAND, _ -> false).isPresent());
    }

    @Test
    void copyEndsOnlyWhenItsSourceHasLostItsRole() {
        DecisionLog steady = REQUESTED.log();
        DecisionLog electing = REQUESTED.freezing(5, 1, 6).log();
        DecisionLog replaced = REQUESTED.steady(6, 3).log();
        NodeId first = new NodeId(1);

        assertThat(CopyRules.continues(steady, first, _ -> false)).isTrue();
        assertThat(CopyRules.continues(electing, first, Role.PRIMARY::equals)).isTrue();
        assertThat(CopyRules.continues(electing, new NodeId(3), Role.STANDBY::equals))
                .isTrue();
        assertThat(CopyRules.continues(electing, first, _ -> false)).isFalse();
        assertThat(CopyRules.continues(replaced, first, _ -> false)).isFalse();
        assertThat(CopyRules.continues(replaced, first, Role.PRIMARY::equals)).isFalse();
    }

    @Test
    void continuesWhileElectionKeepsTheSource() {
        assertThat(List.of(REQUESTED.freezing(5, 1, 6), REQUESTED.steady(6, 1)))
                .allMatch(later ->
                        CopyRules.objection(later.log(), COMMAND, _ -> true).isEmpty());
        assertThat(CopyRules.objection(REQUESTED.steady(6, 3).log(), COMMAND, _ -> true))
                .isPresent();
    }
}
