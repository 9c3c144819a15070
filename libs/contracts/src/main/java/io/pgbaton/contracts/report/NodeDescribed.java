package io.pgbaton.contracts.report;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.NodeName;
import io.pgbaton.contracts.id.RequestId;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A node's description. The agent sends it at startup, after a configuration change, and every ten seconds for
/// consumers that start later.
///
/// `readiness` is null while the server is not responding. `pooler` is null if the agent manages no PgBouncer; a
/// change is sent immediately. `condition` is null if there is no problem. `clock` is the host's time when the
/// record was sent, and is used only to detect clock skew. Older agents send neither `condition` nor `clock`.
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record NodeDescribed(
        ClusterId cluster,
        NodeId node,
        String boot,
        NodeProfile profile,
        @Nullable Readiness readiness,
        @Nullable Pooler pooler,
        @Nullable Condition condition,
        @Nullable Instant clock,
        @Nullable ParameterReport parameters,
        @Nullable AgentReport agent,
        @Nullable Fitness fitness)
        implements Report {

    /// Rejects a node name that PostgreSQL would alter or treat as a wildcard (see [NodeName]).
    @JsonCreator
    public NodeDescribed {
        NodeName.problem(profile.name(), node.value()).ifPresent(expected -> {
            throw new IllegalArgumentException("the node_name of node " + node + " must be " + expected);
        });
    }

    public NodeDescribed(ClusterId cluster, NodeId node, String boot, NodeProfile profile) {
        this(cluster, node, boot, profile, null, null);
    }

    public NodeDescribed(
            ClusterId cluster,
            NodeId node,
            String boot,
            NodeProfile profile,
            @Nullable Readiness readiness,
            @Nullable Pooler pooler) {
        this(cluster, node, boot, profile, readiness, pooler, null);
    }

    public NodeDescribed(
            ClusterId cluster,
            NodeId node,
            String boot,
            NodeProfile profile,
            @Nullable Readiness readiness,
            @Nullable Pooler pooler,
            @Nullable Condition condition) {
        this(cluster, node, boot, profile, readiness, pooler, condition, null);
    }

    public NodeDescribed(
            ClusterId cluster,
            NodeId node,
            String boot,
            NodeProfile profile,
            @Nullable Readiness readiness,
            @Nullable Pooler pooler,
            @Nullable Condition condition,
            @Nullable Instant clock) {
        this(cluster, node, boot, profile, readiness, pooler, condition, clock, null);
    }

    public NodeDescribed(
            ClusterId cluster,
            NodeId node,
            String boot,
            NodeProfile profile,
            @Nullable Readiness readiness,
            @Nullable Pooler pooler,
            @Nullable Condition condition,
            @Nullable Instant clock,
            @Nullable ParameterReport parameters) {
        this(cluster, node, boot, profile, readiness, pooler, condition, clock, parameters, null);
    }

    public NodeDescribed(
            ClusterId cluster,
            NodeId node,
            String boot,
            NodeProfile profile,
            @Nullable Readiness readiness,
            @Nullable Pooler pooler,
            @Nullable Condition condition,
            @Nullable Instant clock,
            @Nullable ParameterReport parameters,
            @Nullable AgentReport agent) {
        this(cluster, node, boot, profile, readiness, pooler, condition, clock, parameters, agent, null);
    }

    /// Problems that the agent has detected. `trouble` and `details` describe a problem and its fix, or are null.
    /// `unusedSlots` gives the bytes of WAL retained by each unused replication slot on a standby.
    /// `settingsTooLow` is true if replay has stopped because a setting is lower than on the primary.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Condition(
            @Nullable Reason trouble,
            @Nullable String details,
            Map<String, Long> unusedSlots,
            @Nullable Boolean settingsTooLow) {

        public Condition(@Nullable Reason trouble, @Nullable String details, Map<String, Long> unusedSlots) {
            this(trouble, details, unusedSlots, null);
        }

        @JsonCreator
        public Condition {
            unusedSlots = unusedSlots == null ? Map.of() : Map.copyOf(unusedSlots);
        }
    }

    /// The state of the PgBouncer that this agent manages. `held` is the switchover request for which it is paused,
    /// or null if it is not paused. `problem` is why the agent cannot pause, resume or route it, or null.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Pooler(@Nullable RequestId held, @Nullable String problem) {

        @JsonCreator
        public Pooler {}

        public Pooler(@Nullable RequestId held) {
            this(held, null);
        }
    }
}
