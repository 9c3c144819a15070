package io.pgbaton.cli.member;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.request.NodeSelector;
import io.pgbaton.cli.request.OperatorRequest;
import io.pgbaton.cli.request.RequestOptions;
import io.pgbaton.cli.request.RequestRunner;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.request.Request;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `pgbaton primary unregister`, `standby unregister` and `witness unregister`: remove a node from its cluster.
public abstract class UnregisterCommand implements Verb {

    @Mixin
    private NodeSelector node = new NodeSelector();

    @Option(
            names = {"-F", "--force"},
            description = "Unregister the node even if other standbys stream from it; they switch to the primary")
    private boolean force;

    @Mixin
    private RequestOptions options = new RequestOptions();

    NodeProfile.Kind expectedKind() {
        return NodeProfile.Kind.SERVER;
    }

    /// Unregisters the node if it is of the expected kind. The check guards against a mistyped node ID.
    @Override
    public ExitCode call(Session session) {
        ClusterId cluster = session.requiredCluster();
        NodeId nodeId = node.resolve(session);
        session.failover()
                .view(cluster)
                .member(nodeId)
                .filter(member -> member.profile().kind() != expectedKind())
                .ifPresent(member -> {
                    throw CommandFailed.badConfig(wrongKindMessage(member));
                });
        OperatorRequest request = new OperatorRequest(
                "unregistering node " + nodeId + " of " + cluster,
                cluster,
                new Request.UnregisterNode(nodeId, force),
                Duration.ofSeconds(60));
        return new RequestRunner(session, options)
                .run(request, ExitCode.BAD_CONFIG, "node " + nodeId + " was removed from " + cluster);
    }

    private static String wrongKindMessage(ClusterView.Member member) {
        String label = "node " + member.node() + " (" + member.profile().name() + ")";
        return switch (member.profile().kind()) {
            case WITNESS -> label + " is a witness: use pgbaton witness unregister";
            case SERVER -> label + " is not a witness: use pgbaton standby unregister";
        };
    }

    @Command(
            name = "unregister",
            description = {
                "Permanently removes a former primary from the cluster. The current primary cannot be removed: run pgbaton standby switchover first.",
                "The default node is the one in this host's agent.conf."
            },
            footer = {"", "Examples:", "  pgbaton primary unregister --cluster orders --node-id 1 --dry-run"})
    public static final class Primary extends UnregisterCommand {}

    @Command(
            name = "unregister",
            description = {
                "Removes a standby from the cluster, so that pgbaton stops managing it. Its server keeps running and streaming until you stop it. To add it back, run pgbaton standby register.",
                "The default node is the one in this host's agent.conf."
            },
            footer = {
                "",
                "Examples:",
                "  pgbaton standby unregister --cluster orders --node-id 3 --dry-run",
                "  pgbaton standby unregister --cluster orders --node-id 3"
            })
    public static final class Standby extends UnregisterCommand {}

    @Command(
            name = "unregister",
            description = {
                "Removes a witness from the cluster. To add it back, run pgbaton witness register.",
                "The default node is the one in this host's agent.conf."
            },
            footer = {"", "Examples:", "  pgbaton witness unregister --cluster orders --node-id 9"})
    public static final class Witness extends UnregisterCommand {
        @Override
        NodeProfile.Kind expectedKind() {
            return NodeProfile.Kind.WITNESS;
        }
    }
}
