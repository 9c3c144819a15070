package io.pgbaton.agent.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.id.Term;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Node 1 is the primary of three nodes.
class ValidationCommandTest {

    private static final ClusterView VIEW = Situations.view(3, 5, 1, new Phase.Steady());

    private static String filled(String template) {
        return new ValidationCommand(template, new NodeId(2), "n$2").expand(VIEW, 1);
    }

    @Test
    void expandsRepmgrPlaceholders() {
        assertThat(filled("check %n '%a' %v/%u of %t")).isEqualTo("check 2 'n$2' 1/2 of 3");
        assertThat(filled("date +%%H; echo 100%")).isEqualTo("date +%H; echo 100%");
    }

    @Test
    void onlySwitchoverElectionCountsAsRequested() {
        Phase.Switchover switchover = new Phase.Switchover(new RequestId("r"), null);
        assertThat(ValidationCommand.isOperatorRequested(freezing(Reason.SWITCHOVER_REQUESTED, switchover)))
                .isTrue();
        assertThat(ValidationCommand.isOperatorRequested(freezing(Reason.PRIMARY_SILENT, switchover)))
                .isFalse();
        assertThat(ValidationCommand.isOperatorRequested(freezing(Reason.PRIMARY_SILENT, null)))
                .isFalse();
    }

    private static Phase freezing(Reason cause, Phase.@Nullable Switchover switchover) {
        return new Phase.Freezing(new Term(4), cause, true, switchover);
    }
}
