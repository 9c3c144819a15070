package io.pgbaton.simulation.faults;

import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.decide.state.SynchronousRules;
import io.pgbaton.simulation.SimulatedCluster;
import io.pgbaton.simulation.SimulatedHost;
import io.pgbaton.simulation.Violation;
import io.pgbaton.simulation.postgres.DataFiles;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Registers a cluster whose servers were running before their agents. Its primary must not restart (rule C4).
public final class Adoption {

    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);

    private final SimulatedCluster cluster;
    private final SynchronousRules.Mode mode;

    public Adoption(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.mode = cluster.settings().options().synchronous().defaultRule().mode();
    }

    public void run() {
        List<SimulatedHost> hosts = cluster.createHosts().toList();
        SimulatedHost primary = hosts.getFirst();
        startServers(primary, hosts.subList(1, hosts.size()));
        int incarnation = primary.server().program().incarnation();
        hosts.forEach(host -> host.disk().readsSingleDecisions = true);
        hosts.forEach(SimulatedHost::boot);
        Map<String, String> policy = Map.of("synchronous_mode", mode.name().toLowerCase(Locale.ROOT));
        cluster.register(
                cluster.chance().percent(50)
                        ? new Request.AdoptPrimary(primary.node(), policy)
                        : new Request.RegisterPrimary(primary.node()));
        if (!primary.server().isWritable() || primary.server().program().incarnation() != incarnation) {
            throw new Violation("C4: the registration restarted n" + primary.node() + ", which was already writable");
        }
    }

    private void startServers(SimulatedHost primary, List<SimulatedHost> standbys) {
        DataFiles files = primary.server().files();
        files.signal = false;
        files.role = Role.PRIMARY;
        if (mode != SynchronousRules.Mode.OFF) {
            List<NodeId> names = standbys.stream().map(SimulatedHost::node).toList();
            files.commitsWaitFor = new ClusterPolicy.Synchronous(1, names);
        }
        primary.disk().armed = false;
        cluster.invariants().startsAsPrimary(primary.node());
        standbys.forEach(standby -> standby.server().files().upstream = primary.node());
        cluster.hosts().forEach(host -> host.server().start());
        cluster.runUntil(
                _ -> standbys.stream()
                        .allMatch(standby -> standby.server().receiver().streams()),
                START_TIMEOUT);
    }
}
