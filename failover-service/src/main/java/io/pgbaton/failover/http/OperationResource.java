package io.pgbaton.failover.http;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.fleet.ClusterAccess;
import io.pgbaton.contracts.fleet.ClusterConfiguration;
import io.pgbaton.contracts.fleet.FleetSelector;
import io.pgbaton.contracts.fleet.OperationRequest;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.operation.Operation;
import io.pgbaton.contracts.operation.OperationControl;
import io.pgbaton.contracts.operation.OperationStatus;
import io.pgbaton.contracts.operation.Place;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.request.RequestStatus;
import io.pgbaton.contracts.text.Labels;
import io.pgbaton.credentials.AccessRole;
import io.pgbaton.failover.decide.operation.OperationScope;
import io.pgbaton.failover.decide.state.DecisionTime;
import io.pgbaton.failover.evidence.MonotonicTime;
import io.pgbaton.failover.run.DecisionLoop;
import io.pgbaton.service.access.AccessRequest;
import io.pgbaton.service.access.AccessTable;
import io.pgbaton.service.access.Caller;
import io.pgbaton.service.login.CurrentCaller;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Plans, starts, reports and controls operations. A caller needs the role for every cluster of an operation.
@Path("/api/v1")
@RunOnVirtualThread
public class OperationResource {

    private static final int MAX_LISTED = 100;

    private final FailoverService service;
    private final CurrentCaller callers;

    OperationResource(FailoverService service, CurrentCaller callers) {
        this.service = service;
        this.callers = callers;
    }

    @POST
    @Path("/operations")
    @Consumes(MediaType.WILDCARD)
    public Response start(String json) {
        return withFleet(fleet -> {
            OperationRequest body = RequestBody.read(json, OperationRequest.class);
            RequestId id = body.id() == null ? new RequestId(UUID.randomUUID().toString()) : body.id();
            Optional<OperationStatus> earlier = fleet.operations().status(id);
            if (earlier.isEmpty()) {
                return create(fleet, body, id);
            }
            return isVisible(earlier.get()) && isRepetition(fleet, body, earlier.get())
                    ? JsonResponses.json(Response.Status.OK, earlier.get())
                    : JsonResponses.error(
                            Response.Status.CONFLICT, "This ID belongs to another operation. Use a new ID.");
        });
    }

    private boolean isRepetition(DecisionLoop fleet, OperationRequest body, OperationStatus earlier) {
        Set<ClusterId> selected = select(fleet, body.selector()).stream()
                .map(ClusterView::cluster)
                .collect(Collectors.toSet());
        Operation operation = earlier.operation();
        return operation.action().equals(body.action())
                && Objects.equals(operation.at(), body.at())
                && (operation.ignoreWindow() != null) == Boolean.TRUE.equals(body.ignoreWindow())
                && Objects.equals(operation.stages(), body.stages())
                && operation.parallel() == Objects.requireNonNullElse(body.parallel(), 1)
                && earlier.clusters().stream().allMatch(each -> selected.contains(each.cluster()));
    }

    private Response create(DecisionLoop fleet, OperationRequest body, RequestId id) {
        Instant now = Instant.now();
        if (body.at() != null && body.at().isBefore(now)) {
            throw new IllegalArgumentException("The start time " + body.at() + " is in the past");
        }
        List<ClusterView> views = OperationScope.narrow(select(fleet, body.selector()), body.action());
        List<ClusterId> clusters = views.stream().map(ClusterView::cluster).toList();
        Operation operation = new Operation(
                id,
                callers.get().nameWithRemark(body.by()),
                now,
                body.action(),
                clusters.size(),
                Objects.requireNonNullElse(body.parallel(), 1),
                body.at(),
                body.ignoreWindow(),
                body.stages());
        Request request = new RequestBody(
                        body.by(), body.dryRun(), null, new Request.StartOperation(operation, clusters))
                .request(clusters.getFirst(), callers.get(), startId(id).value(), now);
        return refusal(request, clusters)
                .or(() -> views.stream()
                        .flatMap(view -> fleet.operations().conflict(view).stream())
                        .findFirst()
                        .map(why -> JsonResponses.error(Response.Status.CONFLICT, why)))
                .orElseGet(() -> {
                    OperationStatus plan = new OperationStatus(
                            operation,
                            operation.describe(),
                            OperationControl.Status.PREPARING,
                            0,
                            null,
                            preview(fleet, clusters, operation, request.asked().dryRun()));
                    return request.asked().dryRun()
                            ? JsonResponses.json(Response.Status.OK, plan)
                            : service.send(request, _ -> plan);
                });
    }

