package io.pgbaton.failover.decide.operation;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.fleet.FleetSelector;
import io.pgbaton.contracts.operation.OperationTask.TaskStep;
import io.pgbaton.contracts.operation.Place;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.failover.decide.membership.StandbySite;
import io.pgbaton.failover.decide.state.Situation;
import java.util.List;
import java.util.Optional;

/// Defines a standby site, or switches to it (rule P5).
sealed interface SitePlan extends MovePlan {

    /// Whether `member` is electable, or would be if its site were the active one.
    private static boolean isAvailable(TaskReadiness checks, ClusterView.Member member) {
        ClusterView view = checks.situation().view();
        return member.electable()
                || (view.isAtStandbySite(member.node())
                        && !view.isEvacuated(member.node())
                        && checks.standbyProblem(member.node()).isEmpty());
    }

    record Define(List<String> locations) implements SitePlan {

        @Override
        public List<ClusterView> narrow(List<ClusterView> selected) {
            selected.forEach(view -> locations.forEach(location -> checkLocation(view, new Place(location, null))));
            return selected;
        }

        private static void checkLocation(ClusterView view, Place place) {
            OperationScope.require(
                    FleetSelector.hasServerAt(view, place), "Cluster " + view.cluster() + " has no server at " + place);
            OperationScope.require(
                    view.primary()
                            .flatMap(view::member)
                            .filter(primary -> place.contains(primary.profile()))
                            .isEmpty(),
                    "The primary of " + view.cluster() + " is at " + place);
        }

        @Override
        public Optional<String> obstacle(TaskPlan task) {
            return locations.isEmpty() ? task.checks().primaryProblem() : SitePlan.super.obstacle(task);
        }

        @Override
        public boolean remainsElectable(TaskReadiness checks, ClusterView.Member member) {
            return isAvailable(checks, member)
                    && locations.stream().noneMatch(member.profile().election().location()::equalsIgnoreCase);
        }
    }

    record Switch(String location) implements SitePlan {

        @Override
        public List<ClusterView> narrow(List<ClusterView> selected) {
            return OperationScope.keep(
                    selected,
                    view -> !view.policy().managedState().secondSite().isEmpty()
                            && FleetSelector.hasServerAt(view, new Place(location, null)),
                    "has a standby site and a server at location " + location);
        }

        @Override
        public boolean isMisplaced(Situation situation, NodeProfile primary) {
            return situation.managed().separates(location, primary.election().location());
        }

        @Override
        public boolean remainsElectable(TaskReadiness checks, ClusterView.Member member) {
            return isAvailable(checks, member) && !isMisplaced(checks.situation(), member.profile());
        }

        /// The other site becomes electable only after the start.
        @Override
        public Optional<String> switchoverObstacle(TaskPlan task, TaskStep step) {
            return task.checks()
                    .pause()
                    .or(() -> new StandbySite(task.situation())
                            .leader()
                            .map(task.checks()::standbyProblem)
                            .orElse(Optional.of("the standby site has no leader")))
                    .or(() -> task.successors().planned().flatMap(task.successors()::obstacleInAdvance));
        }

        @Override
        public boolean allowsSuccessor(ClusterView view, ClusterView.Member member) {
            return view.isAtStandbySite(member.node());
        }
    }
}
