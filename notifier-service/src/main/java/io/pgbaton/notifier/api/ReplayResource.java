package io.pgbaton.notifier.api;

import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.notifier.NotifierService;
import io.pgbaton.notifier.deliverylog.ReplayFilter;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Replays deliveries that failed permanently or that a receiver lost.
@Path("/api/v1/deliveries/replay")
@Blocking
public class ReplayResource {

    private final NotifierService service;

    ReplayResource(NotifierService service) {
        this.service = service;
    }

    record ReplayRequest(
            @Nullable String id,
            @Nullable String target,
            @Nullable String cluster,
            @Nullable Instant since,
            @Nullable Boolean delivered) {

        boolean hasFilter() {
            return id != null || target != null || cluster != null || since != null;
        }

        ReplayFilter filter() {
            return new ReplayFilter(
                    Objects.requireNonNullElse(id, ""),
                    Objects.requireNonNullElse(target, ""),
                    Objects.requireNonNullElse(cluster, ""),
                    Objects.requireNonNullElse(since, Instant.EPOCH),
                    Boolean.TRUE.equals(delivered));
        }
    }

    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    public Response replay(byte[] body) {
        if (!(JsonCodec.read(body, ReplayRequest.class)
                        instanceof JsonCodec.Known<ReplayRequest>(ReplayRequest request))
                || !request.hasFilter()) {
            return ApiResponses.badRequest(
                    "Specify the deliveries to replay: {\"id\":\"…\"}, or any of \"target\", \"cluster\" and \"since\"");
        }
        return ApiResponses.of(
                service,
                operations -> ApiResponses.ok(
                        Map.of("replayed", operations.deliveryLog().replay(request.filter()))));
    }
}
