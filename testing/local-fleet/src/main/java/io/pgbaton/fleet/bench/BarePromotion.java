package io.pgbaton.fleet.bench;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.access.ServerClient;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.plan.Secrets;
import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.fleet.run.FaultTarget;
import io.pgbaton.fleet.run.Fleet;
import io.pgbaton.fleet.run.Host;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;

/// Measures the time from `pg_promote` to the first write on an unmanaged standby. This time is included in every
/// write gap, and pgbaton cannot shorten it.
final class BarePromotion {

    private static final Duration PROMOTION_TIMEOUT = Duration.ofSeconds(30);

    private final Fleet fleet;
    private final ClusterPlan cluster;

    BarePromotion(Fleet fleet, ClusterPlan cluster) {
        this.fleet = fleet;
        this.cluster = cluster;
    }

    /// Kills all guards and agents first, because they would fence a server that is writable without a lease.
    long millis() {
        ServerClient servers = fleet.servers();
        NodePlan primary = servers.requirePrimary(cluster);
        NodePlan standby = cluster.nodes().stream()
                .filter(node -> !node.equals(primary))
                .findFirst()
                .orElseThrow(() -> new FleetException("Cluster " + cluster.name() + " has no standby"));
        cluster.nodes().forEach(node -> killGuardAndAgent(fleet.host(node)));
        // Same conditions as a failover: the primary is down and the standby has received its WAL.
        fleet.host(primary).kill(FaultTarget.POSTMASTER);
        try (Connection connection = servers.connect(standby, Secrets.SUPERUSER, Secrets.APP)) {
            return millis(standby, connection);
        } catch (SQLException e) {
            throw new FleetException(standby.label() + " cannot be promoted: " + e.getMessage(), e);
        }
    }

    static void killGuardAndAgent(Host host) {
        if (host.isGuardRunning()) {
            host.kill(FaultTarget.GUARD);
        }
        if (host.isAgentRunning()) {
            host.kill(FaultTarget.AGENT);
        }
    }

    private static long millis(NodePlan standby, Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            long begin = System.nanoTime();
            statement.execute("SELECT pg_promote(wait => false)");
            if (!Deadline.in(PROMOTION_TIMEOUT).await(() -> isWritable(statement))) {
                throw new FleetException(
                        standby.label() + " is not writable " + PROMOTION_TIMEOUT.toSeconds() + " s after pg_promote");
            }
            statement.execute("CREATE TEMPORARY TABLE written (id int)");
            return (System.nanoTime() - begin) / 1_000_000;
        }
    }

    private static boolean isWritable(Statement statement) {
        try (ResultSet row = statement.executeQuery("SELECT pg_is_in_recovery()")) {
            return row.next() && !row.getBoolean(1);
        } catch (SQLException e) {
            throw new FleetException("The server did not respond during promotion: " + e.getMessage(), e);
        }
    }
}
