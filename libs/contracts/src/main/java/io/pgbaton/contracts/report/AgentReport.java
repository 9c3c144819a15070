package io.pgbaton.contracts.report;

import com.fasterxml.jackson.annotation.JsonCreator;
import io.pgbaton.contracts.id.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The state of the agent itself. Agents that send no such report support neither cluster policies nor detaching.
///
/// @param heartbeatMillis the configured `heartbeat_interval`
/// @param stopping the agent and its server are being shut down cleanly
/// @param excused the primary may be running without this standby's grants (rule L13)
/// @param detached the agent has stopped managing its server (rule C3)
/// @param restoring the data directory is set up for a point-in-time recovery, which is known before the server starts
/// @param storedMembers the members of the view that the agent has stored (rule T1)
/// @param closeCalls the number of minutes of the last hour in which less than half of the lease remained
/// @param standbyCluster the node's role while its cluster follows an external source, and otherwise null
/// @param otherManager the failover manager that still runs on this node, or null
/// @param suppliesWal whether a candidate can copy WAL from this node while it is a standby (rule E1)
public record AgentReport(
        long heartbeatMillis,
        boolean stopping,
        boolean excused,
        boolean detached,
        boolean restoring,
        List<NodeId> storedMembers,
        int closeCalls,
        @Nullable StandbyClusterRole standbyCluster,
        @Nullable String otherManager,
        @Nullable Boolean suppliesWal) {

    public enum StandbyClusterRole {
        LEADER,
        /// A leader whose only source is an archive.
        ARCHIVE_LEADER,
        FOLLOWER
    }

    @JsonCreator
    public AgentReport {
        storedMembers = storedMembers == null ? List.of() : List.copyOf(storedMembers);
    }

    public AgentReport(
            long heartbeatMillis,
            boolean stopping,
            boolean excused,
            boolean detached,
            boolean restoring,
            List<NodeId> storedMembers,
            int closeCalls) {
        this(heartbeatMillis, stopping, excused, detached, restoring, storedMembers, closeCalls, null, null);
    }

    public AgentReport(
            long heartbeatMillis,
            boolean stopping,
            boolean excused,
            boolean detached,
            boolean restoring,
            List<NodeId> storedMembers,
            int closeCalls,
            @Nullable StandbyClusterRole standbyCluster,
            @Nullable String otherManager) {
        this(
                heartbeatMillis,
                stopping,
                excused,
                detached,
                restoring,
                storedMembers,
                closeCalls,
                standbyCluster,
                otherManager,
                null);
    }

    public boolean leadsStandbyCluster() {
        return standbyCluster != null && standbyCluster != StandbyClusterRole.FOLLOWER;
    }
}
