package io.pgbaton.agent.act.rejoin;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.agent.disk.TriedRemediesFile;
import io.pgbaton.agent.remedy.TriedRemedies;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.id.Term;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RejoinAttemptsTest {

    private static final RequestId ASKED = new RequestId("a");

    @TempDir
    Path state;

    private Term term = new Term(3);

    private RejoinAttempts trials() {
        return new RejoinAttempts(state, () -> term);
    }

    @Test
    void startedCloneCountsAcrossAgentRestarts() {
        trials().cloning();
        RejoinAttempts next = trials();
        assertThat(next.tried().clones()).isEqualTo(1);
        assertThat(next.millisSinceClone()).isBetween(0L, 60_000L);

        next.broken(true, "the network broke");
        assertThat(next.tried().clones()).isEqualTo(1);
        assertThat(next.lastFailure()).isEqualTo(" (last failure: the network broke)");
    }

    @Test
    void cloneThatNeverStartedDoesNotCount() {
        RejoinAttempts trials = trials();
        trials.broken(false, "no connection");
        assertThat(trials.tried()).isEqualTo(TriedRemedies.NOTHING);
        assertThat(trials.millisSinceClone()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void newTermOrNewRequestEndsClonePause() {
        RejoinAttempts trials = trials();
        trials.askedAnew(ASKED);
        trials.cloning();
        RejoinAttempts next = trials();
        next.askedAnew(ASKED);
        assertThat(next.millisSinceClone()).isLessThan(Long.MAX_VALUE);
        next.askedAnew(new RequestId("b"));
        assertThat(next.millisSinceClone()).isEqualTo(Long.MAX_VALUE);

        RejoinAttempts later = trials();
        term = term.next();
        assertThat(later.millisSinceClone()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void clearsAttemptsOnceStandbyStreams() {
        RejoinAttempts trials = trials();
        trials.cloned(TriedRemedies.NOTHING);
        trials.arrived();
        assertThat(trials().tried()).isEqualTo(TriedRemedies.NOTHING);
        assertThat(state).isEmptyDirectory();
    }

    /// The pause restarts, but is no longer than usual.
    @Test
    void clockSetBackDoesNotExtendPause() throws IOException {
        new TriedRemediesFile(state)
                .write(new TriedRemediesFile.Entry(
                        new TriedRemedies("", 4),
                        Optional.of(
                                new TriedRemediesFile.LastClone(term, System.currentTimeMillis() + 86_400_000, ""))));
        assertThat(trials().millisSinceClone()).isBetween(0L, 60_000L);
    }
}
