package io.pgbaton.failover.decide.state;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.operation.Operation;
import io.pgbaton.contracts.operation.OperationControl;
import io.pgbaton.contracts.operation.OperationStatus;
import io.pgbaton.contracts.operation.OperationTask;
import java.util.Comparator;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The tasks of one operation, collected from the views of its clusters.
final class TrackedOperation {

    private record Member(ClusterId cluster, OperationTask task) {}

    private final NavigableMap<Integer, Member> members = new TreeMap<>();
    private @Nullable OperationControl control;
    private @Nullable OperationProgress cached;

    /// Returns whether anything changed.
    boolean update(ClusterId cluster, OperationTask task, @Nullable OperationControl latest) {
        Member next = new Member(cluster, task);
        boolean changed =
                !next.equals(members.put(task.position(), next)) || (latest != null && !latest.equals(control));
        control = latest == null ? control : latest;
        cached = changed ? null : cached;
        return changed;
    }

    ClusterId first() {
        return members.firstEntry().getValue().cluster();
    }

    Operation operation() {
        return members.firstEntry().getValue().task().operation();
    }

    /// Returns empty until the view of the first cluster has been read.
    Optional<OperationProgress> progress() {
        if (cached == null && control != null) {
            cached = new OperationProgress(
                    control,
                    members.size() == operation().size(),
                    members.values().stream()
                            .anyMatch(member -> member.task().stage() == OperationTask.Stage.VALIDATING),
                    blocker(control).isPresent(),
                    members.values().stream()
                            .filter(member -> !member.task().stage().isFinished())
                            .sorted(Comparator.comparing(member -> member.task().earliestStart()))
                            .limit(operation().parallel())
                            .map(Member::cluster)
                            .collect(Collectors.toCollection(TreeSet::new)));
        }
        return Optional.ofNullable(cached);
    }

    private Optional<Member> blocker(OperationControl current) {
        return members.values().stream()
                .filter(member -> member.task().stage() == OperationTask.Stage.REJECTED
                        || (member.task().stage() == OperationTask.Stage.FAILED
                                && member.task().attempt() >= current.attempt()))
                .findFirst();
    }

    Optional<OperationStatus> status() {
        return Optional.ofNullable(control)
                .map(current -> new OperationStatus(
                        operation(),
                        operation().action().describe(),
                        current.status(),
                        current.status() == OperationControl.Status.DONE
                                ? operation().size()
                                : (int) members.values().stream()
                                        .filter(member -> member.task().stage().isFinished())
                                        .count(),
                        problem(current),
                        members.values().stream()
                                .map(member -> new OperationStatus.ClusterProgress(
                                        member.cluster(),
                                        stage(member.task(), current),
                                        member.task().message())
                                        .withDue(member.task().due()))
                                .toList()));
    }

    private @Nullable String problem(OperationControl current) {
        boolean incomplete = members.size() < operation().size() && current.status() == OperationControl.Status.RUNNING;
        return blocker(current)
                .map(member -> member.cluster() + ": " + member.task().message())
                .orElse(
                        current.status() == OperationControl.Status.REFUSED
                                ? "not all clusters could be reserved, because of another operation or an unavailable failover service"
                                : incomplete ? "waiting for the views of some clusters" : null);
    }

    /// The views of clusters that never started are not rewritten when an operation ends.
    private static OperationTask.Stage stage(OperationTask task, OperationControl current) {
        boolean unstarted =
                task.stage() == OperationTask.Stage.WAITING || task.stage() == OperationTask.Stage.VALIDATING;
        return unstarted && current.status().hasEnded() ? OperationTask.Stage.CANCELLED : task.stage();
    }
}
