package io.pgbaton.failover.http;

import io.pgbaton.authority.CaDirectory;
import io.pgbaton.authority.CaExport;
import io.pgbaton.authority.ControlAdmissions;
import io.pgbaton.authority.NodeAdmissions;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.credentials.CredentialsException;
import io.pgbaton.credentials.renewal.AdmissionRequest;
import io.pgbaton.credentials.renewal.ControlHostRequest;
import io.pgbaton.credentials.renewal.RenewalRequest;
import io.pgbaton.failover.decide.state.ClusterState;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/// Admits the hosts that run `pgbaton join` or `pgbaton init --join`, and copies the CA to control hosts. The token
/// or the signature in the request authenticates the caller.
@Path("/api/v1")
@RunOnVirtualThread
public class AdmissionResource {

    private final LocalCertificateAuthority authority;
    private final FailoverService service;

    AdmissionResource(LocalCertificateAuthority authority, FailoverService service) {
        this.authority = authority;
        this.service = service;
    }

    @POST
    @Path("/credentials/admit")
    @Consumes(MediaType.WILDCARD)
    public Response admit(String body) {
        return respond(
                body,
                AdmissionRequest.class,
                (directory, request) -> onCaHost(directory, () -> admitNode(directory, request)));
    }

    @POST
    @Path("/credentials/control")
    @Consumes(MediaType.WILDCARD)
    public Response admitControlHost(String body) {
        return respond(
                body,
                ControlHostRequest.class,
                (directory, request) -> onCaHost(
                        directory,
                        () -> JsonResponses.json(
                                Response.Status.OK,
                                new ControlAdmissions(directory, InstantSource.system()).admit(request))));
    }

    @POST
    @Path("/credentials/copy")
    @Consumes(MediaType.WILDCARD)
    public Response copy(String body) {
        return respond(
                body,
                RenewalRequest.class,
                (directory, request) -> JsonResponses.json(
                        Response.Status.OK, new CaExport(directory, InstantSource.system()).changes(request)));
    }

    private Response admitNode(CaDirectory directory, AdmissionRequest request) {
        if (!service.thread().isCaughtUp()) {
            return JsonResponses.notCaughtUp();
        }
        ClusterId cluster = request.applicant().cluster();
        ClusterView view = service.thread()
                .fleet()
                .flatMap(fleet -> fleet.stateOf(cluster))
                .map(ClusterState::view)
                .orElseGet(() -> ClusterView.empty(cluster));
        return JsonResponses.json(
                Response.Status.OK, new NodeAdmissions(directory, InstantSource.system()).admit(request, view));
    }

    /// A server error makes the client try the next control host.
    private static Response onCaHost(CaDirectory directory, Supplier<Response> admission) {
        try {
            directory.requireCaHost();
        } catch (CredentialsException e) {
            return JsonResponses.error(Response.Status.SERVICE_UNAVAILABLE, String.valueOf(e.getMessage()));
        }
        return admission.get();
    }

    private <T> Response respond(String body, Class<T> type, BiFunction<CaDirectory, T, Response> call) {
        if (!(JsonCodec.read(body.getBytes(StandardCharsets.UTF_8), type) instanceof JsonCodec.Known<T>(T request))) {
            return JsonResponses.error(
                    Response.Status.BAD_REQUEST, "The request body is not a valid " + type.getSimpleName());
        }
        try {
            return authority
                    .directory()
                    .map(directory -> call.apply(directory, request))
                    .orElseGet(() -> JsonResponses.error(
                            Response.Status.NOT_FOUND, "This failover service does not have the CA"));
        } catch (CredentialsException | IllegalArgumentException e) {
            return JsonResponses.error(Response.Status.FORBIDDEN, String.valueOf(e.getMessage()));
        }
    }
}
