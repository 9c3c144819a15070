package io.pgbaton.agent.http;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeDescribed;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The response of `/api/v1/node`: the agent's current state.
///
/// @param slots the bytes of WAL that each replication slot retains
/// @param idleSlots the inactive slots
/// @param unusedSlots on a standby, the WAL retained by unmanaged slots, including logical slots
/// @param archiveReady the number of segments waiting to be archived, or null without a data directory
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record AgentNodeStatus(
        NodeDescribed described,
        Heartbeat heartbeat,
        AgentLeaseStatus lease,
        @Nullable ClusterView view,
        long busAckAgeMillis,
        Map<String, Long> slots,
        List<String> idleSlots,
        Map<String, Long> unusedSlots,
        @Nullable Long archiveReady,
        RoutingState routing) {}
