package io.pgbaton.cli.cluster;

import io.pgbaton.cli.client.StatusCodes;
import io.pgbaton.cli.output.Csv;
import io.pgbaton.cli.output.Times;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.fleet.NodeStatus;
import io.pgbaton.contracts.fleet.Obstacle;
import io.pgbaton.contracts.report.ServerState;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Formats `service status`: one table row per cluster, or one repmgr-compatible CSV line per node.
final class ServiceRows {

    static final List<String> COLUMNS = List.of(
            "Cluster",
            "Term",
            "Phase",
            "Automatic failover",
            "Reason",
            "Last failover",
            "Commits wait for",
            "Switchover");

    /// Columns that `--compact` omits.
    static final Set<String> DETAIL_COLUMNS = Set.of("Reason", "Last failover", "Commits wait for");

    /// An agent with no heartbeat for this long is reported as not running.
    private static final long AGENT_TIMEOUT_MILLIS = 10_000;

    private ServiceRows() {}

    /// Whether a fault prevents a failover. An operator's choice is not a fault, and neither is a healthy cluster's
    /// lack of a standby.
    static boolean hasFault(ClusterStatus status) {
        Obstacle obstacle = status.obstacle();
        return obstacle != null
                && switch (obstacle.reason()) {
                    case PAUSED, CLUSTER_DETACHED, FAILOVER_MANUAL, FAILED_OVER_LATELY -> false;
                    default -> lacksControlPlane(status) || status.health() != ClusterStatus.Health.OK;
                };
    }

    static boolean lacksControlPlane(ClusterStatus status) {
        Obstacle obstacle = status.obstacle();
        return obstacle != null
                && (obstacle.reason() == Reason.KAFKA_UNAVAILABLE
                        || obstacle.reason() == Reason.FAILOVER_SERVICE_UNAVAILABLE);
    }

    private static String failover(Optional<ClusterStatus> status) {
        return status.map(known -> switch (known.obstacle()) {
                    case null -> "on";
                    case Obstacle obstacle
                    when obstacle.reason() == Reason.STANDBY_UNFIT || obstacle.reason() == Reason.FAILED_OVER_LATELY ->
                        "limited";
                    case Obstacle obstacle -> obstacle.automatic() ? "in progress" : "blocked";
                })
                .orElse("unknown");
    }

    static Map<String, String> cells(ClusterView view, Optional<ClusterStatus> status, Times times) {
        ClusterPolicy policy = view.policy();
        Optional<ClusterPolicy.Pause> pause = policy.paused();
        return Map.of(
                "Cluster", view.cluster().toString(),
                "Term", view.term().toString(),
                "Phase", view.phase().getClass().getSimpleName().toLowerCase(Locale.ROOT),
                "Automatic failover", pause.map(now -> paused(now, times)).orElseGet(() -> failover(status)),
                "Reason",
                        pause.map(ClusterPolicy.Pause::reason)
                                .or(() -> status.map(ClusterStatus::obstacle)
                                        .map(obstacle -> obstacle.reason().name()))
                                .orElse(""),
                "Last failover", lastFailover(policy, times),
                "Commits wait for",
                        policy.commitsWaitFor()
                                .map(set -> synchronousStandbys(set, view))
                                .orElse("no standby"),
                "Switchover",
                        policy.standingOrders()
                                .plannedSwitchover()
                                .map(planned -> times.second(planned.at()))
                                .orElse("none planned"));
    }

    private static String lastFailover(ClusterPolicy policy, Times times) {
        return policy.failedOver()
                .map(last -> times.second(last.at()) + (last.acknowledged() ? ", acknowledged" : ""))
                .orElse("never");
    }

    private static String synchronousStandbys(ClusterPolicy.Synchronous set, ClusterView view) {
        if (set.standbys().stream().anyMatch(view::isPrimary)) {
            return "the first standbys (commits are blocked)";
        }
        return set.required() + " of "
                + String.join(", ", set.standbys().stream().map(view::nameOf).toList());
    }

    private static String paused(ClusterPolicy.Pause pause, Times times) {
        String by = "paused by " + pause.by();
        return pause.until() == null ? by : by + " until " + times.second(pause.until());
    }

    /// Returns `id,name,type,pg_running,repmgrd_running,pid,paused,priority,last_seen_s,location`. The agent's pid
    /// is unknown, so it is -1, as in repmgr. `last_seen_s` is the age of the agent's last heartbeat, whereas
    /// repmgr reports when the upstream was last seen.
    static List<String> csv(ClusterStatus cluster, ClusterView view) {
        int paused = view.policy().paused().isPresent() ? 1 : 0;
        return cluster.nodes().stream().map(node -> csv(node, paused)).toList();
    }

    private static String csv(NodeStatus node, int paused) {
        long age = node.reported().ageMillis();
        boolean agentAlive = age >= 0 && age < AGENT_TIMEOUT_MILLIS;
        boolean running = agentAlive && node.reported().state() == ServerState.RUNNING;
        boolean unknown = StatusCodes.state(node) == NodeStatus.State.UNKNOWN;
        return Csv.line(
                node.node().toString(),
                node.profile().name(),
                node.role().name().toLowerCase(Locale.ROOT),
                unknown ? "-1" : running ? "1" : "0",
                unknown ? "-1" : agentAlive ? "1" : "0",
                "-1",
                Integer.toString(paused),
                Integer.toString(node.profile().election().priority()),
                Long.toString(age < 0 ? -1 : age / 1000),
                node.profile().election().location());
    }
}
