package io.pgbaton.agent.provisional;

import io.pgbaton.agent.decide.TermConsent;
import io.pgbaton.agent.lease.Grants;
import io.pgbaton.agent.move.ClusterContext;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.peer.PeerHttp;
import io.pgbaton.agent.peer.TermMessage;
import io.pgbaton.agent.state.LeaseState;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.Heartbeat;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Proposes provisional views to the other servers, and responds to their proposals (rules T1, T2).
public record TermExchange(ServerContext server, ClusterContext cluster) {

    private static final Logger LOG = LoggerFactory.getLogger(TermExchange.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /// The responses of the other servers, and the error for each one that gave none.
    record Poll(Map<NodeId, TermMessage.Response> responses, Map<NodeId, String> unreachable) {

        Optional<String> refusal(ClusterView view) {
            return responses.entrySet().stream()
                    .filter(entry -> entry.getValue().objection() != null)
                    .findFirst()
                    .map(entry -> view.nameOf(entry.getKey()) + " refuses, because "
                            + entry.getValue().objection());
        }

        Optional<String> moreWal(ClusterView view, Predicate<Heartbeat> isAhead) {
            return responses.values().stream()
                    .map(TermMessage.Response::heartbeat)
                    .filter(isAhead)
                    .findFirst()
                    .map(other -> view.nameOf(other.node()) + " has WAL that this node lacks");
        }

        Optional<String> unknownWal(ClusterView view) {
            return responses.values().stream()
                    .map(TermMessage.Response::heartbeat)
                    .filter(other -> other.server().wal() == null)
                    .findFirst()
                    .map(other -> view.nameOf(other.node()) + " is not running, and may have WAL that this node lacks");
        }

        Optional<String> missing(ClusterView view) {
            return unreachable.entrySet().stream()
                    .map(entry -> view.nameOf(entry.getKey()) + " (" + entry.getValue() + ")")
                    .reduce((one, other) -> one + ", " + other)
                    .map(nodes -> "no response from " + nodes);
        }
    }

    NodeId self() {
        return server.config().node().id();
    }

    /// Returns the latest view that this node has read, stored or accepted.
    ClusterView known() {
        return cluster.log().latestView(cluster.leases().facts().view());
    }

    /// A binding consent is on disk when this returns, and counts as a grant to the view's primary.
    public TermMessage.Response respond(TermMessage.Request request) {
        LeaseState leases = cluster.leases();
        return leases.exclusively(() -> {
            ClusterView view = request.view();
            TermConsent consent = new TermConsent(
                    known(),
                    cluster.durable().current(),
                    leases.lease(),
                    cluster.heartbeats().last(),
                    leases.hasActiveGrant(),
                    server.isRestoring());
            Optional<String> objection = consent.objection(view);
            if (objection.isEmpty() && request.binding()) {
                objection = accept(view, consent);
            }
            return new TermMessage.Response(
                    objection.orElse(null),
                    Term.highest(consent.state().promised(), consent.known().term()),
                    consent.own());
        });
    }

    private Optional<String> accept(ClusterView view, TermConsent consent) {
        NodeId primary = view.primary().orElseThrow();
        if (consent.isNews(view)) {
            cluster.decisions().accept(consent.trusted(view));
            LOG.warn(
                    "{} {} the primary in provisional term {}",
                    view.nameOf(primary),
                    view.phase() instanceof Phase.Steady ? "is" : "is about to become",
                    view.term());
        }
        if (!cluster.view().term().equals(view.term()) || !cluster.view().isPrimary(primary)) {
            return Optional.of("it is reading a newer view");
        }
        cluster.leases().facts().storeView(cluster.decisions());
        cluster.durable().change(state -> state.promise(view.term()));
        if (primary.equals(self())) {
            return Optional.empty();
        }
        cluster.leases().withdraw();
        return Optional.ofNullable(cluster.leases()
                .grant(new Grants.Request(view.term(), view.version(), primary))
                .reason());
    }

    /// Applies a proposal to this node, and returns its objection.
    Optional<String> askSelf(ClusterView view, boolean binding) {
        return Optional.ofNullable(
                respond(new TermMessage.Request(view, binding, "")).objection());
    }

    /// Sends a proposal to all other servers at the same time.
    Poll askPeers(ClusterView view, boolean binding) {
        Poll poll = new Poll(new ConcurrentSkipListMap<>(), new ConcurrentSkipListMap<>());
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (ClusterView.Member member : view.servers()) {
                if (!member.node().equals(self())) {
                    poll.unreachable().put(member.node(), "the request failed");
                    threads.execute(() -> ask(
                            member,
                            new TermMessage.Request(
                                    view, binding, UUID.randomUUID().toString()),
                            poll));
                }
            }
        }
        return poll;
    }

    private void ask(ClusterView.Member member, TermMessage.Request request, Poll poll) {
        try {
            TermMessage.Response response =
                    cluster.peers().exchange(member, TermMessage.PATH, request, TermMessage.Response.class, TIMEOUT);
            if (!response.heartbeat().node().equals(member.node())) {
                throw new IOException("another node responds at its address");
            }
            poll.responses().put(member.node(), response);
            poll.unreachable().remove(member.node());
        } catch (IOException e) {
            poll.unreachable().put(member.node(), PeerHttp.describe(e));
        }
    }
}
