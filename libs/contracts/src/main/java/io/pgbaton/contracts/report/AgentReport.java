package io.pgbaton.contracts.report;

import io.pgbaton.contracts.id.NodeId;
import java.util.List;

/// The state of the agent itself. Agents that send no such report support neither cluster policies nor detaching.
///
/// @param heartbeatMillis the configured `heartbeat_interval`
/// @param stopping the agent and its server are being shut down cleanly
/// @param excused the primary may be running without this standby's grants (rule L13)
/// @param detached the agent has stopped managing its server (rule C3)
/// @param restoring the data directory is set up for a point-in-time recovery, which is known before the server starts
/// @param storedMembers the members of the view that the agent has stored (rule T1)
/// @param closeCalls the number of minutes of the last hour in which less than half of the lease remained
public record AgentReport(
        long heartbeatMillis,
        boolean stopping,
        boolean excused,
        boolean detached,
        boolean restoring,
        List<NodeId> storedMembers,
        int closeCalls) {

    public AgentReport {
        storedMembers = storedMembers == null ? List.of() : List.copyOf(storedMembers);
    }
}
