package io.pgbaton.failover.run;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.request.CloneOptions;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.request.RequestStatus;
import io.pgbaton.contracts.request.ServiceAction;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The status of each request, rebuilt from the requests topic and the events. It also prevents a request from
/// being executed twice: a request that an event refers to is not processed again.
public final class RequestLedger {

    /// Far more than the requests of one hour. The oldest entries are evicted.
    private static final int CAPACITY = 10_000;

    /// Every kind in [#awaitedBy].
    private static final Set<EventKind> COMPLETING_KINDS = Set.of(
            EventKind.STANDBY_CLONE,
            EventKind.STANDBY_FOLLOW,
            EventKind.STANDBY_REGISTER,
            EventKind.STANDBY_UNREGISTER,
            EventKind.WITNESS_REGISTER,
            EventKind.WITNESS_UNREGISTER,
            EventKind.NODE_REJOIN,
            EventKind.NODE_SERVICE);

    private final Map<RequestId, Entry> entries = new LinkedHashMap<>();

    /// The requests that a node's event may complete. An operation adds thousands of others.
    private final Set<RequestId> awaiting = new HashSet<>();

    private enum Stage {
        /// Received over HTTP, but not yet read from Kafka.
        ANNOUNCED,
        READ,
        /// An event refers to the request, so it is in progress or finished.
        ANSWERED
    }

    private record Entry(
            RequestStatus status, Stage stage, @Nullable CompletionEvents awaited) {}

    public synchronized RequestStatus announced(Request request) {
        return entries.computeIfAbsent(request.id(), _ -> entryOf(request, Stage.ANNOUNCED))
                .status();
    }

    /// Called when reading restarts. Requests that were read but not answered must be processed again.
    public synchronized void readAgain() {
        entries.replaceAll((_, entry) ->
                entry.stage() == Stage.READ ? new Entry(entry.status(), Stage.ANNOUNCED, entry.awaited()) : entry);
    }

    /// Records the request and returns whether it is new, that is, neither read before nor answered.
    public synchronized boolean onRequest(Request request) {
        Entry known = entries.get(request.id());
        if (known == null || known.stage() == Stage.ANNOUNCED) {
            put(request.id(), entryOf(request, Stage.READ));
            return true;
        }
        put(request.id(), new Entry(known.status(), known.stage(), awaitedBy(request.wish())));
        return false;
    }

    private static Entry entryOf(Request request, Stage stage) {
        RequestStatus.Step step = new RequestStatus.Step(
                request.asked().at(), "Requested by " + request.asked().by());
        return new Entry(
                new RequestStatus(request.id(), request.cluster(), RequestStatus.State.RUNNING, List.of(step)),
                stage,
                awaitedBy(request.wish()));
    }

    /// Returns the node events that complete a request, or null if an event from the service completes it.
    private static @Nullable CompletionEvents awaitedBy(Request.Wish wish) {
        return switch (wish) {
            case Request.CloneStandby clone
            when CloneOptions.replacesData(clone.options()) ->
                CompletionEvents.of(clone.node(), EventKind.STANDBY_CLONE);
            case Request.CloneStandby clone ->
                // an interrupted clone is resumed as a rejoin
                CompletionEvents.of(clone.node(), EventKind.STANDBY_CLONE, EventKind.NODE_REJOIN);
            case Request.RejoinNode(NodeId node) ->
                CompletionEvents.of(node, EventKind.NODE_REJOIN, EventKind.STANDBY_FOLLOW, EventKind.STANDBY_REGISTER);
            case Request.RegisterNode(NodeId node) ->
                CompletionEvents.of(node, EventKind.STANDBY_REGISTER, EventKind.WITNESS_REGISTER);
            case Request.UnregisterNode(NodeId node, boolean _) ->
                CompletionEvents.of(node, EventKind.STANDBY_UNREGISTER, EventKind.WITNESS_UNREGISTER);
            case Request.FollowUpstream(NodeId node, NodeId _) ->
                CompletionEvents.of(node, EventKind.STANDBY_FOLLOW, EventKind.NODE_REJOIN);
            case Request.ServeNode(NodeId node, ServiceAction _) -> CompletionEvents.of(node, EventKind.NODE_SERVICE);
            case Request.RegisterPrimary _,
                    Request.ReregisterPrimary _,
                    Request.RemoveCluster _,
                    Request.DetachCluster _,
                    Request.AttachCluster _,
                    Request.Switchover _,
                    Request.Pause _,
                    Request.Resume _,
                    Request.Acknowledge _,
                    Request.LabelCluster _,
                    Request.TagNode _,
                    Request.AdoptPrimary _,
                    Request.StartOperation _,
                    Request.ControlOperation _,
                    Request.AcceptLoss _,
                    Request.PromoteStandby _,
                    Request.CancelSwitchover _,
                    Request.RepeatView _ -> null;
        };
    }

