package io.pgbaton.fleet.plan;

import io.pgbaton.fleet.process.ProcessId;
import java.util.LinkedHashMap;
import java.util.Map;

/// The fleet state that persists between commands. `boot` is the boot ID under which the processes started, because
/// none survives a reboot. `complete` is whether startup finished.
public record FleetState(FleetPlan plan, String boot, boolean complete, Map<String, ProcessId> processes) {

    public FleetState {
        processes = new LinkedHashMap<>(processes);
    }

    public FleetState with(String name, ProcessId process) {
        Map<String, ProcessId> updated = new LinkedHashMap<>(processes);
        updated.put(name, process);
        return new FleetState(plan, boot, complete, updated);
    }

    public FleetState completed() {
        return new FleetState(plan, boot, true, processes);
    }
}
