package io.pgbaton.notifier.grouping;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.notifier.delivery.QueuedDelivery;
import io.pgbaton.notifier.deliverylog.DeliveryLogException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests a problem that recurs, so that several incidents have the same key.
@Tag("notifier")
class SuccessiveIncidentsTest extends ClusterFixtureTestBase {

    @BeforeEach
    void subscribe() {
        cluster.subscribe("pagerduty", Severity.WARNING);
    }

    @Test
    void oneBatchResolvesAnIncidentAndOpensTheNext(PostgresServer postgres) {
        cluster.planBatch(lost());

        cluster.planBatch(replaced(), lost(), replaced(), lost());

        assertThat(statuses(postgres)).isEqualTo("resolved resolved open");
    }

    @Test
    void incidentsOfADatabaseOutageAreAllSaved(PostgresServer postgres) {
        cluster.planBatch(lost());
        loseDatabase();
        cluster.planBatch(replaced());
        cluster.planBatch(lost());
        cluster.planBatch(replaced());
        cluster.planBatch(lost());

        assertThat(cluster.log.reconnect()).isTrue();
        cluster.incidents.save();

        assertThat(statuses(postgres)).isEqualTo("resolved resolved open");
    }

    @Test
    void longDatabaseOutageKeepsALimitedNumberOfIncidents(PostgresServer postgres) {
        loseDatabase();
        for (int failover = 0; failover < 10_100; failover++) {
            cluster.planBatch(lost(), replaced());
        }
        cluster.planBatch(lost());

        assertThat(cluster.log.reconnect()).isTrue();
        cluster.incidents.save();

        assertThat(statuses(postgres).split(" ", -1))
                .hasSize(10_000)
                .containsOnlyOnce("open")
                .endsWith("open");
    }

    @Test
    void eventThatIsReadAgainKeepsItsIncident() {
        List<String> incidents = incidentsOf(cluster.planBatch(lost(), replaced(), lost(), replaced(), lost()));

        assertThat(incidents.stream().distinct()).hasSize(3);
        assertThat(cluster.readAgain(cluster.incidents)).isEqualTo(incidents);
        assertThat(cluster.readAgain(cluster.newTracker()))
                .as("on another instance")
                .isEqualTo(incidents);
    }

    @Test
    void eventThatIsReadAgainDuringADatabaseOutageKeepsItsIncident() {
        loseDatabase();
        List<String> incidents = incidentsOf(cluster.planBatch(lost(), replaced(), lost()));

        assertThat(incidents.stream().distinct()).hasSize(2);
        assertThat(cluster.readAgain(cluster.incidents)).isEqualTo(incidents);
    }

    @Test
    void resolutionAlsoResolvesAnEarlierIncidentThatWasLeftOpen(PostgresServer postgres) {
        cluster.planBatch(lost(), replaced());
        cluster.planBatch(lost());
        postgres.query("UPDATE notifier.incidents SET status = 'open', over = NULL WHERE cluster = '" + cluster.name
                + "' RETURNING id");

        cluster.planBatch(replaced());

        assertThat(statuses(postgres)).isEqualTo("resolved resolved");
    }

    @Test
    void lateResolutionDoesNotCloseTheAlertOfTheNextIncident() {
        cluster.emit(lost());
        List<QueuedDelivery> late = cluster.planBatch(replaced());
        cluster.emit(lost());

        cluster.log.open(List.of(), late);
        cluster.deliverDue();

        assertThat(cluster.sentSummaries()).containsExactly("opens primary_lost", "opens primary_lost");

        cluster.emit(replaced());
        cluster.advance(Duration.ofMinutes(1));

        assertThat(cluster.sentSummaries()).hasSize(4).endsWith("resolves primary_lost", "resolves primary_lost");
    }

    @Test
    void resolutionIsSentBeforeTheNextIncidentPages() {
        cluster.emit(lost());

        cluster.log.open(List.of(), cluster.planBatch(replaced(), lost()));
        cluster.deliverDue();

        assertThat(cluster.sentSummaries())
                .containsExactly("opens primary_lost", "resolves primary_lost", "opens primary_lost");
    }

    private ClusterEvent lost() {
        return cluster.event(EventKind.FAILOVER_STARTED, 1, "the primary is lost", Map.of());
    }

    private ClusterEvent replaced() {
        return cluster.event(EventKind.FAILOVER_PROMOTE, 2, "the primary is replaced", Map.of());
    }

    private void loseDatabase() {
        cluster.log.markUnavailable(catchThrowableOfType(
                DeliveryLogException.class,
                () -> cluster.database.update("UPDATE notifier.incidents SET times = 1 / 0")));
    }

    private static List<String> incidentsOf(List<QueuedDelivery> deliveries) {
        return deliveries.stream()
                .map(queued -> queued.delivery().notice().incident())
                .toList();
    }

    private String statuses(PostgresServer postgres) {
        return postgres.query("SELECT string_agg(status, ' ' ORDER BY bus_offset) FROM notifier.incidents"
                + " WHERE cluster = '" + cluster.name + "'");
    }
}
