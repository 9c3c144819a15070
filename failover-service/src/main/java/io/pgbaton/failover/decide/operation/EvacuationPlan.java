package io.pgbaton.failover.decide.operation;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.fleet.FleetSelector;
import io.pgbaton.contracts.operation.Place;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.failover.decide.state.Situation;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Excludes the nodes at a place from elections, and moves the primary away from there (rule P4).
record EvacuationPlan(Place place) implements MovePlan {

    @Override
    public List<ClusterView> narrow(List<ClusterView> selected) {
        return OperationScope.keep(
                selected, view -> FleetSelector.hasServerAt(view, place), "has a server at " + place);
    }

    @Override
    public boolean isMisplaced(Situation situation, NodeProfile primary) {
        return place.contains(primary);
    }

    @Override
    public boolean remainsElectable(TaskReadiness checks, ClusterView.Member member) {
        return member.electable() && !place.contains(member.profile());
    }

    @Override
    public boolean allowsSuccessor(ClusterView view, ClusterView.Member member) {
        return MovePlan.super.allowsSuccessor(view, member) && !place.contains(member.profile());
    }

    /// Ends the evacuation of `place`, or all evacuations. That is possible in every state of the cluster.
    record Restore(@Nullable Place place) implements OperationPlan {

        @Override
        public List<ClusterView> narrow(List<ClusterView> selected) {
            return OperationScope.keep(
                    selected,
                    view -> view.policy().managedState().evacuated().stream()
                            .anyMatch(evacuated -> place == null || place.equals(evacuated)),
                    "has an evacuation" + (place == null ? "" : " of " + place));
        }

        @Override
        public Optional<String> obstacle(TaskPlan task) {
            return Optional.empty();
        }
    }
}
