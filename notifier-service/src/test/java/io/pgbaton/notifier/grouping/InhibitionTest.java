package io.pgbaton.notifier.grouping;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests that only the consequences of another incident are inhibited.
@Tag("integration")
class InhibitionTest extends ClusterFixtureTestBase {

    @Test
    void nodeDownInhibitsOnlyItsOwnDetachedAlert() {
        cluster.subscribe("pagerduty", Severity.WARNING);

        cluster.emit(EventKind.SERVER_DOWN, 3);
        cluster.detachStandby(3);
        cluster.detachStandby(2);

        assertThat(cluster.sentSummaries()).containsExactly("opens node_down/3", "opens standby_detached/n2");
    }

    @Test
    void upstreamDownInhibitsDetachedAlertsOfItsStandbys() {
        cluster.subscribe("pagerduty", Severity.WARNING);

        cluster.emit(EventKind.SERVER_DOWN, 1);
        cluster.detachStandby(2);

        assertThat(cluster.sentSummaries()).containsExactly("opens node_down/1");
    }
}
