package io.pgbaton.monitor.fleet;

import io.pgbaton.contracts.fleet.NodeStatus;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.util.Optional;

/// Formats a node's status like repmgr's `cluster show`: a mark followed by text. The marks are `*` (running
/// primary), blank (healthy), `!` (differs from its registration), `?` (not responding) and `-` (failed). The texts
/// `rebuilding`, `cloning, 43 %`, `no data`, `other system`, `restoring`, `restored`, `running, delayed` and
/// `running, paused` have no repmgr equivalent.
public final class StatusText {

    private StatusText() {}

    public static String of(ClusterSnapshot now, NodeId node) {
        if (now.isStale()) {
            return NodeStatus.UNKNOWN;
        }
        MonitoredNode monitored = now.node(node);
        Optional<ServerState> state = monitored.state();
        if (state.isEmpty() || !now.isReporting(node)) {
            return "? unreachable";
        }
        if (now.isForeign(node)) {
            return "! other system";
        }
        return switch (state.get()) {
            case RUNNING -> running(now, node);
            case STARTING, STOPPING, HUNG -> "? running";
            case CRASHED, STOPPED -> now.role(node) == Role.WITNESS ? running(now, node) : "- failed";
            case REBUILDING ->
                monitored
                        .copying()
                        .map(copying -> "! cloning, " + copying.percent() + " %")
                        .orElse("! rebuilding");
            case NO_DATA -> now.role(node) == Role.WITNESS ? running(now, node) : "! no data";
        };
    }

    private static String running(ClusterSnapshot now, NodeId node) {
        Role registered = now.role(node);
        if (registered == Role.WITNESS) {
            return "* running";
        }
        Optional<Role> reported = now.node(node).reportedRole();
        if (reported.isEmpty()) {
            return "! unknown";
        }
        ReplayState replay = now.replay(node);
        if (replay.isRestore()) {
            return replay == ReplayState.RESTORED ? "! restored" : "! restoring";
        }
        if (reported.get() != registered) {
            return reported.get() == Role.PRIMARY ? "! running as primary" : "! running as standby";
        }
        if (!now.isRegistered(node) && !now.isViewMissing()) {
            return "! running";
        }
        return switch (replay) {
            case DELAYED -> "  running, delayed";
            case PAUSED -> "  running, paused";
            case NORMAL, BLOCKED, RESTORING, RESTORED -> registered == Role.PRIMARY ? "* running" : "  running";
        };
    }
}
