package io.pgbaton.notifier.paging;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import io.pgbaton.fleet.junit.RealPostgres;
import io.pgbaton.fleet.postgres.PostgresServer;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// What follows from something else is held back, and nothing else is.
@RealPostgres
class CausesTest {

    private OneCluster cluster;

    @BeforeEach
    void putTogether(PostgresServer postgres) {
        cluster = new OneCluster(postgres);
    }

    @AfterEach
    void forget() {
        cluster.forget();
    }

    private void detaches(int standby) {
        cluster.happens(cluster.event(
                EventKind.CHILD_NODE_DISCONNECT,
                1,
                "standby n" + standby + " detached",
                Map.of("standby_node", Integer.toString(standby))));
    }

    @Test
    void aServerThatIsDownExplainsWhyItIsDetachedAndNotWhyAnotherIs() {
        cluster.subscribed("pagerduty", Severity.WARNING);

        cluster.happens(EventKind.SERVER_DOWN, 3);
        detaches(3);
        detaches(2);

        assertThat(cluster.heard()).containsExactly("opens node_down/3", "opens standby_detached/n2");
    }

    @Test
    void anUpstreamThatIsDownExplainsWhyItsStandbysAreDetached() {
        cluster.subscribed("pagerduty", Severity.WARNING);

        cluster.happens(EventKind.SERVER_DOWN, 1);
        detaches(2);

        assertThat(cluster.heard()).containsExactly("opens node_down/1");
    }
}
