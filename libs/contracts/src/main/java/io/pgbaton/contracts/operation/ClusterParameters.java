package io.pgbaton.contracts.operation;

import io.pgbaton.contracts.id.RequestId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The PostgreSQL parameters that pgbaton manages for a cluster, and their latest changes, oldest first.
public record ClusterParameters(Map<String, String> values, List<Revision> history) {

    public static final ClusterParameters NONE = new ClusterParameters(Map.of(), List.of());

    private static final int MAX_REVISIONS = 20;
    private static final int MAX_HISTORY_CHARACTERS = 2 * ParameterSyntax.MAX_CHARACTERS;

    public ClusterParameters {
        values = ParameterSyntax.settings(values == null ? Map.of() : values);
        history = history == null ? List.of() : List.copyOf(history);
    }

    /// The changes of one operation.
    public record Revision(long number, Instant at, String by, RequestId operation, List<Difference> changes) {

        public Revision {
            changes = changes == null ? List.of() : List.copyOf(changes);
        }
    }

    /// The change of one parameter. A null value means that the parameter is not managed.
    public record Difference(
            String name, @Nullable String from, @Nullable String to) {

        @Override
        public String toString() {
            return name + ": " + shown(from) + " -> " + shown(to);
        }

        private static String shown(@Nullable String value) {
            return value == null ? "(not managed)" : "'" + value + "'";
        }
    }

    /// Returns 0 if no parameter was ever managed.
    public long revision() {
        return history.isEmpty() ? 0 : history.getLast().number();
    }

    public List<Difference> differencesTo(Map<String, String> next) {
        return Stream.concat(values.keySet().stream(), next.keySet().stream())
                .distinct()
                .sorted()
                .filter(name -> !Objects.equals(values.get(name), next.get(name)))
                .map(name -> new Difference(name, values.get(name), next.get(name)))
                .toList();
    }

    /// Returns the values after `operation`. Repeating an operation changes nothing.
    ///
    /// @throws IllegalArgumentException if the operation cannot be applied to these parameters
    public Map<String, String> after(Operation operation) {
        if (!history.isEmpty() && history.getLast().operation().equals(operation.id())) {
            return values;
        }
        Map<String, String> next = new HashMap<>(values);
        if (operation.action() instanceof OperationAction.Configure change) {
            next.keySet()
                    .removeIf(name -> Boolean.TRUE.equals(change.replace())
                            || change.unset().contains(name));
            next.putAll(change.set());
        } else if (operation.action() instanceof OperationAction.Rollback rollback) {
            undoneBy(rollback).reversed().stream()
                    .flatMap(revision -> revision.changes().stream())
                    .forEach(change -> next.compute(change.name(), (_, _) -> change.from()));
        }
        return ParameterSyntax.settings(next);
    }

    private List<Revision> undoneBy(OperationAction.Rollback rollback) {
        Long target = rollback.revision();
        if (target == null) {
            return history.reversed().stream()
                    .filter(revision -> !revision.changes().isEmpty())
                    .filter(revision ->
                            rollback.operation() == null || revision.operation().equals(rollback.operation()))
                    .limit(1)
                    .toList();
        }
        long oldest = revision() - history.size();
        if (target < oldest || target > revision()) {
            throw new IllegalArgumentException(
                    "revision " + target + " is not in the history, which has " + oldest + " to " + revision());
        }
        return history.stream().filter(revision -> revision.number() > target).toList();
    }

    /// Returns the next revision, and drops the oldest ones beyond the limits.
    public ClusterParameters changedBy(Operation operation, Instant now) {
        Map<String, String> next = after(operation);
        List<Revision> kept = new ArrayList<>(history);
        kept.add(new Revision(revision() + 1, now, operation.by(), operation.id(), differencesTo(next)));
        while (kept.size() > MAX_REVISIONS
                || (kept.size() > 1 && kept.toString().length() > MAX_HISTORY_CHARACTERS)) {
            kept.removeFirst();
        }
        return new ClusterParameters(next, kept);
    }
}
