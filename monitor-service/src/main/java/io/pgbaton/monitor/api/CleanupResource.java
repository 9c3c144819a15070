package io.pgbaton.monitor.api;

import io.pgbaton.contracts.fleet.HistoryCleanup;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.monitor.history.History;
import io.pgbaton.monitor.live.VisibleFleet;
import io.pgbaton.service.access.AccessRequest;
import io.pgbaton.service.login.CurrentCaller;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/// Deletes old history samples on request. This is the only data that a client can change in the monitor. The
/// endpoint accepts only JSON, which a cross-site form cannot send.
@Path("/api/v1/history/cleanup")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "History")
@Blocking
public class CleanupResource {

    private static final int MAX_NAME_LENGTH = 100;
    private static final int MAX_KEEP_DAYS = 36_500;

    private final VisibleFleet fleet;
    private final History history;
    private final CurrentCaller callers;

    CleanupResource(VisibleFleet fleet, History history, CurrentCaller callers) {
        this.fleet = fleet;
        this.history = history;
        this.callers = callers;
    }

    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "cleanUpHistory",
            summary = "Delete a cluster's samples that are older than a number of days",
            description =
                    "Runs for a few seconds at most. Repeat the request while `complete` is false. With `dryRun`, the samples are only counted.")
    public HistoryCleanup.Done cleanUp(
            @RequestBody(content = @Content(schema = @Schema(implementation = HistoryCleanup.class))) byte[] body) {
        HistoryCleanup request = parse(body);
        Term term =
                ClusterLookup.includingRemoved(fleet, request.cluster()).view().term();
        ApiErrors.requireAllowed(callers.authorize(
                new AccessRequest.Body(request.cluster(), null, request.asked().dryRun()),
                Map.of("keepDays", Integer.toString(request.keepDays()))));
        try {
            return history.cleanUp(withAuthenticatedUser(request), term, fleet.instant());
        } catch (History.Unavailable e) {
            throw ApiErrors.unavailable(e);
        }
    }

    /// Prefixes the name given in the request with the authenticated user's name.
    private HistoryCleanup withAuthenticatedUser(HistoryCleanup request) {
        return new HistoryCleanup(
                request.cluster(),
                request.node(),
                request.keepDays(),
                new HistoryCleanup.Asked(
                        callers.get().nameWithRemark(request.asked().by()),
                        request.asked().dryRun()),
                request.deletedBefore());
    }

    private static HistoryCleanup parse(byte[] body) {
        if (!(JsonCodec.read(body, HistoryCleanup.class)
                        instanceof JsonCodec.Known<HistoryCleanup>(HistoryCleanup request))
                || request.cluster() == null
                || request.asked() == null) {
            throw ApiErrors.badRequest("invalid cleanup request; expected a body such as"
                    + " {\"cluster\":\"…\",\"keepDays\":30,\"asked\":{\"by\":\"…\",\"dryRun\":true}}");
        }
        String by = request.asked().by();
        if (by == null || by.isBlank() || by.length() > MAX_NAME_LENGTH) {
            throw ApiErrors.badRequest("\"by\" must name the requester in 1 to " + MAX_NAME_LENGTH + " characters");
        }
        if (request.keepDays() < 0 || request.keepDays() > MAX_KEEP_DAYS) {
            throw ApiErrors.badRequest("keepDays " + request.keepDays() + " is out of range: 0 to " + MAX_KEEP_DAYS);
        }
        return request;
    }
}
