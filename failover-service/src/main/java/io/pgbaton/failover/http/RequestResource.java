package io.pgbaton.failover.http;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.report.Copying;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.request.RequestStatus;
import io.pgbaton.failover.decide.request.Feasibility;
import io.pgbaton.failover.decide.request.FreshFacts;
import io.pgbaton.failover.decide.state.ClusterState;
import io.pgbaton.failover.decide.state.DecisionTime;
import io.pgbaton.failover.evidence.MonotonicTime;
import io.pgbaton.failover.instance.OwnershipStatus;
import io.pgbaton.failover.kafka.KafkaStatus;
import io.pgbaton.service.access.AccessRequest;
import io.pgbaton.service.listen.ExposureCheck;
import io.pgbaton.service.login.CurrentCaller;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/// Accepts operator requests and reports their progress.
@Path("/api/v1")
@RunOnVirtualThread
public class RequestResource {

    private final FailoverService service;
    private final CurrentCaller callers;
    private final ExposureCheck listening;
    private final InstantSource clock = InstantSource.system();

    RequestResource(FailoverService service, CurrentCaller callers, ExposureCheck listening) {
        this.service = service;
        this.callers = callers;
        this.listening = listening;
    }

    @POST
    @Path("/clusters/{cluster}/requests")
    @Consumes(MediaType.WILDCARD)
    public Response submit(@PathParam("cluster") String name, String body) {
        try {
            ClusterId cluster = new ClusterId(name);
            Request request = RequestBody.parse(body)
                    .request(cluster, callers.get(), UUID.randomUUID().toString(), clock.instant());
            AccessRequest.Body access = new AccessRequest.Body(
                    cluster, request.wish(), request.asked().dryRun());
            return JsonResponses.refusal(callers.authorize(
                            access, Map.of("request", request.id().value())))
                    .orElseGet(() -> accept(request));
        } catch (IllegalArgumentException e) {
            return JsonResponses.error(Response.Status.BAD_REQUEST, String.valueOf(e.getMessage()));
        }
    }

    /// The cluster's owner has the nodes' reports and answers a dry run immediately. Any other instance forwards
    /// the request through Kafka, even a dry run.
    private Response accept(Request request) {
        if (!service.thread().isCaughtUp()) {
            return JsonResponses.notCaughtUp();
        }
        if (service.thread()
                .ledger()
                .status(request.id())
                .filter(known -> !known.cluster().equals(request.cluster()))
                .isPresent()) {
            return JsonResponses.error(
                    Response.Status.BAD_REQUEST, "This ID belongs to another request. Use a new ID.");
        }
        Optional<ClusterState> state = service.thread().fleet().flatMap(fleet -> fleet.stateOf(request.cluster()));
        if (!service.thread().owns(request.cluster())) {
            return send(request);
        }
        if (state.isEmpty()) {
            return JsonResponses.error(
                    Response.Status.NOT_FOUND,
                    "Unknown cluster \"" + request.cluster() + "\": none of its agents has sent a heartbeat");
        }
        return request.asked().dryRun() ? check(request, state.get()) : send(request);
    }

    /// Answers a dry run without sending the request to Kafka.
    private Response check(Request request, ClusterState known) {
        Optional<DryRunInspection> inspection = FreshFacts.areNeededFor(request.wish())
                ? Optional.of(DryRunInspection.of(service, List.of(request.cluster()), null))
                : Optional.empty();
        ClusterState state =
                inspection.flatMap(done -> done.state(request.cluster())).orElse(known);
        Instant at = request.asked().at();
        DecisionTime now = new DecisionTime(new MonotonicTime(System.nanoTime()), at);
        RequestStatus status = switch (service.policy().check(state, request.wish(), now)) {
            case Feasibility.Possible(List<String> steps) ->
                status(
                        request,
                        RequestStatus.State.DONE,
                        Stream.concat(
                                        steps.stream(),
                                        inspection.flatMap(done -> done.warning(request.cluster())).stream())
                                .toList());
            case Feasibility.NotYet(var _, String missing) ->
                status(request, RequestStatus.State.REFUSED, List.of(missing));
            case Feasibility.Refused(var _, String why) -> status(request, RequestStatus.State.REFUSED, List.of(why));
        };
        return JsonResponses.json(Response.Status.OK, status);
    }

