package io.pgbaton.simulation.transcript;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.operation.Operation;
import io.pgbaton.contracts.operation.OperationAction;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.request.ServiceAction;
import io.pgbaton.contracts.text.Labels;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Parses an operator request of a transcript, such as `request switchover n2`.
record RequestCommand(List<String> words, Instant now) {

    Request.Wish action() {
        return switch (words.get(1)) {
            case "register" -> new Request.RegisterPrimary(node());
            case "reregister" -> new Request.ReregisterPrimary(node(), words.contains("unreachable-stopped"));
            case "remove" -> new Request.RemoveCluster(words.contains("unreachable-stopped"));
            case "switchover" -> words.size() > 2 ? new Request.Switchover(node()) : new Request.Switchover(null);
            case "plan" -> new Request.Switchover(node(), null, now.plus(Duration.parse("PT" + words.get(3))));
            case "accept-loss" -> words.size() > 2 ? new Request.AcceptLoss(node()) : new Request.AcceptLoss(null);
            case "confirm-stopped" -> new Request.AcceptLoss(null, true);
            case "detach" -> new Request.DetachCluster();
            case "attach" -> new Request.AttachCluster(null);
            case "register-node" -> new Request.RegisterNode(node());
            case "unregister" -> new Request.UnregisterNode(node(), words.contains("force"));
            case "follow" -> new Request.FollowUpstream(node(), node(3));
            case "promote" -> new Request.PromoteStandby(node());
            case "stop", "start", "restart" ->
                new Request.ServeNode(node(), ServiceAction.valueOf(words.get(1).toUpperCase(Locale.ROOT)));
            case "rolling-restart" ->
                new Request.StartOperation(
                        new Operation(
                                new RequestId("op1"), "alice", now, new OperationAction.Restart(null), 1, 1, null),
                        List.of(new ClusterId(words.get(2))));
            case "cancel" -> new Request.CancelSwitchover();
            case "repeat-view" -> new Request.RepeatView(node());
            case "pause" -> new Request.Pause(rest(), null);
            case "unpause" -> new Request.Resume();
            case "label" -> new Request.LabelCluster(Labels.parse(words.get(2)), List.of());
            case "unlabel" -> new Request.LabelCluster(Map.of(), List.of(words.get(2)));
            case "acknowledge" -> new Request.Acknowledge();
            default -> throw new IllegalArgumentException("unknown request: " + words.get(1));
        };
    }

    private NodeId node() {
        return node(2);
    }

    private NodeId node(int word) {
        return new NodeId(Integer.parseInt(words.get(word).substring(1)));
    }

    private String rest() {
        return String.join(" ", words.subList(2, words.size()));
    }
}
