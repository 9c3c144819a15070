package io.pgbaton.cli.session;

import io.pgbaton.contracts.id.ClusterId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Parameters;

/// The optional `CLUSTER` argument of a command.
public final class ClusterSelector {

    @Parameters(arity = "0..1", paramLabel = "CLUSTER", description = "Cluster name (default: from --cluster or -f)")
    private @Nullable String cluster;

    public ClusterId required(Session session) {
        return cluster == null ? session.requiredCluster() : session.clusterArgument(cluster);
    }

    /// Returns the selected cluster, or empty for all clusters.
    public Optional<ClusterId> optional(Session session) {
        return cluster == null ? session.cluster() : Optional.of(session.clusterArgument(cluster));
    }
}
