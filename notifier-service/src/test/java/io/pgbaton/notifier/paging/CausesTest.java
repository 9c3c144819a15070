package io.pgbaton.notifier.paging;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import org.junit.jupiter.api.Test;

/// Tests that only the consequences of another incident are inhibited.
class CausesTest extends OneClusterCase {

    @Test
    void nodeDownInhibitsOnlyItsOwnDetachedAlert() {
        cluster.subscribed("pagerduty", Severity.WARNING);

        cluster.happens(EventKind.SERVER_DOWN, 3);
        cluster.detaches(3);
        cluster.detaches(2);

        assertThat(cluster.heard()).containsExactly("opens node_down/3", "opens standby_detached/n2");
    }

    @Test
    void upstreamDownInhibitsDetachedAlertsOfItsStandbys() {
        cluster.subscribed("pagerduty", Severity.WARNING);

        cluster.happens(EventKind.SERVER_DOWN, 1);
        cluster.detaches(2);

        assertThat(cluster.heard()).containsExactly("opens node_down/1");
    }
}
