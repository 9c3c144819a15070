package io.pgbaton.agent.http;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeDescribed;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
        RoutingState routing) {

    /// Replaces the lag that the WAL receiver reports. Having replayed all received WAL is no evidence of a time
    /// lag of zero if the primary may be further ahead.
    AgentNodeStatus withLag(@Nullable Long bytes) {
        Heartbeat.Server server = heartbeat.server();
        Heartbeat.Replication own = server.replication();
        if (own == null || Objects.equals(bytes, own.lagBytes())) {
            return this;
        }
        Long millis = Objects.equals(own.lagMillis(), 0L) ? null : own.lagMillis();
        Heartbeat.Server measured = new Heartbeat.Server(
                server.state(),
                server.role(),
                server.systemId(),
                server.wal(),
                new Heartbeat.Replication(
                        own.upstream(), own.receiver(), bytes, millis, own.attached(), own.replayBlockedBy()),
                server.copying(),
                server.unansweredMillis(),
                server.progress());
        Heartbeat beat = new Heartbeat(
                heartbeat.cluster(),
                heartbeat.node(),
                heartbeat.beat(),
                heartbeat.standing(),
                measured,
                heartbeat.sight());
        return new AgentNodeStatus(
                described, beat, lease, view, busAckAgeMillis, slots, idleSlots, unusedSlots, archiveReady, routing);
    }
}
