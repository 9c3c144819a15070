package io.pgbaton.cli.setup;

import io.pgbaton.cli.client.FailoverClient;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.request.OperatorRequest;
import io.pgbaton.cli.request.RequestOptions;
import io.pgbaton.cli.request.RequestRunner;
import io.pgbaton.cli.session.Session;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.request.CloneOptions;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.request.RequestStatus;
import java.time.Duration;

/// Makes a node whose agent runs in `unit` a member of its cluster.
public record NodeRegistration(Session session, FailoverClient failover, ClusterId cluster, NodeId node, String unit) {

    /// The access token of a joining host is valid for an hour.
    private static final Duration REQUEST_TIMEOUT = Duration.ofMinutes(50);

    public void asPrimary() {
        request(new Request.RegisterPrimary(node));
    }

    public void asClone(boolean externalConfiguration) {
        request(new Request.CloneStandby(
                node,
                null,
                new CloneOptions(true, null, externalConfiguration ? CloneOptions.ExternalFiles.SAMEPATH : null)));
    }

    /// Waits until the node is the primary, an electable standby or a witness.
    public void awaitReady() {
        SetupPlan.retry(unit, () -> {
            ClusterView view = failover.view(cluster);
            if (!(view.phase() instanceof Phase.Steady)
                    || view.member(node).filter(member -> votes(view, member)).isEmpty()) {
                throw CommandFailed.badConfig("node " + node + " is not a voting member of " + cluster);
            }
        });
    }

    public static boolean votes(ClusterView view, ClusterView.Member member) {
        return member.electable()
                || view.isPrimary(member.node())
                || member.profile().kind() == NodeProfile.Kind.WITNESS;
    }

    private boolean isMember() {
        return failover.viewOrEmpty(cluster).member(node).isPresent();
    }

    /// Waits with dry runs until the agent has reported and, for a standby, until the cluster has a primary.
    private void request(Request.Wish action) {
        OperatorRequest request = new OperatorRequest("join", cluster, action, REQUEST_TIMEOUT);
        SetupPlan.retry(unit, () -> {
            if (!isMember()) {
                requireDone(RequestRunner.nested(session, failover, RequestOptions.silentDryRun())
                        .submitAndWait(request));
            }
        });
        if (!isMember()) {
            requireDone(new RequestRunner(session, failover, new RequestOptions()).submitAndWait(request));
        }
    }

    private static void requireDone(RequestRunner.Result result) {
        if (!result.isDone()) {
            throw CommandFailed.badConfig(
                    (result.status().state() == RequestStatus.State.RUNNING ? "the request is still running: " : "")
                            + result.lastStep());
        }
    }
}
