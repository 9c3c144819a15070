package io.pgbaton.agent.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Node 1 is the primary of three nodes.
class RetentionRulesTest {
    private static final ClusterView STEADY = Situations.view(3, 5, 1, new Phase.Steady());
    private static final NodeId PRIMARY = new NodeId(1);
    private static final NodeId STANDBY = new NodeId(2);
    private static final List<String> ALL = List.of("n2:streaming", "n3:streaming");

    @Test
    void r3PrimaryRetainsWalIfBusyOrStandbyIsNotStreaming() {
        assertThat(RetentionRules.isNeeded(STEADY, PRIMARY, ALL, false)).isFalse();
        assertThat(RetentionRules.isNeeded(STEADY, PRIMARY, ALL, true)).isTrue();
        assertThat(RetentionRules.isNeeded(STEADY, PRIMARY, List.of("n2:streaming", "n3:catchup"), false))
                .isTrue();
    }

    @Test
    void r3StandbyWithoutDownstreamRetainsWalOnlyAsCandidate() {
        Phase election = new Phase.Freezing(new Term(6), Reason.PRIMARY_SILENT, false, null);

        assertThat(RetentionRules.isNeeded(STEADY, STANDBY, List.of(), true)).isFalse();
        assertThat(RetentionRules.isNeeded(Situations.view(3, 5, 1, election), STANDBY, List.of(), false))
                .isTrue();
    }

    @Test
    void r3LimitShrinksWithFreeSpace() {
        assertThat(RetentionRules.limit(100, 300, -1)).isEqualTo(100);
        assertThat(RetentionRules.limit(100, 0, -1)).isEqualTo(25);
        assertThat(RetentionRules.limit(100, 300, 40)).isEqualTo(40);
    }

    @Test
    void r3SlotFollowsSlowestStandbyWithinLimit() {
        assertThat(advance(1000, Map.of("n2", new Lsn(900), "n3", new Lsn(300))))
                .isEqualTo(300);
        assertThat(advance(1000, Map.of("n2", new Lsn(900), "n3", new Lsn(50)))).isEqualTo(100);
        assertThat(advance(1000, Map.of("n2", new Lsn(900)))).isEqualTo(100);
        assertThat(advance(200, Map.of("n2", new Lsn(900)))).isEqualTo(700);
    }

    private static long advance(long limit, Map<String, Lsn> flushed) {
        return RetentionRules.advance(new Lsn(100), new Lsn(900), limit, List.of("n2", "n3"), flushed)
                .bytes();
    }
}
