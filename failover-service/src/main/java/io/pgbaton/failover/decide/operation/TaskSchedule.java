package io.pgbaton.failover.decide.operation;

import io.pgbaton.contracts.operation.Operation;
import io.pgbaton.contracts.policy.MaintenanceWindow;
import io.pgbaton.failover.decide.state.Situation;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// The times at which an operation may stop a server of one cluster (rule P8).
record TaskSchedule(Situation situation, Operation operation) {

    /// A step that starts later could stop or start its server after the window has closed.
    private static final Duration CLOSING_MARGIN = Duration.ofSeconds(15);

    private Optional<MaintenanceWindow> window() {
        return operation.ignoreWindow() == null
                ? situation.managed().overrides().maintenanceWindow()
                : Optional.empty();
    }

    private Instant opening(Instant earliest) {
        return window().map(window -> window.next(earliest, CLOSING_MARGIN)).orElse(earliest);
    }

    boolean isOpen() {
        Instant now = situation.now().instant();
        return opening(now).equals(now);
    }

    /// Returns the next opening of a closed window, and otherwise the start of the operation.
    Instant due() {
        Instant start = operation.earliestStart();
        Instant earliest = Collections.max(List.of(start, situation.now().instant()));
        Instant opening = opening(earliest);
        return opening.equals(earliest) ? start : opening;
    }

    String format(Instant time) {
        return MaintenanceWindow.format(
                time, window().map(MaintenanceWindow::zoneId).orElse(ZoneId.of("UTC")));
    }

    /// Explains `due` if the cluster has a maintenance window.
    Optional<String> describe(Instant due) {
        return window().map(_ -> due.isAfter(operation.created())
                ? "due " + format(due) + ", in its maintenance window"
                : "due now, in its maintenance window");
    }
}
