package io.pgbaton.contracts.request;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.operation.Operation;
import io.pgbaton.contracts.operation.OperationAction;
import io.pgbaton.contracts.operation.OperationControl;
import io.pgbaton.contracts.text.NodeTags;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// An operator request. The response is a series of events that carry the request's ID.
public record Request(RequestId id, ClusterId cluster, Asked asked, Wish wish) {

    /// The requesting user, the time of the request, and whether it is a dry run.
    public record Asked(String by, Instant at, boolean dryRun) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    @JsonSubTypes({
        @JsonSubTypes.Type(value = RegisterPrimary.class, name = "register-primary"),
        @JsonSubTypes.Type(value = Switchover.class, name = "switchover"),
        @JsonSubTypes.Type(value = CloneStandby.class, name = "clone-standby"),
        @JsonSubTypes.Type(value = RejoinNode.class, name = "rejoin-node"),
        @JsonSubTypes.Type(value = Pause.class, name = "pause"),
        @JsonSubTypes.Type(value = Resume.class, name = "resume"),
        @JsonSubTypes.Type(value = Acknowledge.class, name = "acknowledge"),
        @JsonSubTypes.Type(value = AcceptLoss.class, name = "accept-loss"),
        @JsonSubTypes.Type(value = RepeatView.class, name = "repeat-view"),
        @JsonSubTypes.Type(value = RegisterNode.class, name = "register-node"),
        @JsonSubTypes.Type(value = UnregisterNode.class, name = "unregister-node"),
        @JsonSubTypes.Type(value = PromoteStandby.class, name = "promote-standby"),
        @JsonSubTypes.Type(value = FollowUpstream.class, name = "follow-upstream"),
        @JsonSubTypes.Type(value = ServeNode.class, name = "serve-node"),
        @JsonSubTypes.Type(value = CancelSwitchover.class, name = "cancel-switchover"),
        @JsonSubTypes.Type(value = LabelCluster.class, name = "label-cluster"),
        @JsonSubTypes.Type(value = TagNode.class, name = "tag-node"),
        @JsonSubTypes.Type(value = AdoptPrimary.class, name = "adopt-primary"),
        @JsonSubTypes.Type(value = ReregisterPrimary.class, name = "reregister-primary"),
        @JsonSubTypes.Type(value = RemoveCluster.class, name = "remove-cluster"),
        @JsonSubTypes.Type(value = DetachCluster.class, name = "detach-cluster"),
        @JsonSubTypes.Type(value = AttachCluster.class, name = "attach-cluster"),
        @JsonSubTypes.Type(value = StartOperation.class, name = "start-operation"),
        @JsonSubTypes.Type(value = ControlOperation.class, name = "control-operation"),
    })
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public sealed interface Wish {}

    /// Registers `node` as the first primary of its cluster.
    public record RegisterPrimary(NodeId node) implements Wish {}

    /// Restarts the cluster's history from the data directory of `node`, after a point-in-time recovery or
    /// `pg_upgrade` (rule C1). `unreachableStopped` is the operator's confirmation that an unreachable primary is
    /// stopped.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record ReregisterPrimary(NodeId node, @Nullable Boolean unreachableStopped) implements Wish {

