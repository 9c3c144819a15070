package io.pgbaton.failover.decide.state;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.operation.Operation;
import io.pgbaton.contracts.operation.OperationControl;
import io.pgbaton.contracts.operation.OperationStatus;
import io.pgbaton.contracts.operation.OperationTask;
import io.pgbaton.contracts.request.Request;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;

/// The operations of the whole fleet, rebuilt from the views, requests and findings that every instance reads.
/// Thread-safe.
public final class OperationIndex {

    /// Ended operations are dropped, oldest first, when they have more clusters than this in total.
    private static final int MAX_ENDED_TASKS = 2 * Operation.MAX_CLUSTERS;

    private static final Duration REQUEST_RETENTION = Duration.ofHours(1);

    private record Invitation(Instant created, Map<ClusterId, Integer> positions) {}

    private final Map<RequestId, TrackedOperation> operations = new HashMap<>();
    private final Map<RequestId, Invitation> invitations = new HashMap<>();
    private final Map<RequestId, Operation> preparing = new LinkedHashMap<>();
    private final SequencedMap<RequestId, Integer> ended = new LinkedHashMap<>();
    private final Set<TrackedOperation> changed = new LinkedHashSet<>();
    private final Set<ClusterId> invited = new TreeSet<>();
    private final Map<ClusterId, Finding> findings = new HashMap<>();
    private int endedTasks;

    /// A problem that the monitor has detected.
    public record Finding(Instant opened, String message) {}

    /// Keeps each cluster's newest finding. A notice, such as a pending restart, is an expected result of operations.
    public synchronized void onEvent(ClusterEvent event) {
        if (event.knownKind().filter(EventKind.FINDING_OPENED::equals).isPresent()
                && event.outcome().severity().compareTo(Severity.WARNING) >= 0
                && findingSince(event.cluster(), event.at()).isEmpty()) {
            findings.put(
                    event.cluster(), new Finding(event.at(), event.outcome().details()));
        }
    }

    public synchronized Optional<Finding> findingSince(ClusterId cluster, Instant since) {
        return Optional.ofNullable(findings.get(cluster))
                .filter(finding -> finding.opened().isAfter(since));
    }

    public synchronized void onRequest(Request request) {
        if (request.wish() instanceof Request.StartOperation(Operation operation, List<ClusterId> clusters)) {
            invitations
                    .values()
                    .removeIf(old -> old.created().plus(REQUEST_RETENTION).isBefore(operation.created()));
            Map<ClusterId, Integer> positions = new HashMap<>();
            clusters.forEach(cluster -> positions.putIfAbsent(cluster, positions.size()));
            invitations.putIfAbsent(operation.id(), new Invitation(operation.created(), positions));
            invite(operation.id());
        }
    }

    /// Records a cluster's current view.
    public synchronized void onView(ClusterView view) {
        OperationTask task = view.policy().managedState().task();
        OperationControl control = view.policy().managedState().control();
        if (task == null) {
            return;
        }
        TrackedOperation tracked = operations.computeIfAbsent(task.operation().id(), _ -> new TrackedOperation());
        if (tracked.update(view.cluster(), task, control)) {
            changed.add(tracked);
            if (control != null) {
                onStatus(task.operation(), control.status());
            }
        }
    }

    private void onStatus(Operation operation, OperationControl.Status status) {
        RequestId id = operation.id();
        if (status != OperationControl.Status.PREPARING) {
            preparing.remove(id);
            invitations.remove(id);
        } else if (preparing.put(id, operation) == null) {
            invite(id);
        }
        if (status.hasEnded() && ended.put(id, operation.size()) == null) {
            endedTasks += operation.size();
            while (endedTasks > MAX_ENDED_TASKS) {
                Map.Entry<RequestId, Integer> oldest = ended.pollFirstEntry();
                endedTasks -= oldest.getValue();
                operations.remove(oldest.getKey());
            }
        }
    }

    private void invite(RequestId id) {
        Invitation invitation = invitations.get(id);
        if (invitation != null && preparing.containsKey(id)) {
            invited.addAll(invitation.positions().keySet());
        }
    }

    /// Returns the clusters that need a decision because of changes in other clusters since the last call.
    public synchronized List<ClusterId> takeAffected() {
        List<ClusterId> affected = new ArrayList<>(invited);
        changed.forEach(tracked -> tracked.progress().ifPresent(progress -> {
            affected.add(tracked.first());
            affected.addAll(progress.window());
        }));
        changed.clear();
        invited.clear();
        return affected;
    }

    /// Returns a new task for `cluster`, if an operation that includes it is being prepared.
    public synchronized Optional<OperationTask> invitationFor(ClusterId cluster) {
        for (Operation operation : preparing.values()) {
            Invitation invitation = invitations.get(operation.id());
            Integer position =
                    invitation == null ? null : invitation.positions().get(cluster);
            if (position != null) {
                return Optional.of(OperationTask.enrolled(operation, position));
            }
        }
        return Optional.empty();
    }

    public synchronized Optional<OperationProgress> progress(RequestId id) {
        return Optional.ofNullable(operations.get(id)).flatMap(TrackedOperation::progress);
    }

    /// Returns why the cluster is not available for a new operation.
    public Optional<String> conflict(ClusterView view) {
        return Optional.ofNullable(view.policy().managedState().task())
                .map(OperationTask::operation)
                .flatMap(operation -> progress(operation.id())
                        .filter(progress -> !progress.status().hasEnded())
                        .map(progress -> "cluster " + view.cluster() + " is reserved by operation " + operation.id()
                                + " (" + operation.action().describe() + ", "
                                + progress.status().word() + "); finish it, or run `pgbaton operation cancel "
                                + operation.id() + "`"));
    }

    public synchronized Optional<OperationStatus> status(RequestId id) {
        return Optional.ofNullable(operations.get(id)).flatMap(TrackedOperation::status);
    }

    /// Returns the IDs of the active operations and then of the ended ones, each newest first.
    public synchronized List<RequestId> ids() {
        return operations.values().stream()
                .map(TrackedOperation::operation)
                .sorted(Comparator.comparing((Operation operation) -> ended.containsKey(operation.id()))
                        .thenComparing(Operation::created, Comparator.reverseOrder()))
                .map(Operation::id)
                .toList();
    }
}
