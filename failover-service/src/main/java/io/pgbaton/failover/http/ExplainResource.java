package io.pgbaton.failover.http;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.credentials.AccessRole;
import io.pgbaton.failover.decide.state.ClusterState;
import io.pgbaton.failover.decide.state.DecisionTime;
import io.pgbaton.failover.evidence.MonotonicTime;
import io.pgbaton.service.login.CurrentCaller;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Serves the explanations of past decisions and the what-if analysis. It has the same root path as the other
/// resources, because a longer one would hide their routes.
@Path("/api/v1")
@RunOnVirtualThread
public class ExplainResource {

    private final FailoverService service;
    private final CurrentCaller callers;
    private final InstantSource clock = InstantSource.system();

    ExplainResource(FailoverService service, CurrentCaller callers) {
        this.callers = callers;
        this.service = service;
    }

    /// Returns the explanations, newest first. Every instance has them.
    @GET
    @Path("/clusters/{cluster}/explanations")
    public Response explanations(@PathParam("cluster") String name) {
        try {
            ClusterId cluster = new ClusterId(name);
            if (!service.thread().isCaughtUp()) {
                return JsonResponses.notCaughtUp();
            }
            boolean known = service.thread()
                    .fleet()
                    .flatMap(fleet -> fleet.stateOf(cluster))
                    .isPresent();
            return known
                    ? JsonResponses.json(
                            Response.Status.OK, service.thread().explanations().of(cluster))
                    : JsonResponses.unknown(cluster);
        } catch (IllegalArgumentException e) {
            return JsonResponses.error(Response.Status.BAD_REQUEST, String.valueOf(e.getMessage()));
        }
    }

    /// Only the cluster's owner reads its heartbeats. Other instances return 503, so that the client tries the next
    /// address.
    @GET
    @Path("/clusters/{cluster}/what-if")
    public Response whatIf(@PathParam("cluster") String name, @QueryParam("node") @Nullable String number) {
        try {
            ClusterId cluster = new ClusterId(name);
            NodeId node = nodeOf(number);
            if (!service.thread().isCaughtUp()) {
                return JsonResponses.notCaughtUp();
            }
            Optional<ClusterState> state = service.thread().fleet().flatMap(fleet -> fleet.stateOf(cluster));
            if (state.isEmpty()) {
                return JsonResponses.unknown(cluster);
            }
            if (!service.thread().owns(cluster)) {
                return JsonResponses.error(
                        Response.Status.SERVICE_UNAVAILABLE,
                        "Another failover service instance owns cluster \"" + cluster
                                + "\". Send the request to that instance.");
            }
            // A viewer must not cause work on the nodes, or records in the decision log.
            Optional<ClusterState> fresh = callers.get().may(AccessRole.OPERATOR, cluster)
                    ? DryRunInspection.of(service, List.of(cluster), null).state(cluster)
                    : state;
            return whatIf(fresh.orElse(state.get()), node);
        } catch (IllegalArgumentException e) {
            return JsonResponses.error(Response.Status.BAD_REQUEST, String.valueOf(e.getMessage()));
        }
    }

    private Response whatIf(ClusterState state, NodeId node) {
        if (state.view().member(node).isEmpty()) {
            return JsonResponses.error(
                    Response.Status.NOT_FOUND, "Cluster \"" + state.view().cluster() + "\" has no node " + node);
        }
        DecisionTime now = new DecisionTime(new MonotonicTime(System.nanoTime()), clock.instant());
        return JsonResponses.json(Response.Status.OK, service.policy().whatIf(state, node, now));
    }

    private static NodeId nodeOf(@Nullable String number) {
        if (number == null || !number.matches("[0-9]{1,9}")) {
            throw new IllegalArgumentException("The node parameter must be a node ID, as in what-if?node=1");
        }
        return new NodeId(Integer.parseInt(number));
    }
}
