package io.pgbaton.notifier.paging;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import org.junit.jupiter.api.Test;

/// What follows from something else is held back, and nothing else is.
class CausesTest extends OneClusterCase {

    @Test
    void aServerThatIsDownExplainsWhyItIsDetachedAndNotWhyAnotherIs() {
        cluster.subscribed("pagerduty", Severity.WARNING);

        cluster.happens(EventKind.SERVER_DOWN, 3);
        cluster.detaches(3);
        cluster.detaches(2);

        assertThat(cluster.heard()).containsExactly("opens node_down/3", "opens standby_detached/n2");
    }

    @Test
    void anUpstreamThatIsDownExplainsWhyItsStandbysAreDetached() {
        cluster.subscribed("pagerduty", Severity.WARNING);

        cluster.happens(EventKind.SERVER_DOWN, 1);
        cluster.detaches(2);

        assertThat(cluster.heard()).containsExactly("opens node_down/1");
    }
}
