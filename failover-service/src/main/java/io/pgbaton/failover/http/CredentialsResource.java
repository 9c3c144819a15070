package io.pgbaton.failover.http;

import io.pgbaton.authority.CredentialsIssuer;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.credentials.CredentialsException;
import io.pgbaton.credentials.renewal.JoinRequest;
import io.pgbaton.credentials.renewal.RenewalRequest;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Function;

/// Issues the first credentials of a node and renews the credentials of all components. These routes need no login:
/// the caller authenticates with a join token, or with a signature by the certificate that is being renewed.
@Path("/api/v1")
@RunOnVirtualThread
public class CredentialsResource {

    private final LocalCertificateAuthority authority;

    CredentialsResource(LocalCertificateAuthority authority) {
        this.authority = authority;
    }

    /// Returns the trusted CAs and the revocations. They are public; an enrolling host verifies them against its
    /// token.
    @GET
    @Path("/credentials/trust")
    public Response trust() {
        return respond(issuer -> new CredentialsIssuer.Issued(issuer.trusted()));
    }

    /// Accepts a [JoinRequest].
    @POST
    @Path("/credentials/join")
    @Consumes(MediaType.WILDCARD)
    public Response join(String body) {
        return read(body, JoinRequest.class, CredentialsIssuer::join);
    }

    /// Accepts a [RenewalRequest].
    @POST
    @Path("/credentials/renew")
    @Consumes(MediaType.WILDCARD)
    public Response renew(String body) {
        return read(body, RenewalRequest.class, CredentialsIssuer::renew);
    }

    private interface IssuerCall<T> {
        CredentialsIssuer.Result apply(CredentialsIssuer issuer, T record);
    }

    private <T> Response read(String body, Class<T> type, IssuerCall<T> call) {
        return JsonCodec.read(body.getBytes(StandardCharsets.UTF_8), type) instanceof JsonCodec.Known<T>(T record)
                ? respond(issuer -> call.apply(issuer, record))
                : error(
                        Response.Status.BAD_REQUEST,
                        "The request body is not a valid " + type.getSimpleName() + " for this version");
    }

    private Response respond(Function<CredentialsIssuer, CredentialsIssuer.Result> call) {
        if (authority.issuer().isEmpty()) {
            return error(
                    Response.Status.NOT_FOUND,
                    "This failover service does not issue certificates: pgbaton.security.authority is not set");
        }
        try {
            return switch (call.apply(authority.issuer().get())) {
                case CredentialsIssuer.Issued(var credentials) -> json(Response.Status.OK, credentials);
                case CredentialsIssuer.Refused(String why) -> error(Response.Status.FORBIDDEN, why);
            };
        } catch (CredentialsException e) {
            return error(Response.Status.SERVICE_UNAVAILABLE, String.valueOf(e.getMessage()));
        }
    }

    private static Response error(Response.Status status, String message) {
        return json(status, Map.of("error", message));
    }

    private static Response json(Response.Status status, Object value) {
        return Response.status(status)
                .type(MediaType.APPLICATION_JSON)
                .entity(JsonCodec.write(value))
                .build();
    }
}
