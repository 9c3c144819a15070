package io.pgbaton.monitor.api;

import io.pgbaton.contracts.fleet.AuditEntry;
import io.pgbaton.monitor.history.History;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/// Serves the audit log exactly as stored, so that a client can verify the hash chain.
@Path("/api/v1/audit")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "History")
@Blocking
public class AuditResource {

    private static final int DEFAULT_LIMIT = 20;
    private static final int MAX_LIMIT = 5_000;

    private final History history;

    AuditResource(History history) {
        this.history = history;
    }

    @GET
    @Operation(
            operationId = "listAudit",
            summary = "List audit log entries",
            description =
                    "Requires the admin role on all clusters. Entries are sorted newest first, or oldest first if `after` is"
                            + " set. Each hash is the SHA-256 of the previous hash, a line feed and the event text.")
    @APIResponse(
            responseCode = "200",
            description = "Entries",
            content = @Content(schema = @Schema(type = SchemaType.ARRAY, implementation = AuditEntry.class)))
    public Response entries(
            @Parameter(description = "Return entries after this position; 0 starts at the beginning")
                    @QueryParam("after")
                    @Nullable
                    String after,
            @Parameter(description = "Maximum number of entries: 1 to 5000") @QueryParam("limit") @Nullable
                    String limit,
            @Context HttpHeaders headers) {
        try {
            return JsonResponse.of(history.audit(
                            QueryParameters.position("after", after),
                            QueryParameters.limit(limit, DEFAULT_LIMIT, MAX_LIMIT)))
                    .to(headers);
        } catch (History.Unavailable e) {
            throw ApiErrors.unavailable(e);
        }
    }
}
