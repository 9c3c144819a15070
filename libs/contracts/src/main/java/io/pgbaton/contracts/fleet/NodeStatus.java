package io.pgbaton.contracts.fleet;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.report.WorkProgress;
import io.pgbaton.contracts.vitals.Binaries;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A node's last reported status, in repmgr's terms. `role` is the registered role from the view, which can differ
/// from the one in `reported`. `status` is the text of repmgr's `cluster show`, such as `* running`.
/// `state` is the code for that text; older monitors omit it. `binaries` is null while it is unknown.
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record NodeStatus(
        NodeId node,
        NodeProfile profile,
        Role role,
        String status,
        Reported reported,
        List<String> pendingRestart,
        @Nullable Exclusion exclusion,
        @Nullable WorkProgress progress,
        @Nullable State state,
        @Nullable Binaries binaries) {

    /// The `status` while the monitor has no current data from Kafka.
    public static final String UNKNOWN = "? unreachable or unknown";

    @JsonCreator
    public NodeStatus {
        pendingRestart = pendingRestart == null ? List.of() : List.copyOf(pendingRestart);
    }

    public NodeStatus(
            NodeId node,
            NodeProfile profile,
            Role role,
            String status,
            Reported reported,
            List<String> pendingRestart,
            @Nullable Exclusion exclusion,
            @Nullable WorkProgress progress,
            @Nullable State state) {
        this(node, profile, role, status, reported, pendingRestart, exclusion, progress, state, null);
    }

    public NodeStatus(
            NodeId node,
            NodeProfile profile,
            Role role,
            String status,
            Reported reported,
            List<String> pendingRestart,
            @Nullable Exclusion exclusion) {
        this(node, profile, role, status, reported, pendingRestart, exclusion, null);
    }

    public NodeStatus(NodeId node, NodeProfile profile, Role role, String status, Reported reported) {
        this(node, profile, role, status, reported, List.of(), null);
    }

    public NodeStatus(
            NodeId node,
            NodeProfile profile,
            Role role,
            String status,
            Reported reported,
            List<String> pendingRestart,
            @Nullable Exclusion exclusion,
            @Nullable WorkProgress progress) {
        this(node, profile, role, status, reported, pendingRestart, exclusion, progress, null);
    }

    /// The state of a node, as its agent reports it and compared with its registration.
    public enum State {
        RUNNING,
        /// Running, with `recovery_min_apply_delay`.
        DELAYED,
        /// Running, with replay paused.
        PAUSED,
        /// Running, but unable to replay until it is restarted with higher settings.
        REPLAY_STOPPED,
        /// Running without a registration, or not in the registered role.
        MISMATCHED,
        /// In a point-in-time recovery, before or at its target.
        RESTORING,
        RESTORED,
        /// Being rewound or cloned.
        REBUILDING,
        NO_DATA,
        OTHER_SYSTEM,
        /// Starting, stopping or hung.
        NOT_RESPONDING,
        FAILED,
        /// The agent sends no heartbeats.
        UNREACHABLE,
        /// The monitor has no current data, or this version does not know the state.
        @JsonEnumDefaultValue
        UNKNOWN;

        public boolean runsAsRegistered() {
            return this == RUNNING || this == DELAYED || this == PAUSED || this == REPLAY_STOPPED;
        }

        /// Whether the server is down, or nothing is known about it.
        public boolean isUnavailable() {
            return this == NOT_RESPONDING || this == FAILED || this == UNREACHABLE || this == UNKNOWN;
        }
    }

    /// Why an operation keeps a node from being elected.
    public enum Exclusion {
        EVACUATED,
        STANDBY_SITE
    }

    /// Describes the running work, the exclusion, the reasons for a restart and the tags. Empty if there are none.
    public String notes() {
        Stream<String> restart = pendingRestart.isEmpty()
                ? Stream.empty()
                : Stream.of("pending restart: " + String.join(", ", pendingRestart));
        return Stream.of(
                        Stream.ofNullable(progress).map(WorkProgress::describe),
                        Stream.ofNullable(exclusion)
                                .map(why -> why.name().toLowerCase(Locale.ROOT).replace('_', ' ')),
                        restart,
                        Stream.ofNullable(binaries)
                                .filter(Binaries::needRestart)
                                .map(files -> "outdated: " + String.join(", ", files.replaced())),
                        profile.tags().entrySet().stream()
                                .filter(tag -> !tag.getValue().equals("false"))
                                .map(Object::toString))
                .flatMap(notes -> notes)
                .collect(Collectors.joining("; "));
    }

    /// The contents of the last heartbeat. `ageMillis` is its age, or -1 if none was received. `lease` is `held`,
    /// `released` or `none`.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Reported(
            long ageMillis,
            @Nullable ServerState state,
            @Nullable Role role,
            @Nullable String lease,
            @Nullable Position position) {}

    /// `lsn` is the write position on a primary and the replay position on a standby. Lag is relative to the
    /// primary.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Position(
            @Nullable Timeline timeline,
            @Nullable Lsn lsn,
            @Nullable Long lagBytes,
            @Nullable Long lagMillis,
            @Nullable NodeId upstream) {}
}
