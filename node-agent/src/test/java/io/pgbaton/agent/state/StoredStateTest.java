package io.pgbaton.agent.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.agent.decide.RepairAttempts;
import io.pgbaton.agent.lease.Absence;
import io.pgbaton.agent.lease.LeaseRecord;
import io.pgbaton.agent.lease.NodeState;
import io.pgbaton.agent.postgres.PasswordHistory;
import io.pgbaton.agent.report.ReportedState;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.report.ServerState;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Reads state files in format 4, which the agents of commit 10a44804 wrote.
public class StoredStateTest {

    /// Has one file of each kind. They come from several nodes, and only their paths and passwords were replaced.
    public static final Path FORMAT_4 = Path.of("src/test/resources/stored/state-4");

    @Test
    void promisesAndAbsenceSurvive() {
        assertThat(new NodeStateFile(FORMAT_4).read())
                .isEqualTo(new NodeState(new Term(6), new Term(4), new Term(6), 101, false));
        assertThat(new LeaseFile(FORMAT_4).fencedByGuard()).isEqualTo(new Term(5));
        assertThat(new AbsenceFile(FORMAT_4, FORMAT_4, new NodeId(3)).current())
                .contains(new Absence(new Term(6), new NodeId(2), 7916877364671230L));
    }

    @Test
    void leaseSurvives() throws IOException {
        LeaseRecord lease =
                new LeaseFile(FORMAT_4).read().flatMap(LeaseRecord::parse).orElseThrow();

        assertThat(lease.format().lines()).containsAll(Files.readAllLines(FORMAT_4.resolve("lease")));
    }

    @Test
    void viewPositionAndLineageSurvive() throws IOException {
        LeaseFile files = new LeaseFile(FORMAT_4);
        ClusterView view = files.storedView().orElseThrow();

        assertSameJson(view, "view");
        assertSameJson(files.storedPosition().orElseThrow(), "primary_position");
        assertThat(new LineageFile(FORMAT_4).read().opened())
                .hasSize(6)
                .isEqualTo(view.reign().opened());
    }

    @Test
    void repairsReportsAndPasswordsSurvive() {
        assertThat(new RepairAttemptsFile(FORMAT_4).read().tried())
                .isEqualTo(new RepairAttempts("diverged on timeline 6 at 0/402A680", 0));
        assertThat(ReportedState.storeIn(FORMAT_4).load())
                .isEqualTo(new ReportedState(ServerState.RUNNING, Set.of(), Set.of()));
        assertThat(PasswordHistory.read(FORMAT_4).of("pgbaton")).containsExactly("rotated", "initial");
    }

    @Test
    void installationAndMarkersSurviveAStart(@TempDir Path copy) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(FORMAT_4)) {
            for (Path file : files) {
                Files.copy(file, copy.resolve(file.getFileName()));
            }
        }

        try (StateDirectory state = StateDirectory.acquire(copy, "n2")) {
            assertThat(state.installation()).isEqualTo("d923599fce68467c");
            assertThat(state.isDetached()).isTrue();
            assertThat(state.rebuildMethod()).isEqualTo("rewind");
            assertThat(state.cloned()).isEqualTo(new RequestId("b5a3b121-d3b4-45a2-920d-c5c3262a9725"));
        }
    }

    private static void assertSameJson(Object read, String file) throws IOException {
        assertThat(JsonCodec.mapper().readTree(JsonCodec.write(read)))
                .isEqualTo(JsonCodec.mapper().readTree(FORMAT_4.resolve(file).toFile()));
    }
}
