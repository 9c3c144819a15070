package io.pgbaton.notifier.incident;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.notifier.Events;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StaleFindingTest {

    private static Incident after(EventKind kind, int seconds, Optional<Incident> known) {
        return new IncidentRules(Duration.ZERO, Duration.ZERO)
                .apply(
                        Notice.of(Events.of(kind, "orders", "")),
                        known,
                        new EventPosition(0, seconds),
                        Events.AT.plusSeconds(seconds))
                .incident()
                .orElseThrow();
    }

    @Test
    void findingIsStaleUntilMonitorCouldHaveResolvedIt() {
        Incident finding = after(EventKind.FINDING_OPENED, 0, Optional.empty());
        Incident outage = after(EventKind.KAFKA_UNREACHABLE, 10, Optional.empty());
        Incident ended = after(EventKind.KAFKA_RESTORED, 600, Optional.of(outage));
        Incident later = after(EventKind.FINDING_OPENED, 630, Optional.empty());

        assertThat(InhibitionRules.isStale(finding, outage, Events.AT.plusSeconds(500)))
                .isTrue();
        assertThat(InhibitionRules.isStale(finding, ended, Events.AT.plusSeconds(700)))
                .isTrue();
        assertThat(InhibitionRules.isStale(finding, ended, Events.AT.plusSeconds(730)))
                .isFalse();
        assertThat(InhibitionRules.isStale(later, ended, Events.AT.plusSeconds(700)))
                .isFalse();
    }
}
