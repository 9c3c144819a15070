package io.pgbaton.service.access;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.request.Request;
import org.jspecify.annotations.Nullable;

/// The properties of a request that authorization depends on. `path` is normalized and has no query. `body` is null
/// until the body has been parsed.
public record AccessRequest(
        String method, String path, @Nullable Body body) {

    /// The operation that the body requests. `wish` is null if the route has only one operation.
    public record Body(ClusterId cluster, Request.@Nullable Wish wish, boolean dryRun) {}
}