    private static RequestId startId(RequestId operation) {
        return new RequestId(operation + ".start");
    }

    /// Validation can load a library on the nodes, so it needs the role of the real operation.
    private List<OperationStatus.ClusterProgress> preview(
            DecisionLoop fleet, List<ClusterId> clusters, Operation operation, boolean dryRun) {
        Caller caller = callers.get();
        UnaryOperator<OperationStatus.ClusterProgress> amend;
        if (!operation.action().needsValidation()) {
            amend = DryRunInspection.of(service, clusters, null)::amend;
        } else if (!dryRun) {
            amend = UnaryOperator.identity();
        } else if (clusters.stream().allMatch(cluster -> caller.may(AccessRole.ADMIN, cluster))) {
            amend = DryRunInspection.of(service, clusters, operation)::amend;
        } else {
            amend = plan -> plan.withWarning("the nodes validate a dry run only for an administrator");
        }
        return clusters.stream()
                .map(cluster -> preview(fleet, cluster, operation))
                .map(amend)
                .toList();
    }

    private OperationStatus.ClusterProgress preview(DecisionLoop fleet, ClusterId cluster, Operation operation) {
        try {
            return service.policy()
                    .preview(
                            fleet.stateOf(cluster).orElseThrow(),
                            operation,
                            service.thread().owns(cluster),
                            new DecisionTime(new MonotonicTime(System.nanoTime()), operation.created()));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("Cluster " + cluster + ": " + e.getMessage(), e);
        }
    }

    /// Audits the request once: for a cluster on which the caller lacks the role, or else for the first.
    private Optional<Response> refusal(Request request, List<ClusterId> clusters) {
        AccessRole role = request.asked().dryRun() ? AccessRole.OPERATOR : AccessTable.roleFor(request.wish());
        Caller caller = callers.get();
        ClusterId decisive = clusters.stream()
                .filter(cluster -> !caller.may(role, cluster))
                .findFirst()
                .orElse(request.cluster());
        return JsonResponses.refusal(callers.authorize(
                new AccessRequest.Body(decisive, request.wish(), request.asked().dryRun()),
                Map.of("request", request.id().value())));
    }

    @GET
    @Path("/operations")
    public Response list() {
        return withFleet(fleet -> JsonResponses.json(
                Response.Status.OK,
                fleet.operations().ids().stream()
                        .flatMap(id -> fleet.operations().status(id).stream())
                        .filter(this::isVisible)
                        .limit(MAX_LISTED)
                        .map(OperationStatus::summary)
                        .toList()));
    }

    @GET
    @Path("/operations/{id}")
    public Response status(@PathParam("id") String id) {
        return withOperation(id, status -> JsonResponses.json(Response.Status.OK, status));
    }

    /// The body of a command for an operation. `signal` is `pause`, `resume`, `skip` or `cancel`.
    record SignalBody(@Nullable String by, @Nullable String id, String signal) {}

