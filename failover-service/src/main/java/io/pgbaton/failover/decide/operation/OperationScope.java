package io.pgbaton.failover.decide.operation;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.fleet.FleetSelector;
import io.pgbaton.contracts.operation.ManagedState;
import io.pgbaton.contracts.operation.OperationAction;
import io.pgbaton.contracts.operation.Place;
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
        return switch (action) {
            case OperationAction.Evacuate(Place place) ->
                keep(selected, view -> FleetSelector.hasServerAt(view, place), "has a server at " + place);
            case OperationAction.Restore restore ->
                keep(
                        selected,
                        view -> managed(view).evacuated().stream()
                                .anyMatch(place -> restore.place() == null || place.equals(restore.place())),
                        "has an evacuation" + (restore.place() == null ? "" : " of " + restore.place()));
            case OperationAction.SwitchSite(String location) ->
                keep(
                        selected,
                        view -> !managed(view).secondSite().isEmpty()
                                && FleetSelector.hasServerAt(view, new Place(location, null)),
                        "has a standby site and a server at location " + location);
            case OperationAction.Rollback rollback ->
                keep(
                        selected,
                        view -> managed(view).parameters().history().stream()
                                .anyMatch(revision -> rollback.operation() == null
                                        || revision.operation().equals(rollback.operation())),
                        "has such a change in its history");
            case OperationAction.Configure change -> {
                change.unset()
                        .forEach(name -> keep(
                                selected,
                                view -> managed(view).parameters().values().containsKey(name),
                                "has the managed parameter " + name));
                yield selected;
            }
            case OperationAction.DefineSite(List<String> locations) -> {
                selected.forEach(
                        view -> locations.forEach(location -> checkStandbyLocation(view, new Place(location, null))));
                yield selected;
            }
            case OperationAction.RollbackAccess rollback ->
                keep(
                        selected,
                        view -> managed(view).clientAccess().history().reversed().stream()
                                .limit(1)
                                .anyMatch(latest -> rollback.operation() == null
                                        || latest.operation().equals(rollback.operation())),
                        "has such a change as its latest revision");
            case OperationAction.Restart _,
                    OperationAction.Drill _,
                    OperationAction.SetAccess _,
                    OperationAction.RotatePasswords _,
                    OperationAction.SetPolicy _ -> selected;
            case OperationAction.Unsupported _ ->
                throw new IllegalArgumentException("The action has no \"type\" that this version supports");
        };
    }

    private static void checkStandbyLocation(ClusterView view, Place place) {
        require(FleetSelector.hasServerAt(view, place), "Cluster " + view.cluster() + " has no server at " + place);
        require(
                view.primary()
                        .flatMap(view::member)
                        .filter(primary -> place.contains(primary.profile()))
                        .isEmpty(),
                "The primary of " + view.cluster() + " is at " + place);
    }

    private static List<ClusterView> keep(List<ClusterView> views, Predicate<ClusterView> applies, String condition) {
        List<ClusterView> kept = views.stream().filter(applies).toList();
        require(!kept.isEmpty(), "No selected cluster " + condition);
        return kept;
    }

    private static ManagedState managed(ClusterView view) {
        return view.policy().managedState();
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }
}
