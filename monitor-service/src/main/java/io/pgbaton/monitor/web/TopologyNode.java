package io.pgbaton.monitor.web;

import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.fleet.NodeStatus;
import io.pgbaton.contracts.fleet.Topology;
import io.pgbaton.contracts.id.PostgresVersion;
import io.pgbaton.contracts.report.Role;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// A node in the replication tree.
public record TopologyNode(String cluster, NodeBadge node, Facts facts, String link, List<TopologyNode> children) {

    /// A node's details. `silent` describes missing heartbeats and is otherwise empty. `lag` is empty for the
    /// primary, and `version` for a server that is unavailable.
    public record Facts(
            String lsn,
            String timeline,
            String lag,
            String lease,
            String silent,
            String location,
            String version,
            String notes) {}

    private static final long HEARTBEAT_TIMEOUT_MILLIS = 3_000;

    public static List<TopologyNode> tree(ClusterStatus status) {
        return Topology.of(status).roots().stream()
                .map(branch -> of(status, branch))
                .toList();
    }

    private static TopologyNode of(ClusterStatus status, Topology.Branch branch) {
        NodeStatus node = branch.node();
        List<TopologyNode> children =
                branch.standbys().stream().map(below -> of(status, below)).toList();
        return new TopologyNode(status.cluster().name(), NodeBadge.of(node), facts(node), link(status, node), children);
    }

    private static String link(ClusterStatus status, NodeStatus node) {
        boolean isWitness = node.role() == Role.WITNESS;
        if (node.node().equals(status.primary()) || isWitness) {
            return isWitness ? "monitoring" : "";
        }

        boolean healthy = NodeBadge.of(node).tone().equals("good");
        return healthy
                        && status.messageOf("standby_detached", node.node()).isEmpty()
                        && Topology.upstream(node).isPresent()
                ? "streaming"
                : "not streaming";
    }

    private static Facts facts(NodeStatus node) {
        Optional<NodeStatus.Position> position =
                Optional.ofNullable(node.reported().position());
        long age = node.reported().ageMillis();
        return new Facts(
                position.map(NodeStatus.Position::lsn).map(Object::toString).orElse("–"),
                position.map(NodeStatus.Position::timeline)
                        .map(Object::toString)
                        .orElse("–"),
                node.role() == Role.STANDBY ? NodeBadge.lagBytesAndTime(node) : "",
                node.role() == Role.PRIMARY || "released".equals(node.reported().lease())
                        ? Optional.ofNullable(node.reported().lease()).orElse("none")
                        : "",
                silence(age),
                node.profile().election().location().toLowerCase(Locale.ROOT),
                node.state() == null || node.state().isUnavailable()
                        ? ""
                        : String.join(
                                "",
                                PostgresVersion.format(Stream.ofNullable(
                                        node.profile().software().postgres()))),
                node.notes());
    }

    private static String silence(long age) {
        if (age < 0) {
            return "no heartbeat received";
        }
        return age < HEARTBEAT_TIMEOUT_MILLIS ? "" : "no heartbeat for " + inOneUnit(Duration.ofMillis(age));
    }

    private static String inOneUnit(Duration time) {
        if (time.toMinutes() < 2) {
            return time.toSeconds() + " s";
        }
        if (time.toHours() < 2) {
            return time.toMinutes() + " min";
        }
        return time.toDays() < 2 ? time.toHours() + " h" : time.toDays() + " days";
    }
}
