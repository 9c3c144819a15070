package io.pgbaton.failover.http;

import io.pgbaton.authority.NodeAdmissions;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.credentials.CredentialsException;
import io.pgbaton.credentials.renewal.AdmissionRequest;
import io.pgbaton.failover.decide.state.ClusterState;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// Admits the hosts that run `pgbaton join`. The token in the request authenticates the caller.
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
        if (!(JsonCodec.read(body.getBytes(StandardCharsets.UTF_8), AdmissionRequest.class)
                instanceof JsonCodec.Known<AdmissionRequest>(AdmissionRequest request))) {
            return JsonResponses.error(Response.Status.BAD_REQUEST, "The request body is not a valid AdmissionRequest");
        }
        Optional<NodeAdmissions> admissions = authority.admissions();
        if (admissions.isEmpty()) {
            return JsonResponses.error(Response.Status.NOT_FOUND, "This failover service does not have the CA");
        }
        if (!service.thread().isCaughtUp()) {
            return JsonResponses.notCaughtUp();
        }
        ClusterId cluster = request.applicant().cluster();
        ClusterView view = service.thread()
                .fleet()
                .flatMap(fleet -> fleet.stateOf(cluster))
                .map(ClusterState::view)
                .orElseGet(() -> ClusterView.empty(cluster));
        try {
            return JsonResponses.json(Response.Status.OK, admissions.get().admit(request, view));
        } catch (CredentialsException e) {
            return JsonResponses.error(Response.Status.FORBIDDEN, String.valueOf(e.getMessage()));
        }
    }
}
