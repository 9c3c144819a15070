package io.pgbaton.simulation.faults;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeName;
import io.pgbaton.contracts.report.Defect;
import io.pgbaton.simulation.SimulatedCluster;
import io.pgbaton.simulation.SimulatedHost;
import io.pgbaton.simulation.postgres.SimulatedPostgres;
import java.time.Duration;
import java.util.List;

/// A replication client that is not a member, but whose node has the name of one (rule E2). It follows the current
/// primary until that server stops.
final class OutsideFollower {
    private static final long REPLY_INTERVAL = 50_000_000L;

    /// The interval of the agent's inspections, and the time to change the synchronous set.
    private static final Duration DISCOVERY = Duration.ofSeconds(65);

    private final SimulatedCluster cluster;
    private final SimulatedHost primary;
    private final ClusterView.Member namesake;

    OutsideFollower(SimulatedCluster cluster, ClusterView.Member namesake) {
        this.cluster = cluster;
        this.primary = cluster.host(cluster.primary());
        this.namesake = namesake;
    }

    /// Connects as the leader of a standby cluster, whose agent chooses the `application_name`.
    void connectAsStandbyCluster() {
        String node = namesake.profile().name();
        connect(has(Mutation.OUTSIDER_USES_NODE_NAME) ? node : NodeName.ofOutsider(new ClusterId("reports"), node));
    }

    /// Connects under the member's name. The guarantee applies from the primary's next inspection.
    void connectAsForeignClient() {
        connect(namesake.profile().name());
        if (!has(Mutation.FOREIGN_SENDER_IGNORED)) {
            primary.disk().defects = List.of(
                    Defect.of(Defect.FOREIGN_SENDER, Defect.Impact.WARNING, "shares its name", "rename the client")
                            .at(namesake.node()));
        }
        cluster.run(DISCOVERY);
    }

    private void connect(String applicationName) {
        cluster.trace("outside follower connects as " + applicationName);
        if (NodeName.same(applicationName, namesake.profile().name())) {
            confirm();
        }
    }

    private void confirm() {
        SimulatedPostgres server = primary.server();
        server.commits()
                .confirmedInNameOf(
                        namesake.node(), server.files().wal.until(server.files().flushed()));
        server.program().after(REPLY_INTERVAL, this::confirm);
    }

    private boolean has(Mutation mutation) {
        return cluster.settings().mutations().contains(mutation);
    }
}
