package io.pgbaton.contracts.operation;

import io.pgbaton.contracts.id.RequestId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// The latest revisions of a cluster's managed `pg_hba.conf` and `pg_ident.conf` rules, oldest first.
public record ClientAccess(List<AccessRevision> history) {

    public static final ClientAccess NONE = new ClientAccess(List.of());

    private static final int MAX_REVISIONS = 20;
    private static final int MAX_HISTORY_CHARACTERS = 2 * AccessSyntax.MAX_CHARACTERS;

    public ClientAccess {
        history = history == null ? List.of() : List.copyOf(history);
    }

    public record AccessRevision(long number, Instant at, String by, RequestId operation, Rules rules) {}

    /// The lines of both files, in their order.
    public record Rules(List<String> hba, List<String> ident) {

        public static final Rules EMPTY = new Rules(List.of(), List.of());

        public Rules {
            hba = AccessSyntax.managed("pg_hba.conf", hba == null ? List.of() : hba);
            ident = AccessSyntax.managed("pg_ident.conf", ident == null ? List.of() : ident);
        }

        public List<String> differencesTo(Rules next) {
            return Stream.concat(
                            differences("pg_hba.conf", hba, next.hba), differences("pg_ident.conf", ident, next.ident))
                    .toList();
        }

        private static Stream<String> differences(String file, List<String> from, List<String> to) {
            List<String> lines = new ArrayList<>();
            from.stream().filter(rule -> !to.contains(rule)).forEach(rule -> lines.add("- " + rule));
            to.stream().filter(rule -> !from.contains(rule)).forEach(rule -> lines.add("+ " + rule));
            if (!from.stream()
                    .filter(to::contains)
                    .toList()
                    .equals(to.stream().filter(from::contains).toList())) {
                lines.add("the order changes");
            }
            return lines.stream().map(line -> file + ": " + line);
        }
    }

    /// Returns 0 if no rule was ever managed.
    public long revision() {
        return history.isEmpty() ? 0 : history.getLast().number();
    }

    public Rules rules() {
        return history.isEmpty() ? Rules.EMPTY : history.getLast().rules();
    }

    public Optional<Rules> rulesOf(long number) {
        return number == 0
                ? Optional.of(Rules.EMPTY)
                : history.stream()
                        .filter(each -> each.number() == number)
                        .map(AccessRevision::rules)
                        .findFirst();
    }

    /// Returns the rules after `operation`. Repeating an operation changes nothing.
    ///
    /// @throws IllegalArgumentException if a rollback has no such revision
    public Rules after(Operation operation) {
        if (!history.isEmpty() && history.getLast().operation().equals(operation.id())) {
            return rules();
        }
        if (operation.action() instanceof OperationAction.SetAccess change) {
            return new Rules(
                    Objects.requireNonNullElse(change.hba(), rules().hba()),
                    Objects.requireNonNullElse(change.ident(), rules().ident()));
        }
        if (operation.action() instanceof OperationAction.RollbackAccess rollback) {
            long target = Objects.requireNonNullElse(rollback.revision(), revision() - 1);
            return rulesOf(target)
                    .orElseThrow(() -> new IllegalArgumentException("revision " + target + " is not in the history"));
        }
        return rules();
    }

    /// Adds a revision if the rules change. The previous one is always kept.
    ClientAccess changedBy(Operation operation, Instant now) {
        Rules next = after(operation);
        if (next.equals(rules())) {
            return this;
        }
        List<AccessRevision> kept = new ArrayList<>(history);
        kept.add(new AccessRevision(revision() + 1, now, operation.by(), operation.id(), next));
        while (kept.size() > MAX_REVISIONS
                || (kept.size() > 2 && kept.toString().length() > MAX_HISTORY_CHARACTERS)) {
            kept.removeFirst();
        }
        return new ClientAccess(kept);
    }
}
