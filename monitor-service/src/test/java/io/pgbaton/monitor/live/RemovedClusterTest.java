package io.pgbaton.monitor.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.fleet.NodeStatus;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.monitor.diagnose.Diagnosis;
import io.pgbaton.monitor.diagnose.FailoverParameters;
import io.pgbaton.monitor.diagnose.FindingChange;
import io.pgbaton.monitor.diagnose.FindingDebouncer;
import io.pgbaton.monitor.diagnose.FindingKey;
import io.pgbaton.monitor.diagnose.OpenFinding;
import io.pgbaton.monitor.diagnose.StatusReport;
import io.pgbaton.monitor.fixture.Node;
import io.pgbaton.monitor.fixture.Views;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import io.pgbaton.monitor.fleet.FindingThresholds;
import io.pgbaton.monitor.fleet.FleetPicture;
import io.pgbaton.monitor.history.table.NodeRow;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Tests how a removed cluster leaves the fleet, and how it returns.
class RemovedClusterTest {

    private static final Instant NOW = Instant.parse("2026-11-23T04:00:00Z");
    private static final Instant LATER = NOW.plusSeconds(10);
    private static final Node N1 = Node.of("orders", 1);
    private static final Node N2 = Node.of("orders", 2);
    private static final ClusterId ORDERS = N1.cluster();
    private static final ClusterView STEADY = Views.steady("orders", 1, 2);
    private static final ClusterView REMOVED = Views.removed(STEADY);

    private final FleetPicture picture = new FleetPicture(FindingThresholds.DEFAULTS);
    private final FleetSummaries summaries =
            new FleetSummaries(new LiveFleet(FindingThresholds.DEFAULTS), FailoverParameters.DEFAULTS);

    RemovedClusterTest() {
        picture.apply(STEADY);
        picture.apply(N1.described(), NOW);
        picture.apply(N1.primary(1, 5), NOW);
        picture.apply(N2.standby(1, 1, 5, 5), NOW);
    }

    private FleetSummaries.Edition refresh(Instant asOf) {
        summaries.refresh(picture.clusters(), asOf);
        return summaries.current();
    }

    /// Returns the view after n1 was registered again as the only member.
    private static ClusterView registeredAgain() {
        ClusterView alone = Views.steady("orders", 1, 1);
        return new ClusterView(ORDERS, REMOVED.version() + 1, alone.reign(), alone.phase(), alone.members());
    }

    private static OpenFinding open(String finding, @Nullable NodeId node) {
        return new OpenFinding(finding, ORDERS, new FindingKey(finding, node, ""), Severity.WARNING, NOW, "details");
    }

    @Test
    void leavesEveryListAndIsAnnouncedOnce() {
        long before = refresh(NOW).edition();
        picture.apply(REMOVED);
        FleetSummaries.Edition after = refresh(LATER);

        assertThat(picture.names(LATER)).isEmpty();
        assertThat(picture.at(LATER)).isEmpty();
        assertThat(after.entries()).isEmpty();
        assertThat(after.removedSince(before)).containsExactly(ORDERS);
        assertThat(refresh(LATER).removedSince(after.edition())).isEmpty();
        assertThat(summaries.visibleTo(_ -> false).removedSince(before)).isEmpty();
    }

    @Test
    void isListedAsUnregisteredOnlyWhileAnAgentReports() {
        picture.apply(REMOVED);
        picture.apply(N1.withState(2, ServerState.STOPPED), LATER);

        ClusterStatus status = StatusReport.of(picture.at(LATER).getFirst());
        assertThat(status.standing().phase()).isEqualTo("unregistered");
        assertThat(status.health()).isEqualTo(ClusterStatus.Health.DEGRADED);
        assertThat(status.nodes()).extracting(NodeStatus::node).containsExactly(N1.id());
        assertThat(status.standing().issues())
                .singleElement()
                .asString()
                .startsWith("n1 is not registered: the cluster was removed");
        assertThat(refresh(LATER).entries().getFirst().summary().score()).isZero();
        assertThat(refresh(LATER.plusSeconds(10)).entries()).isEmpty();
    }

    @Test
    void staysRemovedAfterMonitorRestartAndKeepsItsEvents() {
        LiveFleet fleet = new LiveFleet(FindingThresholds.DEFAULTS);
        fleet.apply(Views.event("orders", "e1", EventKind.CLUSTER_REMOVED, "alice removed the cluster", NOW));
        fleet.apply(STEADY, 0, 0);
        fleet.apply(REMOVED, 0, 1);
        fleet.markViewsLost();

        assertThat(fleet.names()).isEmpty();
        assertThat(fleet.now()).isEmpty();
        assertThat(fleet.status(ORDERS)).isEmpty();
        ClusterSnapshot kept = fleet.includingRemoved(ORDERS).orElseThrow();
        assertThat(kept.state().recent()).extracting(ClusterEvent::id).containsExactly("e1");
        assertThat(Diagnosis.allFindings(kept)).isEmpty();
        assertThat(NodeRow.of(kept)).isEmpty();
    }

    @Test
    void resolvesEveryOpenFindingImmediately() {
        picture.apply(REMOVED);
        List<OpenFinding> open = List.of(
                open("no_primary", null),
                open("unlogged_tables", null),
                open("disk_filling", N2.id()),
                open("from_a_newer_version", null));

        assertThat(new FindingDebouncer()
                        .evaluate(picture.includingRemovedAt(LATER).getFirst(), open))
                .hasSameSizeAs(open)
                .hasOnlyElementsOfType(FindingChange.Resolved.class);
    }

    @Test
    void returnsWithoutItsFormerMembersWhenRegisteredAgain() {
        long before = refresh(NOW).edition();
        picture.apply(REMOVED);
        refresh(LATER);
        picture.apply(registeredAgain());
        picture.apply(N1.primary(2, 5), LATER);

        assertThat(refresh(LATER).removedSince(before)).isEmpty();
        assertThat(summaries.current().changedSince(before)).singleElement().satisfies(summary -> {
            assertThat(summary.nodes()).isOne();
            assertThat(summary.health()).isEqualTo(ClusterStatus.Health.OK);
        });
    }

    @Test
    void resolvesFindingsOfFormerMemberWhoseAgentKeepsRunning() {
        picture.apply(registeredAgain());
        FindingDebouncer debouncer = new FindingDebouncer();
        List<OpenFinding> open = List.of(open("settings_differ", N2.id()));
        List<FindingChange> changes = new ArrayList<>();
        for (int minute = 1; minute <= 2; minute++) {
            Instant asOf = NOW.plusSeconds(60L * minute);
            picture.apply(N1.primary(1 + minute, 5), asOf);
            picture.apply(N2.withState(1 + minute, ServerState.STOPPED), asOf);
            changes.addAll(debouncer.evaluate(picture.at(asOf).getFirst(), open));
        }

        assertThat(changes).filteredOn(FindingChange.Resolved.class::isInstance).hasSize(1);
    }
}
