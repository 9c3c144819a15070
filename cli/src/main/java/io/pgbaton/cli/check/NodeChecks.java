package io.pgbaton.cli.check;

import io.pgbaton.cli.client.AgentClient;
import io.pgbaton.cli.client.StatusCodes;
import io.pgbaton.cli.output.Amounts;
import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.fleet.NodeStatus;
import io.pgbaton.contracts.fleet.Topology;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Checks one node, using the monitor's status and the node's agent. A check that needs the agent is UNKNOWN if the
/// agent is unreachable.
public record NodeChecks(
        ClusterStatus cluster, NodeStatus node, Optional<AgentClient.Node> agent, Thresholds thresholds) {

    private static final String SLOT = "repmgr_slot_";
    private static final long MAX_BYTES_IN_FLIGHT = 64L << 20;

    public CheckResult run(Check check) {
        boolean fromAgent = check == Check.ARCHIVE_READY || check == Check.SLOTS;
        if (!fromAgent && StatusCodes.state(node) == NodeStatus.State.UNKNOWN) {
            return CheckResult.unknown("the monitor has no current data from Kafka");
        }
        if ((check == Check.SLOTS || check == Check.MISSING_SLOTS)
                && node.role() != Role.WITNESS
                && agent.filter(report -> report.heartbeat().server().state() != ServerState.RUNNING)
                        .isPresent()) {
            return CheckResult.unknown("PostgreSQL is not running");
        }
        return switch (check) {
            case ROLE -> role();
            case REPLICATION_LAG -> lag();
            case ARCHIVE_READY -> archive();
            case UPSTREAM -> upstream();
            case DOWNSTREAM -> downstream();
            case SLOTS -> slots();
            case MISSING_SLOTS -> missingSlots();
            case LEASE -> lease();
            case AGENT -> heartbeat();
        };
    }

    private CheckResult role() {
        Role reported = node.reported().role();
        if (node.role() == Role.WITNESS) {
            return CheckResult.ok("node is witness");
        }
        if (node.reported().state() != ServerState.RUNNING || reported == null) {
            return CheckResult.critical(
                    "node is registered as " + roleName(node.role()) + " but PostgreSQL is not running");
        }
        return reported == node.role()
                ? CheckResult.ok("node is " + roleName(reported))
                : CheckResult.critical(
                        "node is registered as " + roleName(node.role()) + " but running as " + roleName(reported));
    }

    private CheckResult lag() {
        if (node.role() != Role.STANDBY) {
            return CheckResult.ok("N/A - node is " + roleName(node.role())).with("lag", 0, limits(thresholds.lag()));
        }
        Optional<String> replayStopped = StatusCodes.stoppedReplay(cluster, node);
        if (replayStopped.isPresent()) {
            return CheckResult.critical(replayStopped.get());
        }
        NodeStatus.Position position = node.reported().position();
        Long millis = position == null ? null : position.lagMillis();
        Long bytes = position == null ? null : position.lagBytes();
        if (millis == null && (bytes == null || bytes > 0)) {
            return CheckResult.unknown("the node does not report its lag");
        }
        if (millis != null && millis == 0 && bytes != null && bytes > MAX_BYTES_IN_FLIGHT) {
            return CheckResult.unknown("the node has replayed all WAL from its upstream, but is " + Amounts.bytes(bytes)
                    + " behind the primary");
        }
        long seconds = millis == null ? 0 : millis / 1_000;
        String details = seconds + " seconds" + (bytes == null ? "" : ", " + Amounts.bytes(bytes));
        return againstThresholds(seconds, thresholds.lag(), details).with("lag", seconds, limits(thresholds.lag()));
    }

    private CheckResult archive() {
        return agent.map(AgentClient.Node::archiveReady)
                .map(files -> againstThresholds(files, thresholds.archive(), files + " pending archive ready files")
                        .with("files", files, limits(thresholds.archive())))
                .orElseGet(() -> CheckResult.unknown("no data from the node's agent"));
    }

    private CheckResult upstream() {
        if (node.role() != Role.STANDBY) {
            return CheckResult.ok("N/A - node is " + roleName(node.role()));
        }
        return Topology.upstream(node)
                .map(upstream -> CheckResult.ok("node is attached to " + name(upstream) + " (ID: " + upstream + ")"))
                .orElseGet(() -> isDelayed(node)
                        ? CheckResult.ok("node is delayed, and attaches when it has replayed its local WAL")
                        : CheckResult.critical("node is not attached to an upstream"));
    }

    private static boolean isDelayed(NodeStatus standby) {
        return StatusCodes.state(standby) == NodeStatus.State.DELAYED;
    }

    /// A standby without an upstream is reported as missing from the primary.
    private CheckResult downstream() {
        Optional<String> blockedCommits = StatusCodes.blockedCommits(cluster, node);
        if (blockedCommits.isPresent()) {
            return CheckResult.critical(blockedCommits.get());
        }
        List<NodeStatus> standbys = cluster.nodes().stream()
                .filter(other -> other.role() == Role.STANDBY && !other.node().equals(node.node()))
                .toList();
        List<NodeStatus> attached = standbys.stream()
                .filter(other ->
                        Topology.upstream(other).filter(node.node()::equals).isPresent())
                .toList();
        List<NodeStatus> missing = node.node().equals(cluster.primary())
                ? standbys.stream()
                        .filter(other -> Topology.upstream(other).isEmpty() && !isDelayed(other))
                        .toList()
                : List.of();
        CheckResult result = missing.isEmpty()
                ? CheckResult.ok(attached.isEmpty() ? "no downstream nodes" : attached.size() + " attached")
                : CheckResult.critical(missing.size() + " of " + (attached.size() + missing.size())
                        + " downstream nodes not attached; missing: " + names(missing));
        return result.with("attached", attached.size()).with("missing", missing.size());
    }

    private CheckResult slots() {
        return agent.map(report -> {
                    int all = report.slots().size();
                    return slots(report).with("slots", all, report.idleSlots().size());
                })
                .orElseGet(() -> CheckResult.unknown("no data from the node's agent"));
    }

    private static CheckResult slots(AgentClient.Node report) {
        List<String> idle = report.idleSlots();
        int all = report.slots().size();
        Map<String, Long> unused = new TreeMap<>(report.unusedSlots());
        if (!unused.isEmpty()) {
            return CheckResult.critical("unused replication slots on this standby: "
                    + unused.entrySet().stream()
                            .map(slot -> slot.getKey() + " retains " + Amounts.bytes(slot.getValue()) + " of WAL")
                            .collect(Collectors.joining("; "))
                    + ": SELECT pg_drop_replication_slot('"
                    + unused.keySet().iterator().next() + "')");
        }
        if (idle.isEmpty()) {
            return CheckResult.ok(all == 0 ? "node has no physical replication slots" : all + " active");
        }
        return CheckResult.critical(idle.size() + " of " + all + " physical replication slots "
                + (idle.size() == 1 ? "is" : "are") + " inactive: " + String.join(", ", idle));
    }

    /// The agent creates slots automatically. With `use_replication_slots` off, none are expected.
    private CheckResult missingSlots() {
        if (agent.isEmpty()) {
            return CheckResult.unknown("no data from the node's agent");
        }
        List<String> existing = List.copyOf(agent.get().slots().keySet());
        boolean used = existing.stream().anyMatch(slot -> slot.startsWith(SLOT));
        List<String> missing = cluster.nodes().stream()
                .filter(other ->
                        Topology.upstream(other).filter(node.node()::equals).isPresent())
                .map(other -> SLOT + other.node())
                .filter(slot -> used && !existing.contains(slot))
                .toList();
        CheckResult result = missing.isEmpty()
                ? CheckResult.ok("node has no missing physical replication slots")
                : CheckResult.critical(missing.size()
                        + (missing.size() == 1
                                ? " physical replication slot is missing: "
                                : " physical replication slots are missing: ")
                        + String.join(", ", missing));
        return result.with("missing_slots", missing.size());
    }

    private CheckResult lease() {
        String lease = node.reported().lease();
        if (!node.node().equals(cluster.primary())) {
            return "held".equals(lease)
                    ? CheckResult.critical("node holds a lease but is not the primary in the current view")
                    : CheckResult.ok("N/A - node is " + roleName(node.role()));
        }
        return "held".equals(lease)
                ? CheckResult.ok("held")
                : CheckResult.critical("the primary holds no lease and does not accept writes");
    }

    private CheckResult heartbeat() {
        long age = node.reported().ageMillis();
        boolean silent = age < 0 || StatusCodes.state(node) == NodeStatus.State.UNREACHABLE;
        String details =
                age < 0 ? "no heartbeat received from the agent" : "last heartbeat " + Amounts.millis(age) + " ago";
        return silent ? CheckResult.critical(details) : CheckResult.ok(details);
    }

    private static CheckResult againstThresholds(long value, Thresholds.Limits limits, String details) {
        if (value >= limits.critical()) {
            return CheckResult.critical(details + ", critical threshold: " + limits.critical());
        }
        return value >= limits.warning()
                ? new CheckResult(
                        CheckResult.Level.WARNING, details + ", warning threshold: " + limits.warning(), List.of())
                : CheckResult.ok(details);
    }

    private static String limits(Thresholds.Limits limits) {
        return limits.warning() + ";" + limits.critical();
    }

    private String name(NodeId id) {
        return cluster.nodes().stream()
                .filter(other -> other.node().equals(id))
                .map(other -> other.profile().name())
                .findFirst()
                .orElse("node " + id);
    }

    private static String names(List<NodeStatus> nodes) {
        return nodes.stream()
                .map(other -> other.profile().name() + " (ID: " + other.node() + ")")
                .collect(Collectors.joining(", "));
    }

    private static String roleName(Role role) {
        return role.name().toLowerCase(Locale.ROOT);
    }
}
