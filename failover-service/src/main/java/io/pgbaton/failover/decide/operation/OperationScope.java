package io.pgbaton.failover.decide.operation;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.fleet.FleetSelector;
import io.pgbaton.contracts.operation.OperationAction;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Selects the clusters of an operation and checks its input against their views. Bad input throws
/// [IllegalArgumentException] with a message for the operator.
public final class OperationScope {

    private OperationScope() {}

    /// Returns the matching views in the order of their names.
    public static List<ClusterView> select(List<ClusterView> fleet, FleetSelector selector) {
        Set<String> known = fleet.stream()
                .filter(view -> view.primary().isPresent())
                .map(view -> view.cluster().name())
                .collect(Collectors.toSet());
        for (String pattern : selector.patterns()) {
            require(pattern.contains("*") || known.contains(pattern), "Unknown cluster \"" + pattern + "\"");
        }
        List<ClusterView> selected = fleet.stream()
                .filter(selector::matches)
                .sorted(Comparator.comparing(ClusterView::cluster))
                .toList();
        require(!selected.isEmpty(), "No cluster matches the selector");
        return selected;
    }

    /// Omits the clusters that the action does not apply to.
    public static List<ClusterView> narrow(List<ClusterView> selected, OperationAction action) {
        return OperationPlan.of(action).narrow(selected);
    }

    static List<ClusterView> keep(List<ClusterView> views, Predicate<ClusterView> applies, String condition) {
        List<ClusterView> kept = views.stream().filter(applies).toList();
        require(!kept.isEmpty(), "No selected cluster " + condition);
        return kept;
    }

    static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }
}
