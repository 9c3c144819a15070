package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.fleet.AuditEntry;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.json.JsonCodec;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AuditCommandsTest {

    private static final String PATH = "/api/v1/audit";

    private final AuditEntry first = after(AuditEntry.NONE, "switchover");
    private final AuditEntry second = after(first, "pause");

    /// Builds the next entry with the same hash chain as the history database.
    private static AuditEntry after(AuditEntry before, String action) {
        ClusterEvent event = new ClusterEvent(
                "event-" + action,
                ClusterFixtures.NOON,
                ClusterFixtures.ORDERS,
                new ClusterEvent.Subject(EventKind.ACCESS_GRANTED.wireName(), null, Term.NONE, null),
                new ClusterEvent.Outcome(
                        true,
                        Severity.INFO,
                        "alice requested " + action,
                        Map.of("principal", "alice", "address", "10.0.0.7")));
        String text = new String(JsonCodec.write(event), StandardCharsets.UTF_8);
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256")
                    .digest((before.hash() + "\n" + text).getBytes(StandardCharsets.UTF_8));
            return new AuditEntry(before.position() + 1, text, HexFormat.of().formatHex(hash));
        } catch (java.security.NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Run verify(List<List<AuditEntry>> responses, String... more) {
        try (StubService monitor = new StubService()) {
            responses.forEach(response -> monitor.returning(PATH, response));
            return Run.line("audit verify --monitor-url " + monitor.url(), more);
        }
    }

    @Test
    void showListsEntries() {
        try (StubService monitor = new StubService().returning(PATH, List.of(second, first))) {
            Run result = Run.line("audit show --monitor-url", monitor.url());
            assertThat(result.out())
                    .contains("| alice | 10.0.0.7 | orders  | access_granted | alice requested pause")
                    .contains("switchover");
            assertThat(Run.line("audit show --json --monitor-url", monitor.url())
                            .code())
                    .isEqualTo(ExitCode.SUCCESS);
            assertThat(monitor.requests()).first().isEqualTo("GET /api/v1/audit?limit=20");
        }
    }

    @Test
    void verifyAcceptsIntactLogAndPrintsLastEntry() {
        String end = "2:" + second.hash();
        assertThat(verify(List.of(List.of(first), List.of(second), List.of())))
                .isEqualTo(new Run(ExitCode.SUCCESS, "Audit log is intact: 2 entries\nLast entry: " + end + "\n", ""));
        assertThat(verify(List.of(List.of(first, second), List.of()), "--known", "1:" + first.hash(), "--json")
                        .out())
                .contains("\"entries\" : 2");
    }

    @Test
    void verifyDetectsModifiedDeletedAndTruncatedEntries() {
        AuditEntry forged = new AuditEntry(2, second.event().replace("alice", "bob"), second.hash());
        assertThat(verify(List.of(List.of(first, forged), List.of())))
                .satisfies(run -> assertThat(run.code()).isEqualTo(ExitCode.ISSUES_FOUND))
                .satisfies(
                        run -> assertThat(run.err()).contains("audit log entry 2 does not match the hash chain after"));
        assertThat(verify(List.of(List.of(second), List.of())).err()).contains("after entry 0");
        assertThat(verify(List.of(List.of(first), List.of()), "--known", "2:" + second.hash())
                        .err())
                .contains("the audit log has no entry 2:", "it was rewritten or truncated");
        assertThat(verify(List.of(List.of()), "--known", "2").err()).contains("is invalid");
    }
}