    /// The events of a node that complete a request, whether they report success or failure.
    private record CompletionEvents(NodeId node, Set<EventKind> kinds) {
        static CompletionEvents of(NodeId node, EventKind... kinds) {
            return new CompletionEvents(node, Set.of(kinds));
        }

        boolean matches(ClusterEvent event) {
            return node.equals(event.subject().node())
                    && event.knownKind().filter(kinds::contains).isPresent();
        }
    }

    /// Whether an event of this kind can complete a request without referring to it.
    public static boolean mayComplete(EventKind kind) {
        return COMPLETING_KINDS.contains(kind);
    }

    public synchronized void onEvent(ClusterEvent event) {
        RequestId request = event.subject().request();
        if (request != null) {
            Entry known = entries.getOrDefault(request, empty(request, event.cluster()));
            put(request, new Entry(after(known.status(), event), Stage.ANSWERED, known.awaited()));
        } else if (event.knownKind().filter(RequestLedger::mayComplete).isPresent()) {
            for (RequestId id : List.copyOf(awaiting)) {
                Entry entry = entries.get(id);
                if (entry == null || entry.awaited() == null || entry.status().state() != RequestStatus.State.RUNNING) {
                    awaiting.remove(id);
                } else if (entry.awaited().matches(event)
                        && entry.status().cluster().equals(event.cluster())) {
                    put(id, new Entry(after(entry.status(), event), Stage.ANSWERED, entry.awaited()));
                }
            }
        }
    }

    private static Entry empty(RequestId request, ClusterId cluster) {
        return new Entry(
                new RequestStatus(request, cluster, RequestStatus.State.RUNNING, List.of()), Stage.ANSWERED, null);
    }

    private static RequestStatus after(RequestStatus status, ClusterEvent event) {
        List<RequestStatus.Step> steps = new ArrayList<>(status.steps());
        steps.add(new RequestStatus.Step(event.at(), event.outcome().details()));
        return new RequestStatus(status.id(), status.cluster(), stateAfter(status, event), steps);
    }

    private static RequestStatus.State stateAfter(RequestStatus status, ClusterEvent event) {
        Optional<EventKind> kind = event.knownKind();
        if (kind.filter(EventKind.REQUEST_REFUSED::equals).isPresent()) {
            return RequestStatus.State.REFUSED;
        }
        if (kind.filter(EventKind.REQUEST_ACCEPTED::equals).isPresent()) {
            boolean dryRun = "true".equals(event.outcome().data().get("dry_run"));
            return dryRun ? RequestStatus.State.DONE : RequestStatus.State.RUNNING;
        }
        if (kind.filter(EventKind.REQUEST_STEP::equals).isPresent()) {
            return status.state() == RequestStatus.State.FAILED ? status.state() : RequestStatus.State.RUNNING;
        }
        return event.outcome().successful() ? RequestStatus.State.DONE : RequestStatus.State.FAILED;
    }

    private void put(RequestId id, Entry entry) {
        entries.put(id, entry);
        if (entry.awaited() != null) {
            awaiting.add(id);
        }
        if (entries.size() > CAPACITY) {
            entries.remove(entries.keySet().iterator().next());
        }
    }

    /// Returns the node whose event completes the request.
    public synchronized Optional<NodeId> awaitedNodeOf(RequestId id) {
        return Optional.ofNullable(entries.get(id)).map(Entry::awaited).map(CompletionEvents::node);
    }

    public synchronized Optional<RequestStatus> status(RequestId id) {
        return Optional.ofNullable(entries.get(id)).map(Entry::status);
    }
}
