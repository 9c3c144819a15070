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

class ReinitRulesTest {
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
        assertThat(ReinitRules.objection(REQUESTED.log(), COMMAND, () -> false)).isEmpty();
        assertThat(List.of(REQUESTED.freezing(5, 1, 6), REQUESTED.steady(6, 2), REQUESTED.steady(6, 3)))
                .allMatch(later ->
                        ReinitRules.objection(later.log(), COMMAND, () -> false).isPresent());
    }

    @Test
    void continuesWhileElectionKeepsTheSource() {
        assertThat(List.of(REQUESTED.freezing(5, 1, 6), REQUESTED.steady(6, 1)))
                .allMatch(later ->
                        ReinitRules.objection(later.log(), COMMAND, () -> true).isEmpty());
        assertThat(ReinitRules.objection(REQUESTED.steady(6, 3).log(), COMMAND, () -> true))
                .isPresent();
    }
}
