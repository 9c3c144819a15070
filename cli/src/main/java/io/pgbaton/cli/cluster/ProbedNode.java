package io.pgbaton.cli.cluster;

import io.pgbaton.cli.client.AgentClient;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.NodeProfile;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// A node of the cluster and the client for its agent.
record ProbedNode(NodeId node, NodeProfile profile, AgentClient agent) {

    String name() {
        return profile.name();
    }

    /// Returns the members of the current view. Falls back to the monitor service, because a network problem may
    /// also make the failover service unreachable.
    static List<ProbedNode> of(ClusterId cluster, Session session) {
        List<ProbedNode> members;
        try {
            members = sorted(session.failover().view(cluster).members().stream()
                    .map(member -> of(member.node(), member.profile(), session)));
        } catch (CommandFailed e) {
            if (e.exitCode() != ExitCode.CONNECTION) {
                throw e;
            }
            session.detail(e.line());
            members = sorted(session.monitor().cluster(cluster).nodes().stream()
                    .map(status -> of(status.node(), status.profile(), session)));
        }
        if (members.isEmpty()) {
            throw CommandFailed.badConfig("cluster " + cluster
                    + " has no nodes yet: register its primary first (pgbaton primary register --help)");
        }
        return members;
    }

    private static ProbedNode of(NodeId node, NodeProfile profile, Session session) {
        return new ProbedNode(node, profile, session.agent(profile));
    }

    private static List<ProbedNode> sorted(Stream<ProbedNode> members) {
        return members.sorted(Comparator.comparing(ProbedNode::node)).toList();
    }
}
