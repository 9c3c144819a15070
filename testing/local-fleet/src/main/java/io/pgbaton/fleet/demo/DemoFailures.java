package io.pgbaton.fleet.demo;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.access.ServerSnapshot;
import io.pgbaton.fleet.chaos.Expectation;
import io.pgbaton.fleet.chaos.Scenario;
import io.pgbaton.fleet.chaos.ScenarioResult;
import io.pgbaton.fleet.chaos.ScenarioRunner;
import io.pgbaton.fleet.chaos.Testbed;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.plan.Secrets;
import io.pgbaton.fleet.run.FaultTarget;
import io.pgbaton.fleet.run.Fleet;
import io.pgbaton.fleet.run.Host;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Injects the failures of the demo.
public final class DemoFailures {

    private final Fleet fleet;
    private final ClusterPlan cluster;
    private final Testbed testbed;
    /// When each killed primary acknowledged its last row, on the monotonic clock.
    private final List<Long> killTimes = new ArrayList<>();

    private DemoFailures(Testbed testbed) {
        this.fleet = testbed.fleet();
        this.cluster = testbed.cluster();
        this.testbed = testbed;
    }

    /// Runs the failures that `script` selects as one scenario on the first cluster of `sandbox`.
    public static ScenarioResult runOn(Fleet sandbox, Consumer<DemoFailures> script) {
        return ScenarioRunner.runOn(
                sandbox,
                new Scenario(
                        0,
                        "demo",
                        "postmaster crashes and host losses",
                        Expectation.anyPrimary(Expectation.Loss.UNRECEIVED),
                        testbed -> script.accept(new DemoFailures(testbed))));
    }

    /// Kills the primary's postmaster with SIGKILL. Its host stays up, so the node rejoins automatically as a
    /// standby.
    public FailureReport crashedServer() {
        testbed.failover().rearm(cluster);
        NodePlan old = testbed.currentPrimary();
        FailureRecorder recorder = new FailureRecorder(testbed);
        recorder.note(old.name(), testbed.host(old).kill(FaultTarget.POSTMASTER));
        NodePlan successor = testbed.awaitSuccessorOf(old);
        awaitStandby(recorder, old);
        testbed.awaitHealthy();
        recorder.note(cluster.name(), successor.name() + " is primary, and all other nodes stream from it");
        killTimes.add(LostRows.lastAcknowledgedBy(old.name(), testbed.client().log()));
        return report("the postmaster of " + old.name() + " is killed", recorder, successor);
    }

    /// Kills the agent and the server together, so the lease is not released and must expire. The host stays down.
    public FailureReport lostHost() {
        testbed.failover().rearm(cluster);
        NodePlan old = testbed.currentPrimary();
        FailureRecorder recorder = new FailureRecorder(testbed);
        recorder.note(old.name(), testbed.host(old).kill(FaultTarget.HOST));
        NodePlan successor = testbed.awaitSuccessorOf(old);
        testbed.await(
                "the remaining standbys to stream",
                () -> fleet.servers()
                        .snapshot(successor)
                        .filter(snapshot ->
                                snapshot.attached() == cluster.nodes().size() - 2)
                        .isPresent());
        recorder.note(cluster.name(), successor.name() + " is primary, and the remaining nodes stream from it");
        killTimes.add(LostRows.lastAcknowledgedBy(old.name(), testbed.client().log()));
        return report("the host of " + old.name() + " fails", recorder, successor);
    }

    /// Starts the failed primary's server manually with `pg_ctl`, and then its agent.
    public FailureReport rejoin(NodePlan old) {
        FailureRecorder recorder = new FailureRecorder(testbed);
        Host host = testbed.host(old);
        host.startServerManually();
        recorder.note(old.name(), "started manually with pg_ctl: " + refusedWrite(old));
        long agentStarted = recorder.millis();
        host.start();
        recorder.note(old.name(), "agent started");
        awaitStandby(recorder, old);
        testbed.awaitHealthy();
        recorder.note(
                cluster.name(), "all standbys are streaming again after " + (recorder.millis() - agentStarted) + " ms");
        return new FailureReport(
                old.name() + " rejoins",
                recorder.gap().millis(),
                null,
                recorder.millis() - agentStarted,
                recorder.timeline());
    }

    /// Returns the node whose host is down.
    public NodePlan deadNode() {
        return cluster.nodes().stream()
                .filter(node -> !fleet.host(node).isGuardRunning())
                .findFirst()
                .orElseThrow(() -> new FleetException("No host of " + cluster.name() + " is down"));
    }

    /// Counts the lost rows. The scenario must have ended, and its last kill must have been a host loss.
    DemoReport.Rows rows() {
        return new LostRows(fleet, cluster, testbed.client().log()).after(killTimes);
    }

    private void awaitStandby(FailureRecorder recorder, NodePlan old) {
        testbed.await(
                old.label() + " to rejoin as a streaming standby",
                () -> fleet.servers()
                        .snapshot(old)
                        .filter(snapshot -> snapshot.inRecovery() && snapshot.receiving())
                        .isPresent());
        recorder.note(old.name(), "rejoined as a streaming standby");
    }

    private static FailureReport report(String title, FailureRecorder recorder, NodePlan successor) {
        return new FailureReport(
                title, recorder.gap().millis(), successor.name(), recorder.millis(), recorder.timeline());
    }

    /// Tries to write to a node that must be read-only, and describes the rejection.
    private String refusedWrite(NodePlan node) {
        ServerSnapshot snapshot = testbed.awaitFound(
                "a response from " + node.label() + " after pg_ctl start",
                () -> fleet.servers().snapshot(node));
        if (snapshot.isPrimary()) {
            throw new FleetException(node.label() + " is WRITABLE after a manual start");
        }
        try (Connection connection = fleet.servers().connect(node, Secrets.APP, Secrets.APP);
                Statement statement = connection.createStatement()) {
            statement.execute("INSERT INTO writes (id) VALUES (-1)");
        } catch (SQLException e) {
            return "it rejects writes (" + firstLineOf(e) + ")";
        }
        throw new FleetException(node.label() + " ACCEPTED A WRITE after a manual start");
    }

    private static String firstLineOf(SQLException e) {
        return List.of(String.valueOf(e.getMessage()).split("\n", -1)).getFirst();
    }
}
