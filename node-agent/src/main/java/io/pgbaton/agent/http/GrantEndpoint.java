package io.pgbaton.agent.http;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.lease.Grants;
import io.pgbaton.agent.peer.GrantMessage;
import io.pgbaton.agent.peer.GrantReplayFilter;
import io.pgbaton.agent.state.LeaseState;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.json.JsonCodec;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/// Grants the peer route of a primary's lease (rule L2). The caller must authenticate as the requesting node (see
/// [PeerAuthentication]).
final class GrantEndpoint {

    private final AgentConfig config;
    private final LeaseState leases;
    private final Predicate<Term> votesFor;
    private final GrantReplayFilter requests = new GrantReplayFilter();

    GrantEndpoint(AgentConfig config, LeaseState leases, Predicate<Term> votesFor) {
        this.votesFor = votesFor;
        this.config = config;
        this.leases = leases;
    }

    WebResponse handle(WebRequest request) {
        PeerAuthentication proof =
                new PeerAuthentication(config, request.caller(), request.header(GrantMessage.SIGNATURE));
        Optional<String> problem = proof.problem(GrantMessage.PATH, request.body());
        if (problem.isPresent()) {
            return refuse(403, problem.get());
        }
        if (!(JsonCodec.read(request.body().getBytes(StandardCharsets.UTF_8), GrantMessage.Request.class)
                instanceof JsonCodec.Known<GrantMessage.Request>(GrantMessage.Request grantRequest))) {
            return refuse(400, "expected {\"cluster\",\"term\",\"view\",\"from\"}");
        }
        return proof.matchesNode(grantRequest.from())
                ? grant(proof, request.body(), grantRequest)
                : refuse(403, "the client certificate does not belong to node " + grantRequest.from());
    }

    private WebResponse grant(PeerAuthentication proof, String body, GrantMessage.Request grantRequest) {
        AgentConfig.Node self = config.node();
        if (!grantRequest.cluster().equals(self.cluster())
                || grantRequest.from().equals(self.id())) {
            return refuse(409, "this is node " + self.id() + " of cluster " + self.cluster());
        }
        if (!requests.isNew(grantRequest)) {
            return refuse(409, "this request is a replay");
        }
        if (grantRequest.position() != null) {
            leases.facts().notePosition(grantRequest.position());
        }
        Grants.Request asked = new Grants.Request(
                grantRequest.term(),
                grantRequest.view(),
                grantRequest.from(),
                Objects.requireNonNullElse(grantRequest.leaseMillis(), 0L));
        Grants.Response result = leases.grant(asked);
        GrantMessage.Response response = new GrantMessage.Response(
                result.granted(),
                result.promised(),
                result.reason(),
                result.granted() && votesFor.test(grantRequest.term()),
                grantRequest.leaseMillis(),
                Optional.ofNullable(grantRequest.absence())
                        .filter(_ -> result.granted())
                        .flatMap(query -> leases.absenceNotice(asked, query))
                        .orElse(null));
        return proof.signedResponse(GrantMessage.PATH, body, response);
    }

    private static WebResponse refuse(int status, String reason) {
        return WebResponse.json(status, Map.of("granted", false, "why", reason));
    }
}
