package io.pgbaton.simulation.faults;

import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.simulation.SimulatedCluster;
import io.pgbaton.simulation.SimulatedHost;
import io.pgbaton.simulation.SimulationSettings;
import io.pgbaton.simulation.Violation;
import java.time.Duration;
import java.util.List;

/// The drills for requests that name a node (rules F12, P6). Each adds two standbys, and names the second.
final class RequestDrills {

    private static final Duration LONG = Duration.ofSeconds(90);

    private final SimulatedCluster cluster;
    private final Faults faults;
    private final SimulatedHost primary;
    private final SimulatedHost named;
    private final SimulatedHost spare;

    RequestDrills(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.faults = new Faults(cluster, List.of());
        this.primary = cluster.host(cluster.primary());
        this.spare = cluster.addStandby();
        this.named = cluster.addStandby();
        cluster.runUntilAllStreaming();
        // the new standbys join the synchronous set
        run(8_000, 9_000);
    }

    /// An administrator accepts the loss and names a standby with priority 0.
    void nonVoterRequested() {
        withdrawFromElections(List.of(named));
        halt();
        cluster.submit(new Request.AcceptLoss(named.node()));
        cluster.runUntil(_ -> named.server().isWritable() && cluster.view().isPrimary(named.node()), LONG);
        cluster.hosts().forEach(SimulatedHost::boot);
        restorePriorities();
    }

    /// Only standbys with priority 0 are left, and the primary is cut off but running. Their promises do not end its
    /// lease.
    void nonVoterRequestedWhileCutOff() {
        withdrawFromElections(standbys());
        cluster.isolate(primary.node());
        run(8_000, 9_000);
        cluster.submit(new Request.AcceptLoss(named.node()));
        run(40_000, 45_000);
        restorePriorities();
    }

    /// The node that `accept-loss` names is lost during its election or promotion.
    void requestedNodeLost() {
        halt();
        cluster.submit(new Request.AcceptLoss(named.node()));
        run(0, 80);
        named.powerOff();
        requireNoPromotion("F12: another node replaced the one that accept-loss named");
    }

    /// An operator, who may not accept a loss, requests a switchover in a halted cluster.
    void switchoverWhileHalted() {
        halt();
        cluster.submit(new Request.Switchover(named.node()));
        requireNoPromotion("F5: a switchover promoted a standby beyond the lag limit");
    }

    private void requireNoPromotion(String violation) {
        if (cluster.reaches(
                _ -> standbys().stream().anyMatch(host -> host.server().isWritable()), Duration.ofSeconds(50))) {
            throw new Violation(violation);
        }
        cluster.hosts().forEach(SimulatedHost::boot);
        cluster.runUntil(SimulatedCluster::isHealthy, LONG);
    }

    /// Loses the primary while all standbys are beyond the lag limit. With synchronous replication, a halt also
    /// requires the loss of a standby.
    private void halt() {
        faults.cutFromPeers(primary);
        primary.server().load(3 * SimulationSettings.MAXIMUM_LAG);
        run(1_000, 1_500);
        primary.powerOff();
        if (cluster.view().policy().commitsWaitFor().isPresent()) {
            spare.powerOff();
        }
        cluster.network().heal();
        cluster.runUntil(SimulatedCluster::isHalted, LONG);
    }

    private void withdrawFromElections(List<SimulatedHost> hosts) {
        hosts.forEach(host -> setPriority(host, 0));
        run(12_000, 13_000);
    }

    private void restorePriorities() {
        standbys()
                .forEach(host ->
                        setPriority(host, primary.disk().configured.election().priority()));
    }

    private static void setPriority(SimulatedHost host, int priority) {
        NodeProfile old = host.disk().configured;
        NodeProfile.Election election =
                new NodeProfile.Election(priority, old.election().location(), true);
        host.disk().configured = new NodeProfile(old.name(), old.kind(), election, old.address(), old.software());
        host.agent().program().kill();
    }

    private List<SimulatedHost> standbys() {
        return cluster.hosts().stream().filter(host -> host != primary).toList();
    }

    private void run(long minMillis, long maxMillis) {
        cluster.run(Duration.ofNanos(cluster.chance().millis(minMillis, maxMillis)));
    }
}
