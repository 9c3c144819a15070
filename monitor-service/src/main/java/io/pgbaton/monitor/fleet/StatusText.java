package io.pgbaton.monitor.fleet;

import io.pgbaton.contracts.fleet.NodeStatus;
import io.pgbaton.contracts.fleet.NodeStatus.State;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.util.Optional;

/// Formats a node's status like repmgr's `cluster show`: a mark followed by text. The marks are `*` (running
/// primary), blank (healthy), `!` (differs from its registration), `?` (not responding) and `-` (failed). The texts
/// `rebuilding`, `cloning, 43 %`, `no data`, `other system`, `restoring`, `restored`, `running, delayed` and
/// `running, paused` have no repmgr equivalent.
public record StatusText(State state, String text) {

    private static final StatusText STARRED = new StatusText(State.RUNNING, "* running");

    public static String of(ClusterSnapshot now, NodeId node) {
        return withState(now, node).text();
    }

    public static StatusText withState(ClusterSnapshot now, NodeId node) {
        if (now.isStale()) {
            return new StatusText(State.UNKNOWN, NodeStatus.UNKNOWN);
        }
        MonitoredNode monitored = now.node(node);
        Optional<ServerState> state = monitored.state();
        if (state.isEmpty() || !now.isReporting(node)) {
            return new StatusText(State.UNREACHABLE, "? unreachable");
        }
        if (now.isForeign(node)) {
            return new StatusText(State.OTHER_SYSTEM, "! other system");
        }
        return switch (state.get()) {
            case RUNNING -> running(now, node);
            case STARTING, STOPPING, HUNG -> new StatusText(State.NOT_RESPONDING, "? running");
            case CRASHED, STOPPED ->
                now.role(node) == Role.WITNESS ? STARRED : new StatusText(State.FAILED, "- failed");
            case REBUILDING ->
                new StatusText(
                        State.REBUILDING,
                        monitored
                                .copying()
                                .map(copying -> "! cloning, " + copying.percent() + " %")
                                .orElse("! rebuilding"));
            case NO_DATA -> now.role(node) == Role.WITNESS ? STARRED : new StatusText(State.NO_DATA, "! no data");
        };
    }

    private static StatusText running(ClusterSnapshot now, NodeId node) {
        Role registered = now.role(node);
        if (registered == Role.WITNESS) {
            return STARRED;
        }
        Optional<Role> reported = now.node(node).reportedRole();
        if (reported.isEmpty()) {
            return new StatusText(State.MISMATCHED, "! unknown");
        }
        ReplayState replay = now.replay(node);
        if (replay.isRestore()) {
            return replay == ReplayState.RESTORED
                    ? new StatusText(State.RESTORED, "! restored")
                    : new StatusText(State.RESTORING, "! restoring");
        }
        if (reported.get() != registered) {
            return new StatusText(
                    State.MISMATCHED, reported.get() == Role.PRIMARY ? "! running as primary" : "! running as standby");
        }
        if (!now.isRegistered(node) && !now.isViewMissing()) {
            return new StatusText(State.MISMATCHED, "! running");
        }
        State state = now.node(node).hasSettingsTooLow() ? State.REPLAY_STOPPED : State.RUNNING;
        return switch (replay) {
            case DELAYED -> new StatusText(State.DELAYED, "  running, delayed");
            case PAUSED -> new StatusText(State.PAUSED, "  running, paused");
            case NORMAL, BLOCKED, RESTORING, RESTORED ->
                registered == Role.PRIMARY ? STARRED : new StatusText(state, "  running");
        };
    }
}
