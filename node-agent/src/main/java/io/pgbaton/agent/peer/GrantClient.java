package io.pgbaton.agent.peer;

import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.lease.LeaseClock;
import io.pgbaton.agent.state.DecisionLogState;
import io.pgbaton.agent.state.LeaseState;
import io.pgbaton.agent.tls.ClusterSecret;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.json.JsonCodec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Requests a grant from each follower once per heartbeat interval (rule L2). A delayed request does not block the
/// next, which uses another connection, and it is not abandoned while its grant could still be useful. The client
/// has its own threads, so Kafka cannot stall it.
public final class GrantClient implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(GrantClient.class);

    /// The JDK's HTTP client closes a connection that has been idle for five seconds.
    private static final long KEEP_ALIVE_NANOS = Duration.ofSeconds(3).toNanos();

    /// The limit per follower.
    private static final int MAX_IN_FLIGHT = 5;

    private static final String KEEP_ALIVE_PATH = "/liveness";

    private final AgentConfig config;
    private final PeerHttp http;
    private final LeaseState leases;
    private final DecisionLogState decisions;
    private final String boot;
    private final Duration timeout;
    private final AtomicLong sequence = new AtomicLong();
    private final Map<NodeId, Integer> inFlight = new ConcurrentHashMap<>();
    private final Map<NodeId, String> lastProblems = new ConcurrentHashMap<>();

    /// `boot` identifies this agent process.
    public GrantClient(AgentConfig config, PeerHttp http, LeaseState leases, DecisionLogState decisions, String boot) {
        this.config = config;
        this.http = http;
        this.boot = boot;
        this.leases = leases;
        this.decisions = decisions;
        this.timeout =
                Duration.ofMillis(leases.rules().length() - leases.rules().actBefore());
    }

    @Override
    public void run() {
        long lastKeepAlive = System.nanoTime() - KEEP_ALIVE_NANOS;
        while (!Thread.currentThread().isInterrupted()) {
            LeaseClock lease = leases.lease();
            Set<NodeId> wanted = lease.grantsWanted(leases.now());
            if (wanted.isEmpty() && System.nanoTime() - lastKeepAlive >= KEEP_ALIVE_NANOS) {
                lastKeepAlive = System.nanoTime();
                keepConnectionsOpen();
            }
            leases.extendAlone();
            for (NodeId node : wanted) {
                if (inFlight.merge(node, 1, Integer::sum) <= MAX_IN_FLIGHT) {
                    sendAsync(node, lease.leadership());
                } else {
                    releaseSlot(node);
                }
            }
            Pause.millis(leases.rules().heartbeat());
        }
    }

    /// Keeps TLS connections to the other agents open. After a promotion, a standby immediately needs the old
    /// primary's WAL tail (rule F5a) and grants, and each handshake would add about 100 ms.
    private void keepConnectionsOpen() {
        if (config.local().credentials().isEmpty()) {
            return;
        }
        ClusterView view = view();
        view.members().stream()
                .filter(member -> member.electable()
                        || view.isPrimary(member.node())
                        || view.votingWitnesses().contains(member))
                .filter(member -> !member.node().equals(config.node().id()))
                .flatMap(member -> PeerHttp.endpoint(member, KEEP_ALIVE_PATH).stream())
                .forEach(endpoint -> Thread.ofVirtual().name("greeting").start(() -> keepAlive(endpoint)));
    }

    private void keepAlive(PeerHttp.Endpoint endpoint) {
        try {
            http.getPooled(endpoint, timeout);
        } catch (IOException | RuntimeException e) {
            LOG.debug("Failed to open a connection to the agent of node {}: {}", endpoint.node(), e.toString());
        }
    }

    /// Warms up the client with a request for an unknown path on this agent. A cold first request would cost a new
    /// primary about 200 ms of its lease.
    public void warmUp() {
        GrantMessage.Request request = new GrantMessage.Request(
                config.node().cluster(), Term.NONE, 0, config.node().id(), "rehearsal", boot, 0, null);
        String body = new String(JsonCodec.write(request), StandardCharsets.UTF_8);
        if (config.local().secret().isSet()) {
            config.local().secret().verifies("", GrantMessage.PATH, body);
        }
        JsonCodec.read(
                "{\"granted\":false,\"promised\":0}".getBytes(StandardCharsets.UTF_8), GrantMessage.Response.class);
        try {
            http.post(http.localEndpoint("/rehearsal"), timeout, body, Optional.empty());
        } catch (IOException | IllegalArgumentException e) {
            // A failed warm-up only makes the first request slower.
        }
    }

    /// Sends a request on a virtual thread and always releases its in-flight slot.
    private void sendAsync(NodeId node, LeaseClock.Leadership leadership) {
        Thread.ofVirtual().name("grant").start(() -> {
            String problem = "the request was aborted";
            try {
                problem = requestGrant(node, leadership);
            } catch (IOException e) {
                problem = PeerHttp.describe(e);
            } catch (RuntimeException e) {
                problem = e.toString();
            } finally {
                complete(node, problem);
            }
        });
    }

    /// Returns why the grant was not given, or an empty string on success.
    private String requestGrant(NodeId node, LeaseClock.Leadership leadership) throws IOException {
        Optional<PeerHttp.Endpoint> endpoint = endpointOf(node);
        if (endpoint.isEmpty()) {
            return "the view has no valid address for its agent";
        }
        GrantMessage.Request request = new GrantMessage.Request(
                config.node().cluster(),
                leadership.term(),
                leadership.view(),
                config.node().id(),
                UUID.randomUUID().toString(),
                boot,
                sequence.incrementAndGet(),
                leases.facts().position(),
                leases.lease().rules().length());
        String body = new String(JsonCodec.write(request), StandardCharsets.UTF_8);
        ClusterSecret secret = config.local().secret();
        Optional<String> signature =
                secret.isSet() ? Optional.of(secret.sign(GrantMessage.PATH, body)) : Optional.empty();
        // Take the time before sending (rule L2).
        LeaseClock.SentGrantRequest sent = new LeaseClock.SentGrantRequest(node, leadership.term(), leases.sendTime());
        return handleResponse(sent, body, http.post(endpoint.get(), timeout, body, signature));
    }

    private String handleResponse(LeaseClock.SentGrantRequest sent, String body, PeerHttp.Response response) {
        if (response.status() != 200) {
            return "HTTP status " + response.status() + ": " + response.body();
        }
        ClusterSecret secret = config.local().secret();
        boolean authentic = !secret.isSet()
                || response.signature()
                        .filter(signature -> secret.verifies(signature, GrantMessage.PATH, body, response.body()))
                        .isPresent();
        if (!authentic) {
            return "the response is not signed with this cluster's cluster_secret";
        }
        if (!(response.as(GrantMessage.Response.class)
                instanceof JsonCodec.Known<GrantMessage.Response>(GrantMessage.Response grant))) {
            return "the response is malformed";
        }
        if (!grant.granted()) {
            return "refused: " + grant.why() + " (promised term " + grant.promised() + ")";
        }
        LeaseClock.SentGrantRequest confirmed = new LeaseClock.SentGrantRequest(
                sent.from(), sent.term(), sent.sentAt(), Objects.requireNonNullElse(grant.leaseMillis(), 0L));
        leases.change((lease, now) -> lease.granted(confirmed, Boolean.TRUE.equals(grant.vote()), now));
        return "";
    }

    private Optional<PeerHttp.Endpoint> endpointOf(NodeId node) {
        return view().member(node).flatMap(member -> PeerHttp.endpoint(member, GrantMessage.PATH));
    }

    private ClusterView view() {
        ClusterView latest = decisions.log().view();
        return latest.version() > 0 ? latest : leases.facts().view().orElse(latest);
    }

    private void releaseSlot(NodeId node) {
        inFlight.merge(node, -1, Integer::sum);
    }

    /// Logs the first failure and the recovery.
    private void complete(NodeId node, String problem) {
        releaseSlot(node);
        String before = problem.isEmpty() ? lastProblems.remove(node) : lastProblems.put(node, problem);
        if (problem.isEmpty() && before != null) {
            LOG.info("Node {} is granting the lease again", node);
        } else if (!problem.isEmpty() && before == null) {
            LOG.warn("Failed to obtain a lease grant from node {}: {}", node, problem);
        }
    }
}
