package io.pgbaton.notifier.paging;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import io.pgbaton.notifier.delivery.Target;
import io.pgbaton.notifier.route.Escalation;
import io.pgbaton.notifier.route.Routing;
import io.pgbaton.notifier.route.Subscription;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Tests that the monitor's findings are opened, acknowledged and resolved like other incidents.
class FindingsAsIncidentsTest extends OneClusterCase {

    private void finds(String finding, Severity severity, String thing) {
        cluster.happens(cluster.event(
                EventKind.FINDING_OPENED,
                2,
                new ClusterEvent.Outcome(true, severity, "test details", Map.of("finding", finding, "thing", thing))));
    }

    private void isOver(String finding, String thing) {
        cluster.happens(
                cluster.event(EventKind.FINDING_RESOLVED, 2, "resolved", Map.of("finding", finding, "thing", thing)));
    }

    @Test
    void eachFindingIsSeparateAlertWithItsOpeningSeverity() {
        cluster.subscribed("pagerduty", Severity.ERROR);

        finds("disk_filling", Severity.ERROR, "wal");
        finds("disk_filling", Severity.ERROR, "data");
        finds("standby_lagging", Severity.WARNING, "");
        isOver("standby_lagging", "");
        isOver("disk_filling", "wal");

        assertThat(cluster.heard())
                .containsExactly(
                        "opens finding/disk_filling/2/wal",
                        "opens finding/disk_filling/2/data",
                        "resolves finding/disk_filling/2/wal");
        assertThat(cluster.told).extracting(each -> each.notice().severity()).containsOnly(Severity.ERROR);
    }

    @Test
    void escalatesUnacknowledgedFinding() {
        Target pager = cluster.subscribed("pagerduty", Severity.CRITICAL);
        cluster.routing = new Routing(List.of(new Subscription(
                cluster.name,
                cluster.routing.subscriptions().getFirst().match(),
                List.of(pager),
                Optional.empty(),
                Optional.of(new Escalation(Duration.ofMinutes(15), List.of(Target.mail(cluster.name)))))));
        finds("two_primaries", Severity.CRITICAL, "");
        finds("commits_unconfirmed", Severity.CRITICAL, "");

        Map<String, String> first = cluster.told.getFirst().notice().key().facts();
        cluster.happens(cluster.event(EventKind.INCIDENT_ACKNOWLEDGED, 2, "acknowledged by alice", first));
        cluster.passes(Duration.ofMinutes(16));

        assertThat(cluster.heard())
                .containsExactly(
                        "opens finding/two_primaries/2",
                        "opens finding/commits_unconfirmed/2",
                        "acknowledges finding/two_primaries/2",
                        "escalates finding/commits_unconfirmed/2");
    }

    @Test
    void lostPrimaryInhibitsNoPrimaryFinding() {
        cluster.subscribed("pagerduty", Severity.WARNING);

        cluster.happens(EventKind.FAILOVER_STARTED, 1);
        finds("no_primary", Severity.CRITICAL, "");
        finds("two_primaries", Severity.CRITICAL, "");
        cluster.happens(EventKind.FAILOVER_PROMOTE, 2);
        cluster.passes(Duration.ofMinutes(1));
        isOver("no_primary", "");

        assertThat(cluster.heard())
                .containsExactly("opens primary_lost", "opens finding/two_primaries/2", "resolves primary_lost");
    }

    @Test
    void doesNotInhibitFindingIfSourceWasNotNotified() {
        cluster.subscribed("pagerduty", Severity.CRITICAL);

        cluster.happens(EventKind.FAILOVER_REFUSED, 1);
        finds("no_primary", Severity.CRITICAL, "");

        assertThat(cluster.heard()).containsExactly("opens finding/no_primary/2");
    }
}
