package io.pgbaton.agent.rejoin;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.agent.decide.RepairAttempts;
import io.pgbaton.agent.state.RepairAttemptsFile;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.id.Term;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RejoinAttemptsTest {

    private static final RequestId REQUEST = new RequestId("a");

    @TempDir
    Path state;

    private Term term = new Term(3);

    private RejoinAttempts attempts() {
        return new RejoinAttempts(state, () -> term);
    }

    @Test
    void startedCloneCountsAcrossAgentRestarts() {
        attempts().cloning();
        RejoinAttempts next = attempts();
        assertThat(next.tried().clones()).isEqualTo(1);
        assertThat(next.millisSinceClone()).isBetween(0L, 60_000L);

        next.cloneFailed(true, "the network broke");
        assertThat(next.tried().clones()).isEqualTo(1);
        assertThat(next.lastFailure()).isEqualTo(" (last failure: the network broke)");
    }

    @Test
    void cloneThatNeverStartedDoesNotCount() {
        RejoinAttempts attempts = attempts();
        attempts.cloneFailed(false, "no connection");
        assertThat(attempts.tried()).isEqualTo(RepairAttempts.NOTHING);
        assertThat(attempts.millisSinceClone()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void newTermOrNewRequestEndsClonePause() {
        RejoinAttempts attempts = attempts();
        attempts.requested(REQUEST);
        attempts.cloning();
        RejoinAttempts next = attempts();
        next.requested(REQUEST);
        assertThat(next.millisSinceClone()).isLessThan(Long.MAX_VALUE);
        next.requested(new RequestId("b"));
        assertThat(next.millisSinceClone()).isEqualTo(Long.MAX_VALUE);

        RejoinAttempts later = attempts();
        term = term.next();
        assertThat(later.millisSinceClone()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void clearsAttemptsOnceStandbyStreams() {
        RejoinAttempts attempts = attempts();
        attempts.cloned(RepairAttempts.NOTHING);
        attempts.succeeded();
        assertThat(attempts().tried()).isEqualTo(RepairAttempts.NOTHING);
        assertThat(state).isEmptyDirectory();
    }

    /// The pause restarts, but is no longer than usual.
    @Test
    void clockSetBackDoesNotExtendPause() throws IOException {
        new RepairAttemptsFile(state)
                .write(new RepairAttemptsFile.Entry(
                        new RepairAttempts("", 4),
                        Optional.of(
                                new RepairAttemptsFile.LastClone(term, System.currentTimeMillis() + 86_400_000, ""))));
        assertThat(attempts().millisSinceClone()).isBetween(0L, 60_000L);
    }

    @Test
    void stopIsReportedOnceAndLastsUntilNextRequest() {
        RejoinAttempts attempts = attempts();
        for (int i = 0; i < 4; i++) {
            assertThat(attempts.isStopped()).isFalse();
            attempts.cloning();
        }
        assertThat(attempts.isNewlyStopped()).isTrue();
        assertThat(attempts.isNewlyStopped()).isFalse();
        assertThat(attempts().isStopped()).isTrue();

        attempts.requested(REQUEST);
        assertThat(attempts.isStopped()).isFalse();
        attempts.cloning();
        assertThat(attempts.isNewlyStopped()).isTrue();
    }
}
