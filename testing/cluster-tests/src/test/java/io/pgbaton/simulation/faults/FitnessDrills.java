package io.pgbaton.simulation.faults;

import io.pgbaton.contracts.report.Defect;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.simulation.SimulatedCluster;
import io.pgbaton.simulation.SimulatedHost;
import io.pgbaton.simulation.Violation;
import java.time.Duration;
import java.util.List;

/// The drills for unfit standbys (rule P7).
record FitnessDrills(SimulatedCluster cluster) {

    private static final Duration REPORTED = Duration.ofSeconds(65);
    private static final Duration SETTLED = Duration.ofSeconds(25);

    /// The only fit standby stops receiving WAL just before the crash. It wins only if it must copy the rest.
    void fitStandbyIsBehind() {

        SimulatedHost primary = cluster.host(cluster.primary());
        List<SimulatedHost> standbys = standbys();
        SimulatedHost fit = standbys.getLast();
        standbys.stream().filter(host -> host != fit).forEach(FitnessDrills::damage);
        cluster.run(REPORTED);
        cluster.network().cut(primary.address(), fit.address());
        cluster.run(Duration.ofNanos(cluster.chance().millis(0, 600)));
        primary.server().kill();
        if (standbys.size() == 1 || cluster.chance().percent(50)) {
            cluster.network().heal();
        }
        cluster.run(SETTLED);
        finish(cluster.view().policy().commitsWaitFor().isEmpty());
    }

    /// No standby may be promoted, so the crashed primary must resume (rule F7a).
    void prePromoteFails() {
        SimulatedHost primary = cluster.host(cluster.primary());
        List<SimulatedHost> standbys = standbys();
        cluster.hosts().forEach(host -> host.disk().prePromoteSucceeds = false);
        cluster.run(SETTLED);
        primary.server().kill();
        if (cluster.reaches(
                _ -> standbys.stream().anyMatch(host -> host.server().isWritable()), REPORTED)) {
            throw new Violation("F7a: a node was promoted although its hook failed");
        }
        cluster.runUntil(_ -> primary.server().isWritable(), REPORTED);
        cluster.hosts().forEach(host -> host.disk().prePromoteSucceeds = true);
    }

    void noStandbyIsFit() {
        standbys().forEach(FitnessDrills::damage);
        cluster.run(REPORTED);
        cluster.host(cluster.primary()).server().kill();
        cluster.run(SETTLED);
        finish(true);
    }

    void damagedBeforeSwitchover() {
        SimulatedHost target = standbys().getFirst();
        damage(target);
        cluster.submit(new Request.Switchover(cluster.chance().percent(50) ? target.node() : null));
        cluster.run(SETTLED);
        finish(true);
    }

    private void finish(boolean mustBeFit) {
        if (cluster.invariants().lostCommits() > 0) {
            throw new Violation("P7: the preference for a fit node lost commits");
        }
        if (mustBeFit && !cluster.host(cluster.primary()).disk().defects.isEmpty()) {
            throw new Violation("P7: an unfit node was promoted");
        }
        cluster.hosts().forEach(host -> host.disk().defects = List.of());
    }

    private List<SimulatedHost> standbys() {
        return cluster.hosts().stream()
                .filter(host -> !host.node().equals(cluster.primary()))
                .toList();
    }

    private static void damage(SimulatedHost host) {
        host.disk().defects = List.of(Defect.of("hba", Defect.Impact.CLIENTS, "rejects a client", "admit it"));
    }
}
