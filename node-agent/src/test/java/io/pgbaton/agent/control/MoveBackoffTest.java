package io.pgbaton.agent.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.agent.decide.Move;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import org.junit.jupiter.api.Test;

class MoveBackoffTest {

    private static final Move REJOIN = new Move.Rejoin(new NodeId(1), true);

    @Test
    void reportsThirdFailureAsPersistentAndSuppressesLaterOnes() {
        MoveBackoff attempts = new MoveBackoff();
        attempts.failed(REJOIN, 0);
        assertThat(attempts.reporting()).isEqualTo(MoveBackoff.Reporting.WARN);
        attempts.failed(REJOIN, 0);
        attempts.failed(REJOIN, 0);
        assertThat(attempts.reporting()).isEqualTo(MoveBackoff.Reporting.WARN_AND_EMIT_EVENT);
        attempts.failed(REJOIN, 0);
        assertThat(attempts.reporting()).isEqualTo(MoveBackoff.Reporting.DEBUG_ONLY);
        attempts.succeeded();
        attempts.failed(REJOIN, 0);
        assertThat(attempts.reporting()).isEqualTo(MoveBackoff.Reporting.WARN);
    }

    @Test
    void repeatedFreezeDoesNotResetFailureCount() {
        MoveBackoff attempts = new MoveBackoff();
        Decision.Freeze election = new Decision.Freeze(new ClusterId("orders"), 1, new Term(3), true);
        for (int asked = 1; asked <= 4; asked++) {
            Move.Freeze move = new Move.Freeze(election, asked);
            assertThat(attempts.waitMillis(move, 1, asked * 1_000_000_000L)).isZero();
            attempts.failed(move, asked * 1_000_000_000L);
        }
        assertThat(attempts.reporting()).isEqualTo(MoveBackoff.Reporting.DEBUG_ONLY);
    }

    @Test
    void backoffGrowsToThirtySeconds() {
        MoveBackoff attempts = new MoveBackoff();
        long wait = 0;
        for (int i = 0; i < 20; i++) {
            wait = attempts.failed(REJOIN, 0);
        }
        assertThat(wait).isEqualTo(30_000);
    }

    @Test
    void reportsEachCauseOnceUntilReset() {
        MoveBackoff attempts = new MoveBackoff();
        assertThat(attempts.isNewCause(REJOIN, "no WAL from 0/3000000 onward")).isTrue();
        assertThat(attempts.isNewCause(REJOIN, "no WAL from 0/4000000 onward")).isFalse();
        assertThat(attempts.isNewCause(REJOIN, "the disk is full")).isTrue();
        attempts.resetReportedCauses();
        assertThat(attempts.isNewCause(REJOIN, "no WAL from 0/4000000 onward")).isTrue();
    }
}
