package io.pgbaton.contracts.fleet;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.operation.DrillResult;
import io.pgbaton.contracts.text.Labels;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The current status of a cluster: the response of `GET /api/v1/clusters/{cluster}` and an element of `GET
/// /api/v1/clusters`. `primary` comes from the view and is null before registration.
///
/// @param findings the `issues` of `standing` with their codes; older monitors omit them
/// @param obstacle null if the cluster has a primary and can fail over; older monitors omit it
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ClusterStatus(
        ClusterId cluster,
        Health health,
        Standing standing,
        @Nullable NodeId primary,
        List<NodeStatus> nodes,
        @Nullable Outlook failover,
        List<Issue> findings,
        @Nullable Obstacle obstacle) {

    public ClusterStatus(
            ClusterId cluster,
            Health health,
            Standing standing,
            @Nullable NodeId primary,
            List<NodeStatus> nodes,
            @Nullable Outlook failover) {
        this(cluster, health, standing, primary, nodes, failover, List.of(), null);
    }

    public ClusterStatus(
            ClusterId cluster, Health health, Standing standing, @Nullable NodeId primary, List<NodeStatus> nodes) {
        this(cluster, health, standing, primary, nodes, null);
    }

    @JsonCreator
    public ClusterStatus {
        nodes = nodes == null ? List.of() : List.copyOf(nodes);
        findings = findings == null ? List.of() : List.copyOf(findings);
    }

    /// A current problem. `finding` is a name from docs/reference/findings.md, and `node` is null for the cluster.
    public record Issue(String finding, @Nullable NodeId node, String message) {}

    /// Returns the message of the finding with this name about `node`.
    public Optional<String> messageOf(String finding, NodeId node) {
        return findings.stream()
                .filter(issue -> issue.finding().equals(finding) && node.equals(issue.node()))
                .map(Issue::message)
                .findFirst();
    }

    /// Returns the merged labels of all nodes. The primary's labels take precedence.
    public Map<String, String> labels() {
        Stream<NodeStatus> standbys = nodes.stream().filter(node -> !node.node().equals(primary));
        Stream<NodeStatus> first = nodes.stream().filter(node -> node.node().equals(primary));
        return Labels.merged(Stream.concat(standbys, first)
                .map(node -> node.profile().labels())
                .toList());
    }

    /// Whether the cluster would survive the loss of its primary's host, and why not.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Outlook(
            boolean ready, List<String> obstacles, @Nullable DrillResult lastDrill) {
        public Outlook {
            obstacles = obstacles == null ? List.of() : List.copyOf(obstacles);
        }
    }

    public enum Health {
        /// The primary is running and every standby is streaming.
        OK,
        /// The primary is running, but another node is down, disconnected or lagging.
        DEGRADED,
        /// An election or a switchover is in progress.
        FAILING_OVER,
        /// No writable primary.
        DOWN,
        /// Operator action is required.
        HALTED
    }

    /// `phase` is the view's phase: unregistered, steady, stopping, freezing, promoting or halted. `asOf` is the
    /// time of the snapshot, and `issues` are human-readable messages.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Standing(Term term, long viewVersion, String phase, Instant asOf, List<String> issues) {
        public Standing {
            issues = issues == null ? List.of() : List.copyOf(issues);
        }
    }
}
