package io.pgbaton.failover.decide.state;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.operation.Operation;
import io.pgbaton.contracts.operation.OperationControl;
import io.pgbaton.contracts.operation.OperationStatus;
import io.pgbaton.contracts.operation.OperationTask;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The tasks of one operation, collected from the views of its clusters.
final class TrackedOperation {

    private record Member(ClusterId cluster, OperationTask task) {}

    private final NavigableMap<Integer, Member> members = new TreeMap<>();
    private final NavigableSet<Member> queue =
            new TreeSet<>(Comparator.comparing((Member member) -> member.task().earliestStart())
                    .thenComparingInt(member -> member.task().position()));
    private final Map<OperationTask.Stage, Integer> counts = new EnumMap<>(OperationTask.Stage.class);
    private @Nullable OperationControl control;
    private @Nullable OperationProgress cached;

    /// Returns whether anything changed.
    boolean update(ClusterId cluster, OperationTask task, @Nullable OperationControl latest) {
        Member next = new Member(cluster, task);
        Member previous = members.put(task.position(), next);
        if (previous != null) {
            queue.remove(previous);
            counts.merge(previous.task().stage(), -1, Integer::sum);
        }
        counts.merge(task.stage(), 1, Integer::sum);
        if (!task.stage().isFinished() && task.stage() != OperationTask.Stage.OBSERVING) {
            queue.add(next);
        }
        boolean changed = !next.equals(previous) || (latest != null && !latest.equals(control));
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
            cached = progress(control);
        }
        return Optional.ofNullable(cached);
    }

    /// A cluster that was skipped proves nothing, so another one takes its place in the first stage.
    private OperationProgress progress(OperationControl current) {
        Operation.Stages stages = operation().stages();
        boolean enrolled = members.size() == operation().size();
        int observing = count(OperationTask.Stage.OBSERVING);
        int slots = operation().parallel();
        boolean firstStage = false;
        Instant observedUntil = null;
        if (stages != null && count(OperationTask.Stage.DONE) < stages.first() && !(enrolled && queue.isEmpty())) {
            firstStage = true;
            slots = Math.clamp(stages.first() - count(OperationTask.Stage.DONE) - observing, 0, slots);
            observedUntil = slots > 0 ? null : lastChange().plusSeconds(stages.waitSeconds());
        }
        return new OperationProgress(
                current,
                enrolled,
                count(OperationTask.Stage.VALIDATING) > 0,
                blocker(current).isPresent(),
                queue.isEmpty() && observing == 0,
                queue.stream().limit(slots).map(Member::cluster).collect(Collectors.toCollection(TreeSet::new)),
                firstStage,
                observedUntil);
    }

    private int count(OperationTask.Stage stage) {
        return counts.getOrDefault(stage, 0);
    }

    private Instant lastChange() {
        return members.values().stream()
                .flatMap(member -> Stream.ofNullable(member.task().changed()))
                .max(Comparator.naturalOrder())
                .orElse(operation().created());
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
                        operation().describe(),
                        current.status(),
                        current.status() == OperationControl.Status.DONE
                                ? operation().size()
                                : (int) members.values().stream()
                                        .filter(member -> member.task().stage().isFinished())
                                        .count(),
                        problem(current),
                        members.values().stream()
                                .map(member -> describe(member, current))
                                .toList()));
    }

    private OperationStatus.ClusterProgress describe(Member member, OperationControl current) {
        OperationTask task = member.task();
        OperationTask.Stage stage = stage(task, current);
        String until = progress()
                .map(OperationProgress::observedUntil)
                .filter(_ -> stage == OperationTask.Stage.OBSERVING)
                .map(end -> "; the other clusters wait until " + end.truncatedTo(ChronoUnit.SECONDS))
                .orElse("");
        return new OperationStatus.ClusterProgress(member.cluster(), stage, task.message() + until)
                .withDue(stage == OperationTask.Stage.WAITING ? task.due() : null);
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
