package io.pgbaton.notifier.api;

import io.pgbaton.notifier.deliverylog.DeliveryLogException;
import io.pgbaton.notifier.deliverylog.DeliveryLogReader;
import io.pgbaton.notifier.deliverylog.PageQuery;
import io.pgbaton.notifier.deliverylog.PagedResponses;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import javax.sql.DataSource;

/// Lists the delivery log, newest first.
@Path("/api/v1/deliveries")
public class DeliveriesResource {

    private static final int DEFAULT_LIMIT = 20;
    private static final List<String> STATES = List.of("pending", "delivered", "dead", "withheld");

    private final DeliveryLogReader log;

    DeliveriesResource(DataSource database) {
        this.log = new DeliveryLogReader(database);
    }

    @GET
    @Blocking
    @Produces(MediaType.APPLICATION_JSON)
    public Response deliveries(@Context UriInfo uri, @Context HttpHeaders headers) {
        String state = PagedResponses.parameter(uri, "state");
        if (!state.isEmpty() && !STATES.contains(state)) {
            return ApiResponses.badRequest(
                    "Invalid state=" + state + "; allowed values are " + String.join(", ", STATES));
        }
        PageQuery page;
        try {
            page = PagedResponses.pageQuery(uri, DEFAULT_LIMIT);
        } catch (IllegalArgumentException e) {
            return ApiResponses.badRequest(String.valueOf(e.getMessage()));
        }
        DeliveryLogReader.Filter filter = new DeliveryLogReader.Filter(
                PagedResponses.parameter(uri, "event"),
                PagedResponses.parameter(uri, "cluster"),
                state,
                PagedResponses.parameter(uri, "target"));
        try {
            return PagedResponses.of(log.find(filter, page), uri, headers);
        } catch (DeliveryLogException e) {
            return ApiResponses.error(
                    Response.Status.SERVICE_UNAVAILABLE,
                    "The history database is unavailable; deliveries continue without it: " + e.getMessage());
        }
    }
}
