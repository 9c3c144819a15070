package io.pgbaton.cli.cluster;

import io.pgbaton.cli.client.PartialList;
import io.pgbaton.cli.session.NumberRange;
import io.pgbaton.contracts.fleet.ClusterStatus;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options that filter and sort the clusters.
final class FleetSelection {

    @Option(names = "--sick", description = "Show only unhealthy clusters")
    private boolean sick;

    @Option(names = "--not-ready", description = "Show only clusters that would not survive a failover")
    private boolean notReady;

    @Option(
            names = "--name",
            paramLabel = "PATTERN",
            description = "Show only clusters whose name matches this pattern; * matches any text")
    private @Nullable String name;

    @Option(
            names = "--sort",
            paramLabel = "BY",
            description = "Sort key, worst first: ${COMPLETION-CANDIDATES} (default: HEALTH)")
    private FleetRows.Order order = FleetRows.Order.HEALTH;

    @Option(names = "--limit", paramLabel = "N", description = "Maximum number of clusters to show (default: all)")
    private @Nullable Integer limit;

    PartialList<ClusterStatus> filter(PartialList<ClusterStatus> fleet) {
        return new PartialList<>(
                fleet.all().stream()
                        .filter(cluster -> matchesName(cluster.cluster().name()) && !(sick && isOk(cluster)))
                        .filter(cluster -> !notReady
                                || cluster.failover() == null
                                || !cluster.failover().ready())
                        .toList(),
                fleet.unreadable().stream()
                        .filter(unreadable -> matchesName(unreadable.cluster()))
                        .toList());
    }

    /// Sorts and limits the clusters. Unreadable clusters come first, because their health is unknown.
    PartialList<ClusterStatus> sortAndLimit(PartialList<ClusterStatus> filter) {
        int maxRows = limit == null ? Integer.MAX_VALUE : NumberRange.within("--limit", limit, 1, Integer.MAX_VALUE);
        List<PartialList.Unreadable> unreadable =
                filter.unreadable().stream().limit(maxRows).toList();
        return new PartialList<>(
                order.sorted(filter.all()).stream()
                        .limit(maxRows - unreadable.size())
                        .toList(),
                unreadable);
    }

    private boolean matchesName(String cluster) {
        return name == null || pattern(name).matcher(cluster).matches();
    }

    private static Pattern pattern(String name) {
        return Pattern.compile(
                Arrays.stream(name.split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining(".*")));
    }

    private static boolean isOk(ClusterStatus cluster) {
        return cluster.health() == ClusterStatus.Health.OK;
    }

    static boolean allHealthy(PartialList<ClusterStatus> clusters) {
        return clusters.unreadable().isEmpty() && clusters.all().stream().allMatch(FleetSelection::isOk);
    }

    static String summary(PartialList<ClusterStatus> clusters) {
        long ok = clusters.all().stream().filter(FleetSelection::isOk).count();
        int count = clusters.all().size() + clusters.unreadable().size();
        return count + (count == 1 ? " cluster, " : " clusters, ") + ok + " healthy, " + (count - ok) + " unhealthy";
    }
}
