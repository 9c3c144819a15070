package io.pgbaton.contracts.operation;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.policy.PolicyOverrides;
import io.pgbaton.contracts.report.NodeProfile;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The part of a cluster's view that operations write.
///
/// @param task the cluster's current or last task
/// @param control the state of that task's operation, if this is its first cluster
/// @param secondSite the locations of one of two sites. The site without the primary is the standby site (rule P5).
/// @param drill the last successful drill
/// @param removedSystem the database system that this state belongs to, while the cluster is removed
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ManagedState(
        @Nullable OperationTask task,
        @Nullable OperationControl control,
        ClusterParameters parameters,
        List<Place> evacuated,
        List<String> secondSite,
        @Nullable PolicyOverrides policy,
        @Nullable ClientAccess access,
        @Nullable DrillResult drill,
        @Nullable SystemId removedSystem) {

    public static final ManagedState NONE = new ManagedState(null, null, ClusterParameters.NONE, List.of(), List.of());

    @JsonCreator
    public ManagedState {
        policy = PolicyOverrides.NONE.equals(policy) ? null : policy;
        access = ClientAccess.NONE.equals(access) ? null : access;
        evacuated = evacuated == null ? List.of() : List.copyOf(evacuated);
        secondSite = secondSite == null ? List.of() : List.copyOf(secondSite);
    }

    public ManagedState(
            @Nullable OperationTask task,
            @Nullable OperationControl control,
            ClusterParameters parameters,
            List<Place> evacuated,
            List<String> secondSite) {
        this(task, control, parameters, evacuated, secondSite, null);
    }

    public ManagedState(
            @Nullable OperationTask task,
            @Nullable OperationControl control,
            ClusterParameters parameters,
            List<Place> evacuated,
            List<String> secondSite,
            @Nullable PolicyOverrides policy) {
        this(task, control, parameters, evacuated, secondSite, policy, null, null, null);
    }

    public ClientAccess clientAccess() {
        return access == null ? ClientAccess.NONE : access;
    }

    public ManagedState withDrill(DrillResult next) {
        return new ManagedState(task, control, parameters, evacuated, secondSite, policy, access, next, removedSystem);
    }

    public ManagedState withRemovedSystem(@Nullable SystemId next) {
        return equals(NONE)
                ? this
                : new ManagedState(task, control, parameters, evacuated, secondSite, policy, access, drill, next);
    }

    public ManagedState withParameters(ClusterParameters next) {
        return new ManagedState(task, control, next, evacuated, secondSite, policy, access, drill, removedSystem);
    }

    public PolicyOverrides overrides() {
        return policy == null ? PolicyOverrides.NONE : policy;
    }

    public ManagedState with(PolicyOverrides next) {
        return new ManagedState(task, control, parameters, evacuated, secondSite, next, access, drill, removedSystem);
    }

    public ManagedState with(@Nullable OperationTask nextTask, @Nullable OperationControl nextControl) {
        return new ManagedState(
                nextTask, nextControl, parameters, evacuated, secondSite, policy, access, drill, removedSystem);
    }

    /// Returns the state with the lasting effect of `operation`.
    public ManagedState changedBy(Operation operation, Instant now) {
        return switch (operation.action()) {
            case OperationAction.Configure _, OperationAction.Rollback _ ->
                withParameters(parameters.changedBy(operation, now));
            case OperationAction.SetAccess _, OperationAction.RollbackAccess _ ->
                new ManagedState(
                        task,
                        control,
                        parameters,
                        evacuated,
                        secondSite,
                        policy,
                        clientAccess().changedBy(operation, now),
                        drill,
                        removedSystem);
            case OperationAction.Evacuate(Place place) ->
                withEvacuated(
                        Stream.concat(evacuated.stream(), Stream.of(place)).distinct());
            case OperationAction.Restore restore ->
                withEvacuated(
                        evacuated.stream().filter(place -> restore.place() != null && !place.equals(restore.place())));
            case OperationAction.DefineSite(List<String> locations) ->
                new ManagedState(task, control, parameters, evacuated, locations, policy, access, drill, removedSystem);
            case OperationAction.SetPolicy change -> with(overrides().changed(change.set(), change.unset()));
            case OperationAction.Restart _,
                    OperationAction.Drill _,
                    OperationAction.RotatePasswords _,
                    OperationAction.SwitchSite _,
                    OperationAction.Unsupported _ -> this;
        };
    }

    private ManagedState withEvacuated(Stream<Place> places) {
        return new ManagedState(
                task, control, parameters, places.toList(), secondSite, policy, access, drill, removedSystem);
    }

    /// Whether a rolling restart has taken `node` out of the load balancers.
    public boolean drains(NodeId node) {
        OperationTask.Work work = task == null ? null : task.work();
        return work != null && work.drains() && work.steps().getFirst().node().equals(node);
    }

    public boolean evacuates(NodeProfile node) {
        return !evacuated.isEmpty() && evacuated.stream().anyMatch(place -> place.contains(node));
    }

    /// Whether the two locations belong to different sites.
    public boolean separates(String location, String other) {
        return secondSite.stream().anyMatch(location::equalsIgnoreCase)
                != secondSite.stream().anyMatch(other::equalsIgnoreCase);
    }

    /// Whether this cluster coordinates an operation or is being changed by one.
    public boolean hasWork() {
        return (control != null && !control.status().hasEnded()) || (task != null && task.work() != null);
    }
}
