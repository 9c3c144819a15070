package io.pgbaton.cli.member;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.request.NodeRequest;
import io.pgbaton.cli.request.NodeSelector;
import io.pgbaton.cli.request.OperatorRequest;
import io.pgbaton.cli.request.RequestOptions;
import io.pgbaton.cli.request.RequestRunner;
import io.pgbaton.cli.session.Session;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.request.Request;
import java.time.Duration;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The shared options and implementation of `primary unregister`, `standby unregister` and `witness unregister`.
final class NodeRemoval {

    @Mixin
    private NodeSelector node = new NodeSelector();

    @Option(
            names = {"-F", "--force"},
            description = "Unregister the node even if other standbys stream from it; they switch to the primary")
    private boolean force;

    @Mixin
    private RequestOptions options = new RequestOptions();

    /// Unregisters the node if it is of the given `kind`. The check guards against a mistyped node ID.
    ExitCode run(Session session, NodeProfile.Kind kind) {
        ClusterId cluster = session.requiredCluster();
        NodeId nodeId = node.resolve(session);
        session.failover()
                .view(cluster)
                .member(nodeId)
                .filter(member -> member.profile().kind() != kind)
                .ifPresent(member -> {
                    throw CommandFailed.badConfig(wrongKindMessage(member));
                });
        OperatorRequest request = new OperatorRequest(
                "unregistering node " + nodeId + " of " + cluster,
                cluster,
                new Request.UnregisterNode(nodeId, force),
                Duration.ofSeconds(60));
        return new NodeRequest(request, ExitCode.BAD_CONFIG, "node " + nodeId + " was removed from " + cluster)
                .run(new RequestRunner(session, session.failover(), options));
    }

    private static String wrongKindMessage(ClusterView.Member member) {
        String label = "node " + member.node() + " (" + member.profile().name() + ")";
        return switch (member.profile().kind()) {
            case WITNESS -> label + " is a witness: use pgbaton witness unregister";
            case SERVER -> label + " is not a witness: use pgbaton standby unregister";
        };
    }
}
