package io.pgbaton.agent.rejoin;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.agent.decide.RejoinRecord.Discard;
import io.pgbaton.agent.decide.RejoinRecord.Method;
import io.pgbaton.agent.decide.RejoinRecord.Rebuild;
import io.pgbaton.agent.decide.TimelineHistory.Divergence;
import io.pgbaton.agent.report.Events;
import io.pgbaton.agent.state.StoredStateTest;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.Timeline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RejoinReportTest {

    private static final String STANDBY = "Rejoined as a standby of n2";
    private static final Divergence FIRST = new Divergence(new Timeline(1), Optional.of(new Lsn(4096)), 100);
    private static final Divergence SECOND = new Divergence(new Timeline(2), Optional.of(new Lsn(8192)), 20);

    private boolean kafkaAvailable = true;
    private final List<EventKind> kinds = new ArrayList<>();
    private final List<Events.Content> emitted = new ArrayList<>();
    private final Events events = new Events() {
        @Override
        public void emit(EventKind kind, Content content) {
            kinds.add(kind);
            emitted.add(content);
        }

        @Override
        public void emit(EventKind kind, String occurrence, Content content) {
            emit(kind, content);
        }

        @Override
        public void afterDelivery(Runnable action) {
            if (kafkaAvailable) {
                action.run();
            }
        }
    };

    @TempDir
    Path state;

    /// The report of a newly started agent.
    private RejoinReport restarted() {
        return new RejoinReport(state, false, events, RejoinReportTest::examine);
    }

    private static Discard examine(Divergence divergence) {
        return new Discard(Map.of(
                "diverged_timeline", divergence.timeline().toString(),
                "diverged_at", divergence.fork().orElseThrow().toString(),
                "discarded_bytes", Long.toString(divergence.bytes()),
                "discarded_transactions", divergence.equals(FIRST) ? "5" : "1"));
    }

    private void rewind(Divergence divergence) {
        restarted().plan(divergence);
        restarted().started(Rebuild.REWIND);
    }

    private Events.Content onlyEvent() {
        assertThat(emitted).hasSize(1);
        return emitted.getFirst();
    }

    @Test
    void reportsRewindOnceAcrossRestarts() {
        rewind(FIRST);
        RejoinReport report = restarted();
        report.healthy(STANDBY);
        report.rejoined(STANDBY, "");
        restarted().healthy(STANDBY);

        assertThat(onlyEvent().details())
                .contains("rewound: discarded 100 bytes of timeline 1", "5 committed transactions");
        assertThat(state).isEmptyDirectory();
    }

    @Test
    void reportsRewindThatFormat4Stored() throws IOException {
        Files.copy(StoredStateTest.FORMAT_4.resolve("rejoin"), state.resolve("rejoin"));

        restarted().healthy(STANDBY);

        assertThat(onlyEvent().details()).contains("rewound", "of timeline 6", "0/402A680", "1 committed transaction");
    }

    @Test
    void reportsOneDiscardedTransactionInTheSingular() {
        rewind(SECOND);
        restarted().rejoined(STANDBY, "");

        assertThat(onlyEvent().details()).endsWith("containing 1 committed transaction");
    }

    @Test
    void lateRejoinCommandDoesNotContradictReportedRewind() {
        rewind(FIRST);
        RejoinReport report = restarted();
        report.healthy(STANDBY);
        report.healthy(STANDBY);
        report.rejoined(STANDBY, "");

        assertThat(onlyEvent().details()).contains("rewound: discarded 100 bytes");
    }

    @Test
    void repeatsUnacknowledgedEventAfterRestart() {
        rewind(FIRST);
        kafkaAvailable = false;
        restarted().rejoined(STANDBY, "");
        kafkaAvailable = true;
        restarted().healthy(STANDBY);

        assertThat(emitted).hasSize(2).containsOnly(emitted.getFirst());
        assertThat(state).isEmptyDirectory();
    }

    @Test
    void addsDiscardOfSecondFailoverToFirst() {
        rewind(FIRST);
        rewind(SECOND);
        restarted().rejoined(STANDBY, "");

        assertThat(onlyEvent().details()).contains("100 bytes of timeline 1", "20 bytes of timeline 2");
        assertThat(onlyEvent().data())
                .containsEntry("discarded_bytes", "120")
                .containsEntry("discarded_transactions", "6");
    }

    @Test
    void countsDiscardOnceWhenCloneFollowsFailedRewind() {
        rewind(FIRST);
        restarted().plan(FIRST);
        restarted().started(new Rebuild(Method.CLONE, "pg_rewind failed", ""));
        restarted().rejoined(STANDBY, "");

        assertThat(onlyEvent().data()).containsEntry("cloned", "true").containsEntry("discarded_bytes", "100");
    }

    @Test
    void doesNotReportRewindThatChangedNothing() {
        RejoinReport report = restarted();
        report.plan(FIRST);
        report.started(Rebuild.REWIND);
        report.changedNothing();
        restarted().healthy("promoted");

        assertThat(emitted).isEmpty();
        assertThat(state).isEmptyDirectory();
    }

    @Test
    void reportsUnknownDiscardIfServerCouldNotBeCompared() {
        restarted().started(new Rebuild(Method.CLONE, "the server does not start", ""));
        restarted().rejoined(STANDBY, "");

        assertThat(onlyEvent().details()).contains("discarded WAL is unknown");
        assertThat(onlyEvent().data()).containsOnlyKeys("cloned");
    }

    @Test
    void reportsRequestedCloneAsCloneAfterRestart() {
        restarted().started(Rebuild.NONE);
        restarted().cloned("a base backup from n2");
        restarted().healthy(STANDBY);

        assertThat(kinds).containsExactly(EventKind.STANDBY_CLONE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{", "{}", "null"})
    void reportsDamagedFileAsUnknown(String content) throws IOException {
        Files.writeString(state.resolve("rejoin"), content);
        restarted().rejoined(STANDBY, "");

        assertThat(onlyEvent().details()).contains("unknown").doesNotContain("no rewind was needed");
        assertThat(onlyEvent().data()).isEmpty();
    }

    @Test
    void reportsKnownRewindWithoutFileAsUnknown() {
        new RejoinReport(state, true, events, RejoinReportTest::examine).rejoined(STANDBY, "");

        assertThat(onlyEvent().details()).contains("rewound: the amount of discarded WAL is unknown");
    }

    @Test
    void reportsEvenIfFileCannotBeWritten() {
        RejoinReport report = new RejoinReport(state.resolve("gone"), false, events, RejoinReportTest::examine);
        report.plan(FIRST);
        report.started(Rebuild.REWIND);
        report.rejoined(STANDBY, "");

        assertThat(onlyEvent().data()).containsEntry("discarded_bytes", "100");
    }

    @Test
    void reportsThatNoRewindWasNeeded() {
        restarted().rejoined(STANDBY, "");

        assertThat(onlyEvent().details()).isEqualTo(STANDBY + ", no rewind was needed");
    }
}
