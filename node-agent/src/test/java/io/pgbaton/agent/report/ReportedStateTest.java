package io.pgbaton.agent.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.agent.health.StateDirectoryCheck;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.report.ServerState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportedStateTest {

    @TempDir
    private Path state;

    @Test
    void nextAgentRecallsReportedState() {
        ReportedState reported = new ReportedState(
                ServerState.RUNNING, Set.of(Reason.WAL_DISK_FULL, Reason.STANDBY_DETACHED), Set.of("sub1", "sub2"));

        ReportedState.storeIn(state).save(reported);

        assertThat(ReportedState.storeIn(state).load()).isEqualTo(reported);
    }

    @Test
    void recallsNothingIfFileIsMissingOrFromNewerVersion() throws IOException {
        assertThat(ReportedState.storeIn(state).load()).isEqualTo(ReportedState.NOTHING);
        ReportedState.storeIn(state).save(ReportedState.NOTHING);
        assertThat(ReportedState.storeIn(state).load()).isEqualTo(ReportedState.NOTHING);
        Files.writeString(state.resolve("told"), "state=RUNNING\ntroubles=NEW_ONE_OF_LATER\n");
        assertThat(ReportedState.storeIn(state).load()).isEqualTo(ReportedState.NOTHING);
    }

    @Test
    void toleratesUnwritableDirectory() {
        ReportedState.storeIn(state.resolve("missing")).save(ReportedState.NOTHING);

        assertThat(ReportedState.storeIn(state.resolve("missing")).lastSavedMillis())
                .isZero();
        assertThat(new StateDirectoryCheck(state.resolve("missing")).check(0).orElseThrow())
                .contains(state.resolve("missing").toString())
                .contains("Cannot write");
        assertThat(new StateDirectoryCheck(state).check(0)).isEmpty();
    }
}