    @POST
    @Path("/operations/{id}/signals")
    @Consumes(MediaType.WILDCARD)
    public Response signal(@PathParam("id") String id, String json) {
        return withOperation(id, status -> {
            SignalBody body = RequestBody.read(json, SignalBody.class);
            OperationControl.Signal signal = Stream.of(OperationControl.Signal.values())
                    .filter(each -> each.name().equalsIgnoreCase(body.signal()))
                    .findFirst()
                    .orElseThrow(
                            () -> new IllegalArgumentException("\"signal\" must be pause, resume, skip or cancel"));
            List<ClusterId> clusters = status.clusters().stream()
                    .map(OperationStatus.ClusterProgress::cluster)
                    .toList();
            Request request = new RequestBody(
                            body.by(), null, body.id(), new Request.ControlOperation(status.operation(), signal))
                    .request(
                            clusters.getFirst(),
                            callers.get(),
                            UUID.randomUUID().toString(),
                            Instant.now());
            return refusal(request, clusters).orElseGet(() -> service.send(request, accepted -> accepted));
        });
    }

    /// The query parameters that select clusters.
    public record Selection(
            @QueryParam("name") @DefaultValue("*") String name,
            @QueryParam("labels") @Nullable String labels,
            @QueryParam("location") @Nullable String location,
            @QueryParam("host") @Nullable String host) {

        FleetSelector selector() {
            return new FleetSelector(
                    name,
                    labels == null ? Map.of() : Labels.parse(labels),
                    location == null && host == null ? null : new Place(location, host));
        }
    }

    @GET
    @Path("/parameters")
    public Response parameters(@BeanParam Selection selection) {
        return describeEach(
                selection,
                view -> new ClusterConfiguration(
                        view.cluster(), view.policy().managedState().parameters()));
    }

    @GET
    @Path("/policies")
    public Response policies(@BeanParam Selection selection) {
        return describeEach(selection, service.policy()::describe);
    }

    @GET
    @Path("/hba")
    public Response access(@BeanParam Selection selection) {
        return describeEach(
                selection,
                view -> new ClusterAccess(
                        view.cluster(), view.policy().managedState().clientAccess()));
    }

    private Response describeEach(Selection selection, Function<ClusterView, Object> description) {
        return withFleet(fleet -> JsonResponses.json(
                Response.Status.OK,
                select(fleet, selection.selector()).stream().map(description).toList()));
    }

    private List<ClusterView> select(DecisionLoop fleet, FleetSelector selector) {
        Caller caller = callers.get();
        return OperationScope.select(
                fleet.currentViews().filter(view -> caller.sees(view.cluster())).toList(), selector);
    }

    private boolean isVisible(OperationStatus status) {
        Caller caller = callers.get();
        return caller.sees(ClusterId.FLEET) || status.clusters().stream().allMatch(each -> caller.sees(each.cluster()));
    }

    private Response withOperation(String id, Function<OperationStatus, Response> handler) {
        return withFleet(fleet -> fleet.operations()
                .status(new RequestId(id))
                .filter(this::isVisible)
                .map(handler)
                .orElseGet(() -> missing(new RequestId(id))));
    }

    /// An operation whose start was refused is stored in no view.
    private Response missing(RequestId id) {
        return service.thread()
                .ledger()
                .status(startId(id))
                .filter(start -> start.state() == RequestStatus.State.REFUSED
                        && callers.get().sees(start.cluster()))
                .map(start -> JsonResponses.error(
                        Response.Status.CONFLICT, start.steps().getLast().text()))
                .orElseGet(() -> JsonResponses.error(Response.Status.NOT_FOUND, "Unknown operation \"" + id + "\""));
    }

    private Response withFleet(Function<DecisionLoop, Response> handler) {
        try {
            return service.thread()
                    .fleet()
                    .filter(_ -> service.thread().isCaughtUp())
                    .map(handler)
                    .orElseGet(JsonResponses::notCaughtUp);
        } catch (IllegalArgumentException e) {
            return JsonResponses.error(Response.Status.BAD_REQUEST, String.valueOf(e.getMessage()));
        }
    }
}