    private static RequestStatus status(Request request, RequestStatus.State state, List<String> lines) {
        return new RequestStatus(
                request.id(),
                request.cluster(),
                state,
                lines.stream()
                        .map(line -> new RequestStatus.Step(request.asked().at(), line))
                        .toList());
    }

    private Response send(Request request) {
        return service.send(request, status -> status);
    }

    /// Returns the partitions that this instance owns, and any Kafka problems.
    @GET
    @Path("/ownership")
    public Response ownership() {
        OwnershipStatus owned = service.thread().ownership();
        KafkaStatus bus = service.thread().kafkaStatus();
        return JsonResponses.json(
                Response.Status.OK,
                new OwnershipResponse(
                        owned.deciding(),
                        owned.assigned(),
                        owned.joined(),
                        owned.caughtUp(),
                        owned.isSettled(),
                        bus,
                        service.thread().awaitingRestore(),
                        service.thread().problems(),
                        Stream.of(service.warnings(), listening.warnings(), bus.warnings())
                                .flatMap(List::stream)
                                .toList()));
    }

    /// `problems` is the human-readable form of `bus`. `warnings` lists what works but is unsafe. `settled` is
    /// deprecated, because it follows from the first four fields.
    private record OwnershipResponse(
            List<Integer> deciding,
            List<Integer> assigned,
            boolean joined,
            boolean caughtUp,
            boolean settled,
            KafkaStatus bus,
            int awaitingRestore,
            List<String> problems,
            List<String> warnings) {}

    @GET
    @Path("/requests/{id}")
    public Response status(@PathParam("id") String id) {
        try {
            return service.thread()
                    .ledger()
                    .status(new RequestId(id))
                    .filter(status -> callers.get().sees(status.cluster()))
                    .map(status -> service.thread()
                            .fleet()
                            .map(fleet -> fleet.consistentWithView(status))
                            .orElse(status))
                    .map(this::withProgress)
                    .map(status -> JsonResponses.json(Response.Status.OK, status))
                    .orElseGet(() -> JsonResponses.error(Response.Status.NOT_FOUND, "Unknown request \"" + id + "\""));
        } catch (IllegalArgumentException e) {
            return JsonResponses.error(Response.Status.BAD_REQUEST, String.valueOf(e.getMessage()));
        }
    }

    /// Only the cluster's owner has the node's progress.
    private RequestStatus withProgress(RequestStatus status) {
        if (status.state() != RequestStatus.State.RUNNING) {
            return status;
        }
        return service.thread()
                .ledger()
                .awaitedNodeOf(status.id())
                .flatMap(node -> copying(status.cluster(), node))
                .map(status::with)
                .orElse(status);
    }

    private Optional<Copying> copying(ClusterId cluster, NodeId node) {
        return service.thread()
                .fleet()
                .flatMap(fleet -> fleet.stateOf(cluster))
                .flatMap(state -> state.evidence().of(node).lastHeartbeat())
                .map(last -> last.heartbeat().server().copying());
    }

    @GET
    @Path("/clusters/{cluster}/view")
    public Response view(@PathParam("cluster") String name) {
        try {
            ClusterId cluster = new ClusterId(name);
            return service.thread()
                    .fleet()
                    .flatMap(fleet -> fleet.stateOf(cluster))
                    .map(state -> JsonResponses.json(Response.Status.OK, state.view()))
                    .orElseGet(
                            () -> JsonResponses.error(Response.Status.NOT_FOUND, "Unknown cluster \"" + name + "\""));
        } catch (IllegalArgumentException e) {
            return JsonResponses.error(Response.Status.BAD_REQUEST, String.valueOf(e.getMessage()));
        }
    }
}
