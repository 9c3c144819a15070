package io.pgbaton.fleet.chaos.scenario;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.chaos.ClientImpact;
import io.pgbaton.fleet.chaos.ClientObserver;
import io.pgbaton.fleet.chaos.Expectation;
import io.pgbaton.fleet.chaos.HostFleet;
import io.pgbaton.fleet.chaos.ScenarioResult;
import io.pgbaton.fleet.chaos.Testbed;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.postgres.PostgresProcesses;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// One cluster during a scenario: its clients, what is expected of it, and the violations found so far.
final class WatchedCluster implements AutoCloseable {

    private static final Expectation UNDISTURBED = Expectation.noFailover(Duration.ofMillis(500));
    private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(200);

    /// Resolves gaps to 10 ms and leaves a small machine enough CPU for the fleet.
    private static final int ROWS_PER_SECOND = 100;

    private final ClientObserver clients;
    private final Testbed testbed;
    private final PostgresProcesses server;
    private final Optional<Long> initialPostmaster;
    private final List<String> broken = new ArrayList<>();
    private final List<String> late = new ArrayList<>();
    private Expectation expectation = UNDISTURBED;

    WatchedCluster(HostFleet hosts, ClusterPlan cluster, boolean shortened) {
        NodePlan primary = hosts.fleet().servers().requirePrimary(cluster);
        this.server = hosts.fleet().data(primary).processes();
        this.initialPostmaster = server.postmaster();
        this.clients = ClientObserver.start(
                hosts.fleet(), cluster, CONNECT_TIMEOUT, ClientObserver.on(hosts), ROWS_PER_SECOND);
        this.testbed = new Testbed(hosts, clients.writer(), shortened, primary);
    }

    Testbed testbed() {
        return testbed;
    }

    String name() {
        return testbed.cluster().name();
    }

    /// The primary at the start of the scenario.
    NodePlan primary() {
        return testbed.primary();
    }

    /// Allows a disturbance from now on. The cluster must have been undisturbed until now.
    void expect(Expectation next) {
        checkPrimaryKeptRunning();
        long gapMillis = clients.longestGapMillis();
        checkDuration("write gap before the primary failed", gapMillis, UNDISTURBED.gap());
        expectation = next;
    }

    /// Records a violation that is wrong on any machine.
    void fail(String violation) {
        broken.add(violation);
    }

    /// Records a measurement, and marks the result as late if it exceeds `limit`.
    void checkDuration(String what, long millis, Duration limit) {
        testbed.note(what + ": " + millis + " ms");
        if (millis > limit.toMillis()) {
            late.add(what + " " + millis + " ms, expected at most " + limit.toMillis() + " ms");
        }
    }

    /// The monotonic time of the first write that a node other than the initial primary acknowledged.
    long firstWriteElsewhereNanos() {
        return clients.writer().log().stream()
                .filter(row -> !row.node().equals(primary().name()))
                .findFirst()
                .orElseThrow(() -> new FleetException("No other node of " + name() + " has accepted a write"))
                .atNanos();
    }

    /// Stops the clients and evaluates what they saw. `recoveryMillis` is the time from repair to a healthy fleet.
    ScenarioResult result(OutageScenario scenario, long recoveryMillis) {
        if (expectation.equals(UNDISTURBED)) {
            checkPrimaryKeptRunning();
        }
        ClientImpact impact = clients.impact(recoveryMillis);
        broken.addAll(expectation.broken(impact));
        late.addAll(expectation.late(impact));
        return new ScenarioResult(
                0,
                scenario.name() + "/" + name(),
                scenario.title() + " (" + topology() + ")",
                impact,
                testbed.notes(),
                broken,
                late,
                "");
    }

    @Override
    public void close() {
        clients.close();
    }

    /// Whether the initial primary's PostgreSQL has been stopped or restarted.
    boolean hasPrimaryStopped() {
        return !server.postmaster().equals(initialPostmaster);
    }

    private void checkPrimaryKeptRunning() {
        if (hasPrimaryStopped()) {
            fail("the healthy primary " + primary().label() + " was stopped or restarted");
        }
    }

    private String topology() {
        ClusterPlan cluster = testbed.cluster();
        String nodes = cluster.nodes().size() == 1 ? "1 node" : cluster.nodes().size() + " nodes";
        return cluster.witnesses().isEmpty() ? nodes : nodes + " and a witness";
    }
}
