package io.pgbaton.cli.session;

import io.pgbaton.contracts.id.ClusterId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Parameters;

/// The optional `CLUSTER` argument of a command.
public final class ClusterChoice {

    @Parameters(arity = "0..1", paramLabel = "CLUSTER", description = "Cluster name (default: from --cluster or -f)")
    private @Nullable String cluster;

    public ClusterId in(Session session) {
        return cluster == null ? session.requiredCluster() : session.onlyCluster(cluster);
    }

    /// Returns the selected cluster, or empty for all clusters.
    public Optional<ClusterId> orFleet(Session session) {
        return cluster == null ? session.cluster() : Optional.of(session.onlyCluster(cluster));
    }
}
