package io.pgbaton.notifier;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.notifier.message.EventMessage;
import io.pgbaton.notifier.message.RunbookLink;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class EventMessageTest {

    private static EventMessage message(EventKind kind, String details, Map<String, String> data) {
        ClusterEvent event = Events.of(kind, "orders", "");
        return EventMessage.of(new ClusterEvent(
                event.id(),
                event.at(),
                event.cluster(),
                event.subject(),
                new ClusterEvent.Outcome(true, kind.severity(), details, data)));
    }

    @ParameterizedTest
    @CsvSource({
        "0, No data was lost up to, No action is needed",
        "512, 512 bytes of WAL were lost, Action required",
        "'', unknown whether data was lost, Action required"
    })
    void closingMessageStatesImpact(String gap, String loss, String action) {
        assertThat(message(
                                EventKind.FAILOVER_PROMOTE,
                                "n2 is primary",
                                Map.of("lsn_gap_bytes", gap, "promoted_ms", "3420"))
                        .sentence())
                .contains("Writes were unavailable for 3.4 s.", loss, action);
    }

    @Test
    void subjectNamesNodeOnceAndEndsWithWholeClause() {
        Map<String, String> name = Map.of("node_name", "db2");

        assertThat(message(EventKind.SERVER_DOWN, "db2 crashed: " + "because ".repeat(30), name)
                        .title())
                .isEqualTo("[orders] SERVER DOWN: db2 crashed (term 5)");
        assertThat(message(EventKind.SERVER_DOWN, "word ".repeat(50), name).title())
                .isEqualTo("[orders] SERVER DOWN: PostgreSQL stopped responding to its agent (db2, term 5)");
    }

    @ParameterizedTest
    @CsvSource({
        "FAILOVER_HALTED, ACTION REQUIRED",
        "FAILOVER_REFUSED, NO FAILOVER",
        "OPERATION_FAILED, OPERATION FAILED",
        "REQUEST_REFUSED, request refused",
        "STANDBY_SWITCHOVER, switchover FAILED",
        "FAILOVER_PROMOTE, failover FAILED"
    })
    void subjectStatesFailureOnce(EventKind kind, String label) {
        ClusterEvent event = Events.of(kind, "orders", "");
        ClusterEvent failed = new ClusterEvent(
                event.id(),
                event.at(),
                event.cluster(),
                event.subject(),
                new ClusterEvent.Outcome(false, kind.severity(), "details", Map.of()));

        assertThat(EventMessage.of(failed).title()).startsWith("[orders] " + label + ": details");
    }

    @ParameterizedTest
    @EnumSource
    void everyEventLinksToExistingPage(EventKind kind) {
        RunbookLink runbook = RunbookLink.of(
                Events.of(kind, "orders", ""), Optional.of(URI.create("https://example.com/ha/clusters/orders")));

        assertThat(Path.of("..", runbook.page().replaceFirst("#.*", ""))).exists();
        assertThat(runbook.text()).isEqualTo("https://example.com/ha/" + runbook.page());
    }
}
