package io.pgbaton.monitor.diagnose;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.monitor.fixture.Node;
import io.pgbaton.monitor.fixture.Views;
import io.pgbaton.monitor.fleet.MonitoredCluster;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class FindingDebouncerTest {

    private static final Instant START = Instant.parse("2026-11-23T04:00:00Z");
    private static final long MB = 1024 * 1024;
    private static final Node N1 = Node.of("orders", 1);
    private static final Node N2 = Node.of("orders", 2);
    private static final OpenFinding LAGGING = new OpenFinding(
            "f1",
            new ClusterId("orders"),
            new FindingKey("standby_lagging", N2.id(), ""),
            Severity.WARNING,
            START,
            "The standby n2 is 40 MB behind the primary.");

    private final FindingDebouncer ledger = new FindingDebouncer();
    private long sequence;

    /// Returns the changes at the given second, with n2 lagging by `lag` bytes.
    private List<FindingChange> at(int second, long lag, OpenFinding... open) {
        Instant now = START.plusSeconds(second);
        return evaluate(now, N2.standby(++sequence, 1, 100 * MB, 100 * MB - lag), now, open);
    }

    private List<FindingChange> evaluate(Instant now, Heartbeat second, Instant receivedAt, OpenFinding... open) {
        MonitoredCluster picture = MonitoredCluster.unknown(new ClusterId("orders"))
                .with(Views.steady("orders", 1, 2))
                .with(N1.primary(++sequence, 100 * MB), now)
                .with(second, receivedAt);
        return ledger.evaluate(picture.at(now), List.of(open));
    }

    @Test
    void opensFindingAfterDelay() {
        assertThat(at(0, 40 * MB)).isEmpty();
        assertThat(at(25, 40 * MB)).isEmpty();
        assertThat(at(31, 40 * MB))
                .singleElement()
                .isInstanceOfSatisfying(
                        FindingChange.Opened.class,
                        opens -> assertThat(FindingKey.of(opens.found())).isEqualTo(LAGGING.key()));
        assertThat(at(36, 40 * MB, LAGGING)).as("already open").isEmpty();
    }

    @Test
    void ignoresBriefLag() {
        assertThat(at(0, 40 * MB)).isEmpty();
        assertThat(at(5, 0)).isEmpty();
        assertThat(at(31, 40 * MB)).as("the delay restarts").isEmpty();
    }

    @Test
    void valueOscillatingAroundThresholdStaysOneFinding() {
        assertThat(at(0, 15 * MB, LAGGING)).isEmpty();
        assertThat(at(120, 15 * MB, LAGGING)).as("just below the threshold").isEmpty();
        assertThat(at(125, 2 * MB, LAGGING)).isEmpty();
        assertThat(at(150, 17 * MB, LAGGING)).isEmpty();
        assertThat(at(190, 2 * MB, LAGGING)).as("the delay restarts").isEmpty();
        assertThat(at(251, 2 * MB, LAGGING))
                .singleElement()
                .isInstanceOfSatisfying(
                        FindingChange.Resolved.class,
                        resolved -> assertThat(resolved.finding()).isEqualTo(LAGGING));
    }

    @Test
    void keepsFindingOpenWhenNodeStopsSendingHeartbeats() {
        Heartbeat last = N2.standby(++sequence, 1, 100 * MB, 60 * MB);

        assertThat(evaluate(START.plusSeconds(300), last, START, LAGGING)).isEmpty();
        assertThat(evaluate(START.plusSeconds(400), last, START, LAGGING))
                .singleElement()
                .isInstanceOfSatisfying(
                        FindingChange.Opened.class,
                        opens -> assertThat(opens.found().kind().name()).isEqualTo("node_silent"));
    }
}
