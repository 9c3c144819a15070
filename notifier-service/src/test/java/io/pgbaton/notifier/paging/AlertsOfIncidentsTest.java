package io.pgbaton.notifier.paging;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import io.pgbaton.fleet.junit.RealPostgres;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.notifier.matching.AlertLabels;
import io.pgbaton.notifier.matching.Glob;
import io.pgbaton.notifier.route.ClusterLabels;
import io.pgbaton.notifier.route.Routing;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Alertmanager knows an alert by its labels, and ends only what it is told the end of.
@RealPostgres
class AlertsOfIncidentsTest {

    private OneCluster cluster;

    @BeforeEach
    void putTogether(PostgresServer postgres) {
        cluster = new OneCluster(postgres);
    }

    @AfterEach
    void forget() {
        cluster.forget();
    }

    @Test
    void anAlertEndsUnderTheLabelsThatItsClusterHadWhenItBegan() {
        cluster.routing = new Routing(
                List.of(), new ClusterLabels(List.of(new ClusterLabels.Labelled(Glob.ANY, Map.of("tier", "1")))));
        cluster.subscribed("alertmanager", Severity.WARNING);
        cluster.happens(cluster.event(EventKind.SERVER_DOWN, 2, "so it is", Map.of()).labelled(Map.of("team", "payments")));

        cluster.routing = new Routing(cluster.routing.subscriptions());
        cluster.happens(cluster.event(EventKind.SERVER_UP, 2, "so it is", Map.of()).labelled(Map.of("team", "shop", "new", "1")));

        assertThat(cluster.heard()).containsExactly("opens node_down/2", "resolves node_down/2");
        assertThat(AlertLabels.of(cluster.told.getLast().notice()))
                .isEqualTo(AlertLabels.of(cluster.told.getFirst().notice()))
                .containsEntry("team", "payments")
                .containsEntry("tier", "1");
    }
}
