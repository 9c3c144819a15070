package io.pgbaton.contracts.operation;

import com.fasterxml.jackson.annotation.JsonCreator;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.policy.PolicySetting;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The definition of an operation on `size` clusters, of which at most `parallel` are changed at a time.
///
/// @param at the earliest start, or null for an immediate one
/// @param ignoreWindow true if servers may be stopped outside their maintenance windows, and otherwise null
/// @param stages null if no cluster waits for a first stage
public record Operation(
        RequestId id,
        String by,
        Instant created,
        OperationAction action,
        int size,
        int parallel,
        @Nullable Instant at,
        @Nullable Boolean ignoreWindow,
        @Nullable Stages stages) {

    /// Keeps the list of clusters within Kafka's default record size.
    public static final int MAX_CLUSTERS = 12_000;

    public static final int MAX_PARALLEL = 500;

    /// The `first` clusters that need the change must stay healthy for `waitSeconds` before any other starts.
    public record Stages(int first, long waitSeconds) {

        public static final Duration MAX_WAIT = Duration.ofDays(30);

        public Stages {
            if (first < 1 || first > MAX_CLUSTERS) {
                throw new IllegalArgumentException("the first stage must have 1 to " + MAX_CLUSTERS + " clusters");
            }
            if (waitSeconds < 1 || waitSeconds > MAX_WAIT.toSeconds()) {
                throw new IllegalArgumentException(
                        "the wait after the first stage must be between 1 second and " + MAX_WAIT.toDays() + " days");
            }
        }
    }

    @JsonCreator
    public Operation {
        ignoreWindow = Boolean.TRUE.equals(ignoreWindow) ? ignoreWindow : null;
        if (!id.value().matches("[A-Za-z0-9][A-Za-z0-9_-]{0,39}")) {
            throw new IllegalArgumentException("an operation ID must have 1 to 40 letters, digits, _ or -");
        }
        if (size < 1 || size > MAX_CLUSTERS) {
            throw new IllegalArgumentException("an operation must have 1 to " + MAX_CLUSTERS + " clusters");
        }
        if (parallel < 1 || parallel > MAX_PARALLEL) {
            throw new IllegalArgumentException("parallel must be between 1 and " + MAX_PARALLEL);
        }
    }

    public Operation(
            RequestId id,
            String by,
            Instant created,
            OperationAction action,
            int size,
            int parallel,
            @Nullable Instant at) {
        this(id, by, created, action, size, parallel, at, null, null);
    }

    public Instant earliestStart() {
        return at == null ? created : at;
    }

    /// Describes the action, and the options that change when it is applied.
    public String describe() {
        return action.describe()
                + (stages == null
                        ? ""
                        : ", first stage of " + stages.first() + ", then a wait of "
                                + PolicySetting.format(Duration.ofSeconds(stages.waitSeconds())))
                + (ignoreWindow == null ? "" : ", ignoring maintenance windows");
    }
}
