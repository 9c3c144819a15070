package io.pgbaton.agent.provisional;

import io.pgbaton.agent.decide.ProvisionalViews;
import io.pgbaton.agent.decide.TermConsent;
import io.pgbaton.agent.peer.TermMessage;
import io.pgbaton.agent.state.DurableFiles;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.request.EmergencyRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Serves `pgbaton node emergency-promote` (rule T2).
final class EmergencyPromotion {

    private static final Logger LOG = LoggerFactory.getLogger(EmergencyPromotion.class);

    private final TermExchange exchange;
    private final Path state;
    private Term confirmedTerm = Term.NONE;
    private Set<NodeId> confirmed = Set.of();

    EmergencyPromotion(TermExchange exchange) {
        this.exchange = exchange;
        this.state = exchange.server().state().path();
    }

    /// Returns the servers whose consent to `term` the administrator has replaced with a confirmation.
    Set<NodeId> confirmedStopped(Term term) {
        return term.equals(confirmedTerm) ? confirmed : Set.of();
    }

    void serveRequest() throws IOException {
        Path file = state.resolve(EmergencyRequest.FILE);
        if (!Files.exists(file)) {
            return;
        }
        byte[] json =
                Files.getAttribute(file, "unix:uid", LinkOption.NOFOLLOW_LINKS).equals(0)
                        ? Files.readAllBytes(file)
                        : new byte[0];
        Files.delete(file);
        if (JsonCodec.read(json, EmergencyRequest.class)
                        instanceof JsonCodec.Known<EmergencyRequest>(EmergencyRequest request)
                && Instant.now().isBefore(request.expires())) {
            List<String> steps = new ArrayList<>();
            String refusal = promote(request, steps).orElse(null);
            DurableFiles.replace(
                    state.resolve(EmergencyRequest.ANSWER_FILE),
                    JsonCodec.write(new EmergencyRequest.Answer(request.id(), refusal, steps)));
        } else {
            LOG.warn("Ignored {}: it does not belong to root, is malformed or has expired", file);
        }
    }

    /// Returns the refusal, or adds the `steps` of the promotion.
    private Optional<String> promote(EmergencyRequest request, List<String> steps) {
        ClusterView known = exchange.known();
        NodeId self = exchange.self();
        Heartbeat own = exchange.cluster().heartbeats().last();
        if (known.member(self).isEmpty() || known.policy().defaults() == null) {
            return Optional.of(
                    "this node has no stored view from a failover service that supports emergency promotions");
        }
        if (!own.servesAs(Role.STANDBY)) {
            return Optional.of(
                    own.servesAs(Role.PRIMARY)
                            ? "this node is already the primary"
                            : "PostgreSQL is not running as a standby on this node");
        }
        Term promised = exchange.cluster().durable().current().promised();
        TermExchange.Poll survey =
                exchange.askPeers(ProvisionalViews.forced(known, self, promised, request.by(), List.of()), false);
        ClusterView view = ProvisionalViews.forced(
                known,
                self,
                survey.responses().values().stream()
                        .map(TermMessage.Response::highest)
                        .reduce(promised, Term::highest),
                request.by(),
                survey.responses().values().stream()
                        .map(TermMessage.Response::heartbeat)
                        .filter(other -> other.servesAs(Role.STANDBY))
                        .map(Heartbeat::node)
                        .toList());
        TermExchange.Poll poll = exchange.askPeers(view, false);
        Optional<String> moreWal = poll.moreWal(view, other -> TermConsent.hasReceivedMore(other, own))
                .or(() -> poll.unknownWal(view));
        Optional<String> refusal = poll.refusal(view)
                .or(() -> runningUpstream(view, own, poll))
                .or(() -> moreWal.filter(_ -> !request.force())
                        .map(lead -> lead + "; run the command on that node, or use --force to discard that WAL"))
                .or(
                        () -> poll.missing(view)
                                .filter(_ -> !request.unreachableStopped())
                                .map(
                                        nodes -> nodes
                                                + "; make sure that PostgreSQL and the agent are stopped there, then repeat the command with --unreachable-stopped"))
                .or(() -> exchange.askSelf(view, !request.dryRun()).map(why -> "this node refuses, because " + why));
        if (refusal.isPresent()) {
            return refusal;
        }
        steps.add("promote " + view.nameOf(self) + " under term " + view.term());
        moreWal.ifPresent(lead -> steps.add("warning: " + lead + ", which is discarded"));
        poll.missing(view)
                .ifPresent(nodes -> steps.add("warning: " + nodes + "; commits that exist only there are lost"));
        if (requiredStandbys(view) < requiredStandbys(known)) {
            steps.add("warning: commits wait for " + requiredStandbys(view) + " synchronous standbys instead of "
                    + requiredStandbys(known));
        }
        if (!request.dryRun()) {
            confirmedTerm = view.term();
            confirmed = Set.copyOf(poll.unreachable().keySet());
            LOG.warn("{} requested an emergency promotion: {}", request.by(), String.join("; ", steps));
        }
        return Optional.empty();
    }

    /// A server that still sends WAL disproves the confirmation that it is stopped.
    private static Optional<String> runningUpstream(ClusterView view, Heartbeat own, TermExchange.Poll poll) {
        return Stream.concat(Stream.of(own), poll.responses().values().stream().map(TermMessage.Response::heartbeat))
                .flatMap(heartbeat -> Stream.ofNullable(heartbeat.server().replication()))
                .filter(replication -> "streaming".equals(replication.receiver()))
                .flatMap(replication -> Stream.ofNullable(replication.upstream()))
                .filter(poll.unreachable()::containsKey)
                .findFirst()
                .map(node -> "the agent of " + view.nameOf(node)
                        + " does not respond, but its server is still streaming WAL");
    }

    private static int requiredStandbys(ClusterView view) {
        return view.policy()
                .commitsWaitFor()
                .map(ClusterPolicy.Synchronous::required)
                .orElse(0);
    }
}
