package io.pgbaton.failover.http;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.request.ServiceAction;
import io.pgbaton.service.access.Caller;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The body of an operator's request. `wish` is the operation, and the optional `id` makes retries idempotent. `by`
/// is the operator's name or reason. For an authenticated caller it is optional, and is recorded next to the user
/// name.
record RequestBody(
        @Nullable String by,
        @Nullable Boolean dryRun,
        @Nullable String id,
        Request.@Nullable Wish wish) {

    private static final int MAX_NAME_LENGTH = 100;
    /// A placeholder for the operations that require no node.
    private static final NodeId ANY = new NodeId(1);

    /// Throws [IllegalArgumentException] with a message for the operator.
    static RequestBody parse(String json) {
        RequestBody body = read(json, RequestBody.class);
        if (body.wish() == null) {
            throw new IllegalArgumentException(
                    "The request body has no \"wish\" field. Expected: {\"by\":\"…\",\"wish\":{\"type\":\"…\"}}");
        }
        checkNode(body.wish());
        return body;
    }

    static <T> T read(String json, Class<T> type) {
        return switch (JsonCodec.read(json.getBytes(StandardCharsets.UTF_8), type)) {
            case JsonCodec.Known<T>(T known) -> known;
            case JsonCodec.Unknown<T>(String wish) ->
                throw new IllegalArgumentException("Request type \"" + wish + "\" is not supported by this version");
            case JsonCodec.Malformed<T>(String why) ->
                throw new IllegalArgumentException("Invalid request body: " + why);
            case JsonCodec.Misplaced<T>(String why) ->
                throw new IllegalArgumentException("Invalid request body: " + why);
        };
    }

    private static void checkNode(Request.Wish wish) {
        @Nullable
        NodeId node = switch (wish) {
            case Request.RegisterPrimary(NodeId named) -> named;
            case Request.ReregisterPrimary again -> again.node();
            case Request.TagNode tag -> tag.node();
            case Request.AdoptPrimary adopt -> adopt.node();
            case Request.CloneStandby clone -> clone.node();
            case Request.RejoinNode(NodeId named) -> named;
            case Request.RepeatView(NodeId named) -> named;
            case Request.RegisterNode(NodeId named) -> named;
            case Request.UnregisterNode(NodeId named, boolean _) -> named;
            case Request.FollowUpstream(NodeId named, NodeId _) -> named;
            case Request.PromoteStandby(NodeId named) -> named;
            case Request.ServeNode(NodeId named, ServiceAction _) -> named;
            case Request.Switchover _,
                    Request.CancelSwitchover _,
                    Request.Pause _,
                    Request.Resume _,
                    Request.Acknowledge _,
                    Request.LabelCluster _,
                    Request.RemoveCluster _,
                    Request.DetachCluster _,
                    Request.AttachCluster _,
                    Request.AcceptLoss _ -> ANY;
            case Request.StartOperation _, Request.ControlOperation _ ->
                throw new IllegalArgumentException("Send operations to /api/v1/operations");
        };
        if (node == null) {
            throw new IllegalArgumentException(
                    "The \"wish\" has no \"node\" field. Expected: {\"type\":\"…\",\"node\":1}");
        }
    }

    Request request(ClusterId cluster, Caller caller, String freshId, Instant now) {
        if (by == null ? !caller.isKnown() : by.isBlank() || by.length() > MAX_NAME_LENGTH) {
            throw new IllegalArgumentException(
                    "\"by\" must identify the requester in 1 to " + MAX_NAME_LENGTH + " characters");
        }
        if (wish == null) {
            throw new IllegalArgumentException("The request body has no \"wish\" field");
        }
        return new Request(
                new RequestId(id == null ? freshId : id),
                cluster,
                new Request.Asked(caller.nameWithRemark(by), now, Boolean.TRUE.equals(dryRun)),
                wish);
    }
}
