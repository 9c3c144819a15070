package io.pgbaton.agent.http;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.lease.Grants;
import io.pgbaton.agent.peer.GrantMessage;
import io.pgbaton.agent.peer.GrantRequests;
import io.pgbaton.agent.state.LeaseState;
import io.pgbaton.agent.web.WebAnswer;
import io.pgbaton.agent.web.WebRequest;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.json.JsonCodec;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// Grants the peer route of a primary's lease (rule L2). The caller must authenticate as the requesting node (see
/// [PeerProof]).
final class GrantPage {

    private final AgentConfig config;
    private final LeaseState leases;
    private final Predicate<Term> votesFor;
    private final GrantRequests requests = new GrantRequests();

    GrantPage(AgentConfig config, LeaseState leases, Predicate<Term> votesFor) {
        this.votesFor = votesFor;
        this.config = config;
        this.leases = leases;
    }

    WebAnswer answer(WebRequest request) {
        PeerProof proof = new PeerProof(config, request.caller(), request.header(GrantMessage.SIGNATURE));
        Optional<String> problem = proof.problem(GrantMessage.PATH, request.body());
        if (problem.isPresent()) {
            return refuse(403, problem.get());
        }
        if (!(JsonCodec.read(request.body().getBytes(StandardCharsets.UTF_8), GrantMessage.Asked.class)
                instanceof JsonCodec.Known<GrantMessage.Asked>(GrantMessage.Asked asked))) {
            return refuse(400, "expected {\"cluster\",\"term\",\"view\",\"from\"}");
        }
        return proof.isOf(asked.from())
                ? grant(request.body(), asked)
                : refuse(403, "the client certificate does not belong to node " + asked.from());
    }

    private WebAnswer grant(String body, GrantMessage.Asked asked) {
        AgentConfig.Node me = config.node();
        if (!asked.cluster().equals(me.cluster()) || asked.from().equals(me.id())) {
            return refuse(409, "this is node " + me.id() + " of cluster " + me.cluster());
        }
        if (!requests.isNew(asked)) {
            return refuse(409, "this request is a replay");
        }
        if (asked.position() != null) {
            leases.facts().notePosition(asked.position());
        }
        Grants.Answer answer = leases.grant(new Grants.Request(asked.term(), asked.view(), asked.from()));
        GrantMessage.Answered answered = new GrantMessage.Answered(
                answer.granted(), answer.promised(), answer.why(), answer.granted() && votesFor.test(asked.term()));
        String json = new String(JsonCodec.write(answered), StandardCharsets.UTF_8);
        return WebAnswer.json(200, answered)
                .with(
                        config.local().secret().isSet()
                                ? Map.of(
                                        GrantMessage.SIGNATURE,
                                        config.local().secret().sign(GrantMessage.PATH, body, json))
                                : Map.of());
    }

    private static WebAnswer refuse(int status, String why) {
        return WebAnswer.json(status, Map.of("granted", false, "why", why));
    }
}
