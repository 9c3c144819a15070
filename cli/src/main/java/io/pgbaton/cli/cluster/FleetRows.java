package io.pgbaton.cli.cluster;

import io.pgbaton.cli.client.PartialList;
import io.pgbaton.cli.client.StatusCodes;
import io.pgbaton.cli.output.Amounts;
import io.pgbaton.cli.output.Color;
import io.pgbaton.cli.output.Csv;
import io.pgbaton.cli.output.Table;
import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.fleet.NodeStatus;
import io.pgbaton.contracts.id.PostgresVersion;
import io.pgbaton.contracts.operation.DrillResult;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Formats `fleet show`, one row per cluster.
final class FleetRows {

    /// The sort order of the rows. The worst cluster comes first, and ties are sorted by name.
    @SuppressWarnings("ImmutableEnumChecker") // The comparators are stateless.
    enum Order {
        HEALTH(Comparator.comparing(ClusterStatus::health).reversed()),
        LAG(Comparator.comparingLong(FleetRows::worstLag).reversed()),
        TERM(Comparator.comparing((ClusterStatus cluster) -> cluster.standing().term())
                .reversed()),
        NAME(Comparator.comparing(cluster -> cluster.cluster().name()));

        private final Comparator<ClusterStatus> comparator;

        Order(Comparator<ClusterStatus> comparator) {
            this.comparator =
                    comparator.thenComparing(cluster -> cluster.cluster().name());
        }

        List<ClusterStatus> sorted(List<ClusterStatus> clusters) {
            return clusters.stream().sorted(comparator).toList();
        }
    }

    private FleetRows() {}

    static Table table(PartialList<ClusterStatus> clusters) {
        Table table = new Table(
                "Cluster",
                "Health",
                "Primary",
                "Standbys",
                "Term",
                "Max lag",
                "Failover",
                "Last drill",
                "Version",
                "Outdated",
                "Issue");
        clusters.unreadable()
                .forEach(unreadable -> table.row(
                        Color.BAD,
                        List.of(
                                unreadable.cluster(),
                                "?",
                                "?",
                                "?",
                                "?",
                                "?",
                                "?",
                                "?",
                                "?",
                                "?",
                                unreadable.reason())));
        clusters.all().forEach(cluster -> table.row(color(cluster.health()), cells(cluster)));
        return table;
    }

    /// Returns `cluster,health,primary node_id,running standbys,standbys,term,max lag in bytes`. Unknown values are
    /// -1.
    static String csv(ClusterStatus cluster) {
        return Csv.line(
                cluster.cluster().name(),
                healthText(cluster.health()),
                Objects.toString(cluster.primary(), "-1"),
                isUnknown(cluster) ? "-1" : Long.toString(running(cluster)),
                Long.toString(standbys(cluster)),
                cluster.standing().term().toString(),
                Long.toString(worstLag(cluster)));
    }

    static String csv(PartialList.Unreadable unreadable) {
        return Csv.line(unreadable.cluster(), "unreadable", "-1", "-1", "-1", "-1", "-1");
    }

    private static List<String> cells(ClusterStatus cluster) {
        long lag = worstLag(cluster);
        Optional<ClusterStatus.Outlook> outlook = Optional.ofNullable(cluster.failover());
        List<String> issues = ClusterIssues.of(cluster);
        String more = issues.size() > 1 ? " (and " + (issues.size() - 1) + " more)" : "";
        return List.of(
                cluster.cluster().name(),
                healthText(cluster.health()),
                primary(cluster).orElse("none"),
                (isUnknown(cluster) ? "?" : Long.toString(running(cluster))) + " of " + standbys(cluster),
                cluster.standing().term().toString(),
                lag < 0 ? "?" : Amounts.bytes(lag),
                outlook.map(known -> known.ready() ? "ready" : "not ready").orElse("?"),
                outlook.map(FleetRows::lastDrill).orElse("?"),
                versions(cluster),
                outdated(cluster),
                issues.isEmpty() ? "" : issues.getFirst() + more);
    }

    private static Stream<NodeStatus> servers(ClusterStatus cluster) {
        return cluster.nodes().stream().filter(node -> node.role() != Role.WITNESS);
    }

    private static String versions(ClusterStatus cluster) {
        List<String> versions = PostgresVersion.format(servers(cluster)
                .filter(node -> !StatusCodes.state(node).isUnavailable())
                .flatMap(node -> Stream.ofNullable(node.profile().software().postgres())));
        return versions.isEmpty() ? "?" : String.join(", ", versions);
    }

    /// Names the outdated servers, and appends `?` if a server could not be inspected.
    private static String outdated(ClusterStatus cluster) {
        String names = Stream.concat(
                        servers(cluster)
                                .filter(node -> node.binaries() != null
                                        && node.binaries().needRestart())
                                .map(node -> node.profile().name()),
                        servers(cluster)
                                .filter(node -> node.binaries() == null)
                                .limit(1)
                                .map(_ -> "?"))
                .collect(Collectors.joining(", "));
        return names.isEmpty() ? "none" : names;
    }

    private static String lastDrill(ClusterStatus.Outlook outlook) {
        DrillResult drill = outlook.lastDrill();
        return drill == null
                ? "never"
                : drill.at().atZone(ZoneId.systemDefault()).toLocalDate()
                        + (drill.gapMillis() == null ? "" : ", " + drill.gapMillis() + " ms");
    }

    /// Returns one line for each reason why a cluster would not survive a failover.
    static List<String> obstacles(PartialList<ClusterStatus> clusters) {
        return clusters.all().stream()
                .flatMap(cluster -> Optional.ofNullable(cluster.failover()).stream()
                        .flatMap(outlook -> outlook.obstacles().stream())
                        .map(why -> cluster.cluster() + " would not survive a failover: " + why))
                .toList();
    }

    private static String healthText(ClusterStatus.Health health) {
        return health.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private static Optional<String> primary(ClusterStatus cluster) {
        return cluster.nodes().stream()
                .filter(node -> node.node().equals(cluster.primary()))
                .findFirst()
                .map(node -> node.profile().name());
    }

    private static long standbys(ClusterStatus cluster) {
        return cluster.nodes().stream().filter(FleetRows::isStandby).count();
    }

    private static long running(ClusterStatus cluster) {
        return cluster.nodes().stream()
                .filter(FleetRows::isStandby)
                .filter(node -> node.reported().state() == ServerState.RUNNING
                        && StatusCodes.state(node).runsAsRegistered())
                .count();
    }

    private static boolean isUnknown(ClusterStatus cluster) {
        return cluster.nodes().stream().anyMatch(node -> StatusCodes.state(node) == NodeStatus.State.UNKNOWN);
    }

    private static boolean isStandby(NodeStatus node) {
        return node.role() == Role.STANDBY;
    }

    /// Returns the largest lag in bytes, or -1 if no standby has reported its lag.
    private static long worstLag(ClusterStatus cluster) {
        if (isUnknown(cluster)) {
            return -1;
        }
        return cluster.nodes().stream()
                .filter(FleetRows::isStandby)
                .flatMap(node -> Optional.ofNullable(node.reported().position()).stream())
                .flatMap(position -> Optional.ofNullable(position.lagBytes()).stream())
                .max(Comparator.naturalOrder())
                .orElse(-1L);
    }

    private static Color color(ClusterStatus.Health health) {
        return switch (health) {
            case OK -> Color.GOOD;
            case DEGRADED, FAILING_OVER -> Color.WARNING;
            case DOWN, HALTED -> Color.BAD;
        };
    }
}
