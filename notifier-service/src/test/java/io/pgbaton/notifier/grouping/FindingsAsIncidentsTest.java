package io.pgbaton.notifier.grouping;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.route.Escalation;
import io.pgbaton.notifier.route.Routing;
import io.pgbaton.notifier.route.Subscription;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests that the monitor's findings are opened, acknowledged and resolved like other incidents.
@Tag("notifier")
class FindingsAsIncidentsTest extends ClusterFixtureTestBase {

    private static final List<String> REBOOT_FINDINGS =
            List.of("node_silent", "no_electable_standby", "synchronous_degraded");

    private void openFinding(String finding, Severity severity, String thing) {
        cluster.emit(cluster.event(
                EventKind.FINDING_OPENED,
                2,
                new ClusterEvent.Outcome(true, severity, "test details", Map.of("finding", finding, "thing", thing))));
    }

    private void resolveFinding(String finding, String thing) {
        cluster.emit(
                cluster.event(EventKind.FINDING_RESOLVED, 2, "resolved", Map.of("finding", finding, "thing", thing)));
    }

    @Test
    void eachFindingIsSeparateAlertWithItsOpeningSeverity() {
        cluster.subscribe("pagerduty", Severity.ERROR);

        openFinding("disk_filling", Severity.ERROR, "wal");
        openFinding("disk_filling", Severity.ERROR, "data");
        openFinding("standby_lagging", Severity.WARNING, "");
        resolveFinding("standby_lagging", "");
        resolveFinding("disk_filling", "wal");

        assertThat(cluster.sentSummaries())
                .containsExactly(
                        "opens finding/disk_filling/2/wal",
                        "opens finding/disk_filling/2/data",
                        "resolves finding/disk_filling/2/wal");
        assertThat(cluster.sent).extracting(each -> each.notice().severity()).containsOnly(Severity.ERROR);
    }

    @Test
    void escalatesUnacknowledgedFinding() {
        ReceiverId pager = cluster.subscribe("pagerduty", Severity.CRITICAL);
        cluster.routing = new Routing(List.of(new Subscription(
                cluster.name,
                cluster.routing.subscriptions().getFirst().match(),
                List.of(pager),
                Optional.empty(),
                Optional.of(new Escalation(Duration.ofMinutes(15), List.of(ReceiverId.mail(cluster.name)))))));
        openFinding("two_primaries", Severity.CRITICAL, "");
        openFinding("commits_unconfirmed", Severity.CRITICAL, "");

        Map<String, String> first = cluster.sent.getFirst().notice().key().toEventData();
        cluster.emit(cluster.event(EventKind.INCIDENT_ACKNOWLEDGED, 2, "acknowledged by alice", first));
        cluster.advance(Duration.ofMinutes(16));

        assertThat(cluster.sentSummaries())
                .containsExactly(
                        "opens finding/two_primaries/2",
                        "opens finding/commits_unconfirmed/2",
                        "acknowledges finding/two_primaries/2",
                        "escalates finding/commits_unconfirmed/2");
    }

    @Test
    void lostPrimaryInhibitsNoPrimaryFinding() {
        cluster.subscribe("pagerduty", Severity.WARNING);

        cluster.emit(EventKind.FAILOVER_STARTED, 1);
        openFinding("no_primary", Severity.CRITICAL, "");
        openFinding("two_primaries", Severity.CRITICAL, "");
        cluster.emit(EventKind.FAILOVER_PROMOTE, 2);
        cluster.advance(Duration.ofMinutes(1));
        resolveFinding("no_primary", "");

        assertThat(cluster.sentSummaries())
                .containsExactly("opens primary_lost", "opens finding/two_primaries/2", "resolves primary_lost");
    }

    @Test
    void doesNotInhibitFindingIfSourceWasNotNotified() {
        cluster.subscribe("pagerduty", Severity.CRITICAL);

        cluster.emit(EventKind.FAILOVER_REFUSED, 1);
        openFinding("no_primary", Severity.CRITICAL, "");

        assertThat(cluster.sentSummaries()).containsExactly("opens finding/no_primary/2");
    }

    @Test
    void rebootInhibitsItsFindings() {
        shutDownCleanly();
        cluster.advance(Duration.ofMinutes(4));
        cluster.emit(EventKind.SERVER_UP, 2);
        cluster.advance(Duration.ofMinutes(1));
        REBOOT_FINDINGS.forEach(finding -> resolveFinding(finding, ""));
        cluster.advance(Duration.ofMinutes(10));

        assertThat(cluster.sent).isEmpty();
    }

    @Test
    void reportsFindingsOfANodeThatDoesNotReturn() {
        shutDownCleanly();
        cluster.advance(Duration.ofMinutes(10));

        assertThat(cluster.sent).hasSameSizeAs(REBOOT_FINDINGS);
    }

    @Test
    void reportsFindingsOfAFlappingNode() {
        shutDownCleanly();
        for (int flap = 0; flap < 20; flap++) {
            cluster.emit(EventKind.SERVER_UP, 2);
            cluster.advance(Duration.ofSeconds(40));
            cluster.emit(EventKind.STANDBY_FAILURE, 2);
        }

        assertThat(cluster.sent).hasSameSizeAs(REBOOT_FINDINGS);
    }

    /// The receiver gets the findings, but not the incident of the node.
    private void shutDownCleanly() {
        cluster.subscribe("pagerduty", Severity.CRITICAL);
        cluster.emit(cluster.event(EventKind.STANDBY_FAILURE, 2, "n2 is down", Map.of("reason", "NODE_STOPPING")));
        REBOOT_FINDINGS.forEach(finding -> openFinding(finding, Severity.CRITICAL, ""));
    }
}
