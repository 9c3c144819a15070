package io.pgbaton.fleet.demo;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.access.FailoverApi;
import io.pgbaton.fleet.access.ServerSnapshot;
import io.pgbaton.fleet.client.WriteClient;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.plan.Secrets;
import io.pgbaton.fleet.run.FaultTarget;
import io.pgbaton.fleet.run.Fleet;
import io.pgbaton.fleet.run.Host;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;

/// Injects the failures of the demo.
public final class DemoFailures {

    private final Fleet fleet;
    private final ClusterPlan cluster;
    private final WriteClient writer;
    private final Clock clock;
    private final List<Long> killTimes = new ArrayList<>();

    public DemoFailures(Fleet fleet, ClusterPlan cluster, WriteClient writer, Clock clock) {
        this.fleet = fleet;
        this.cluster = cluster;
        this.writer = writer;
        this.clock = clock;
    }

    /// Kills the primary's postmaster with SIGKILL. Its host stays up, so the node rejoins automatically as a
    /// standby.
    public FailureReport crashedServer() {
        new FailoverApi(fleet.login()).rearm(cluster);
        NodePlan old = primary();
        FailureRecorder recorder = begin();
        recorder.note(old.name(), recorder.host(old).kill(FaultTarget.POSTMASTER));
        NodePlan successor = recorder.awaitSuccessorOf(old);
        recorder.awaitWritesOn(successor);
        awaitStandby(recorder, old);
        recorder.awaitHealthy();
        recorder.note(cluster.name(), successor.name() + " is primary, and all other nodes stream from it");
        killTimes.add(LostRows.lastAcknowledgedBy(old.name(), writer.log()));
        return report("the postmaster of " + old.name() + " is killed", recorder, successor);
    }

    /// Kills the agent and the server together, so the lease is not released and must expire. The host stays down.
    public FailureReport lostHost() {
        new FailoverApi(fleet.login()).rearm(cluster);
        NodePlan old = primary();
        FailureRecorder recorder = begin();
        recorder.note(old.name(), recorder.host(old).kill(FaultTarget.HOST));
        NodePlan successor = recorder.awaitSuccessorOf(old);
        recorder.awaitWritesOn(successor);
        recorder.await(
                "the remaining standbys to stream",
                () -> fleet.servers()
                        .snapshot(successor)
                        .filter(snapshot ->
                                snapshot.attached() == cluster.nodes().size() - 2)
                        .isPresent());
        recorder.note(cluster.name(), successor.name() + " is primary, and the remaining nodes stream from it");
        killTimes.add(LostRows.lastAcknowledgedBy(old.name(), writer.log()));
        return report("the host of " + old.name() + " fails", recorder, successor);
    }

    /// Starts the failed primary's server manually with `pg_ctl`, and then its agent.
    public FailureReport rejoin(NodePlan old) {
        FailureRecorder recorder = begin();
        Host host = recorder.host(old);
        host.startServerManually();
        recorder.note(old.name(), "started manually with pg_ctl: " + refusedWrite(recorder, old));
        long agentStarted = recorder.millis();
        host.start();
        recorder.note(old.name(), "agent started");
        awaitStandby(recorder, old);
        recorder.awaitHealthy();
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

    /// Returns when each killed primary acknowledged its last row, on the monotonic clock.
    List<Long> killTimes() {
        return List.copyOf(killTimes);
    }

    private FailureRecorder begin() {
        return new FailureRecorder(fleet, cluster, writer, clock);
    }

    private NodePlan primary() {
        return fleet.servers().requirePrimary(cluster);
    }

    private void awaitStandby(FailureRecorder recorder, NodePlan old) {
        recorder.await(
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
    private String refusedWrite(FailureRecorder recorder, NodePlan node) {
        ServerSnapshot snapshot = recorder.awaitFound(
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
