package io.pgbaton.contracts.operation;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import java.util.Locale;
import java.util.Optional;

/// The state of a whole operation. It is stored in the view of the operation's first cluster (rule P1).
///
/// @param attempt how often the operation was resumed. A cluster that failed in an earlier attempt is tried again, or
///   skipped if `skipFailed` is set.
public record OperationControl(Status status, int attempt, boolean skipFailed) {

    public enum Status {
        /// The clusters are being reserved and the input is being validated.
        PREPARING,
        SCHEDULED,
        RUNNING,
        PAUSED,
        /// Stopped after a failure, until an operator resumes or cancels it.
        @JsonEnumDefaultValue
        FAILED,
        DONE,
        CANCELLED,
        /// Ended during the preparation, without changing anything.
        REFUSED;

        /// Whether the operation has released its clusters.
        public boolean hasEnded() {
            return this == DONE || this == CANCELLED || this == REFUSED;
        }

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// An operator's command. `SKIP` resumes without the clusters that failed.
    public enum Signal {
        PAUSE,
        RESUME,
        SKIP,
        CANCEL;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public OperationControl with(Status next) {
        return new OperationControl(next, attempt, skipFailed);
    }

    /// Returns empty if the command does not apply to the current status.
    public Optional<OperationControl> after(Signal signal) {
        boolean applies = switch (signal) {
            case PAUSE -> status == Status.RUNNING || status == Status.SCHEDULED;
            case RESUME -> status == Status.PAUSED || status == Status.FAILED;
            case SKIP -> status == Status.FAILED;
            case CANCEL -> !status.hasEnded();
        };
        OperationControl next = switch (signal) {
            case PAUSE -> with(Status.PAUSED);
            case CANCEL -> with(Status.CANCELLED);
            // A failure during a pause must still stop the operation.
            case RESUME, SKIP ->
                status == Status.PAUSED
                        ? with(Status.SCHEDULED)
                        : new OperationControl(Status.RUNNING, attempt + 1, signal == Signal.SKIP);
        };
        return applies ? Optional.of(next) : Optional.empty();
    }
}
