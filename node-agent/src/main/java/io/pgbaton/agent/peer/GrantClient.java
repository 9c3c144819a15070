package io.pgbaton.agent.peer;

import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.lease.LeaseClock;
import io.pgbaton.agent.state.DecisionLogState;
import io.pgbaton.agent.state.LeaseState;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.json.JsonCodec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Requests a grant from each follower once per heartbeat interval (rule L2). The client has its own threads, so
/// Kafka cannot stall it.
public final class GrantClient implements Runnable, GrantSender.Listener {

    private static final Logger LOG = LoggerFactory.getLogger(GrantClient.class);

    /// The JDK's HTTP client closes a connection that has been idle for five seconds.
    private static final long KEEP_ALIVE_NANOS = Duration.ofSeconds(3).toNanos();

    private static final String KEEP_ALIVE_PATH = "/liveness";

    private final AgentConfig config;
    private final PeerHttp http;
    private final LeaseState leases;
    private final DecisionLogState decisions;
    private final String boot;
    private final Duration timeout;
    private final GrantSender sender;
    private final Map<NodeId, String> lastProblems = new ConcurrentHashMap<>();

    /// `boot` identifies this agent process.
    public GrantClient(AgentConfig config, PeerHttp http, LeaseState leases, DecisionLogState decisions, String boot) {
        this.config = config;
        this.http = http;
        this.boot = boot;
        this.leases = leases;
        this.decisions = decisions;
        this.sender = new GrantSender(http, boot, 0, this);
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
                view().member(node)
                        .ifPresent(voter -> sender.send(
                                voter, lease, leases.sendTime(), leases.facts().position(), leases.absenceQuery(node)));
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
                config.node().cluster(), Term.NONE, 0, config.node().id(), "rehearsal", boot, 0, null, null, null);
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

    @Override
    public void responded(LeaseClock.SentGrantRequest sent, GrantMessage.Response response) {
        leases.change((lease, now) -> lease.noticed(sent, response.absence(), now));
        if (!response.granted()) {
            failed(sent.from(), "refused: " + response.why() + " (promised term " + response.promised() + ")");
            return;
        }
        leases.change((lease, now) -> lease.granted(sent, Boolean.TRUE.equals(response.vote()), now));
        if (lastProblems.remove(sent.from()) != null) {
            LOG.info("Node {} is granting the lease again", sent.from());
        }
    }

    @Override
    public void failed(NodeId node, String problem) {
        if (lastProblems.put(node, problem) == null) {
            LOG.warn("Failed to obtain a lease grant from node {}: {}", node, problem);
        }
    }

    private ClusterView view() {
        ClusterView latest = decisions.log().view();
        return latest.version() > 0 ? latest : leases.facts().view().orElse(latest);
    }
}