        public boolean confirmsStopped() {
            return Boolean.TRUE.equals(unreachableStopped);
        }
    }

    /// Removes a stopped cluster from the fleet (rule C2). See [ReregisterPrimary] for `unreachableStopped`.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record RemoveCluster(@Nullable Boolean unreachableStopped) implements Wish {

        public boolean confirmsStopped() {
            return Boolean.TRUE.equals(unreachableStopped);
        }
    }

    /// Stops managing a cluster, and leaves its servers running (rule C3).
    public record DetachCluster() implements Wish {}

    /// Reverts a [DetachCluster]. `unreachableStopped` confirms that every server without a running agent is stopped.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record AttachCluster(@Nullable Boolean unreachableStopped) implements Wish {}

    /// Stops the primary cleanly and promotes `to`, or the best standby if that is null. It starts at `at`, or
    /// immediately if that is null. `force` proceeds despite conditions that prolong the outage: long transactions,
    /// an archive backlog or a lagging standby.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Switchover(
            @Nullable NodeId to,
            @Nullable Boolean force,
            @Nullable Instant at) implements Wish {

        @JsonCreator
        public Switchover {}

        public Switchover(@Nullable NodeId to) {
            this(to, null, null);
        }

        public boolean byForce() {
            return Boolean.TRUE.equals(force);
        }
    }

    /// Cancels the scheduled switchover.
    public record CancelSwitchover() implements Wish {}

    /// Clones `upstream`, or the primary if that is null, into `node`'s empty data directory. The node then streams
    /// from that source.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record CloneStandby(
            NodeId node,
            @Nullable NodeId upstream,
            @Nullable CloneOptions options) implements Wish {

        @JsonCreator
        public CloneStandby {}

        public CloneStandby(NodeId node) {
            this(node, null, null);
        }
    }

    /// Rejoins `node` as a standby immediately, even if the cluster is halted.
    public record RejoinNode(NodeId node) implements Wish {}

    /// Suspends automatic actions until `until`, or until a [Resume] if that is null. Operator requests still run.
    public record Pause(String reason, @Nullable Instant until) implements Wish {}

    /// Ends a [Pause].
    public record Resume() implements Wish {}

    /// Acknowledges the last failover, so that the next one need not wait for `minimum-failover-interval`.
    public record Acknowledge() implements Wish {}

    /// Ends a halt or a blocked election by promoting `to`, or the best standby that responds. Acknowledged commits
    /// may be lost. `unreachableStopped` is the operator's confirmation that every unreachable node is stopped, for
    /// the cases in which pgbaton cannot prove it (rules L9, O6).
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record AcceptLoss(@Nullable NodeId to, @Nullable Boolean unreachableStopped) implements Wish {

        @JsonCreator
        public AcceptLoss {}

        public AcceptLoss(@Nullable NodeId to) {
            this(to, null);
        }

        public boolean confirmsStopped() {
            return Boolean.TRUE.equals(unreachableStopped);
        }
    }

    /// Registers `node` again after an [UnregisterNode]. Other nodes register automatically.
    public record RegisterNode(NodeId node) implements Wish {}

    /// Removes `node` from the cluster. Its server keeps running and streaming, but pgbaton stops managing it. The
    /// primary cannot be removed. `force` removes a node even if other standbys stream from it.
    public record UnregisterNode(NodeId node, boolean force) implements Wish {}

    /// Promotes `to` when the primary is unavailable and no automatic failover takes place.
    public record PromoteStandby(NodeId to) implements Wish {}

    /// Makes `node` stream from `upstream`, or from the current primary if that is null.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record FollowUpstream(NodeId node, @Nullable NodeId upstream) implements Wish {}

    /// Makes the agent of `node` perform an action on its server.
    public record ServeNode(NodeId node, ServiceAction action) implements Wish {}

    /// Sets `labels` on the cluster, overriding those in the nodes' configuration, and deletes the `removed` labels
    /// that an earlier request set.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record LabelCluster(Map<String, String> labels, List<String> removed) implements Wish {

        public LabelCluster {
            labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels == null ? Map.of() : labels));
            removed = removed == null ? List.of() : List.copyOf(removed);
        }
    }

    /// Sets `tags` on `node`, and deletes the `removed` tags that an earlier request set.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record TagNode(NodeId node, Map<String, String> tags, List<String> removed) implements Wish {
        public TagNode {
            tags = NodeTags.validated(tags == null ? Map.of() : tags);
            removed = removed == null
                    ? List.of()
                    : removed.stream().map(NodeTags::canonicalName).toList();
        }
    }

    /// Registers the running primary of another manager, with `policy` in effect from its first lease (rule C4).
    public record AdoptPrimary(NodeId node, Map<String, String> policy) implements Wish {
        public AdoptPrimary {
            policy = new OperationAction.SetPolicy(policy, List.of()).set();
        }
    }

    /// Asks for the current view to be written again, because the agent of `node` found none in the decision log
    /// (rule O5).
    public record RepeatView(NodeId node) implements Wish {}

    /// Starts an operation on `clusters`. It is sent to the first of them.
    public record StartOperation(Operation operation, List<ClusterId> clusters) implements Wish {

        public StartOperation {
            clusters = List.copyOf(clusters);
        }
    }

    /// Pauses, resumes or cancels an operation. It is sent to the operation's first cluster.
    public record ControlOperation(Operation operation, OperationControl.Signal signal) implements Wish {}
}
