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
    private static final long GREET_EVERY_NANOS = Duration.ofSeconds(3).toNanos();

    /// The limit per follower.
    private static final int MOST_IN_FLIGHT = 5;

    private static final String GREETING = "/liveness";

    private final AgentConfig config;
    private final PeerHttp http;
    private final LeaseState leases;
    private final DecisionLogState decisions;
    private final String boot;
    private final Duration deadline;
    private final AtomicLong number = new AtomicLong();
    private final Map<NodeId, Integer> inFlight = new ConcurrentHashMap<>();
    private final Map<NodeId, String> said = new ConcurrentHashMap<>();

    /// `boot` identifies this agent process.
    public GrantClient(AgentConfig config, PeerHttp http, LeaseState leases, DecisionLogState decisions, String boot) {
        this.config = config;
        this.http = http;
        this.boot = boot;
        this.leases = leases;
        this.decisions = decisions;
        this.deadline =
                Duration.ofMillis(leases.rules().length() - leases.rules().actBefore());
    }

    @Override
    public void run() {
        long greeted = System.nanoTime() - GREET_EVERY_NANOS;
        while (!Thread.currentThread().isInterrupted()) {
            LeaseClock lease = leases.lease();
            Set<NodeId> wanted = lease.grantsWanted(leases.now());
            if (wanted.isEmpty() && System.nanoTime() - greeted >= GREET_EVERY_NANOS) {
                greeted = System.nanoTime();
                greetOthers();
            }
            leases.extendAlone();
            for (NodeId node : wanted) {
                if (inFlight.merge(node, 1, Integer::sum) <= MOST_IN_FLIGHT) {
                    begin(node, lease.reign());
                } else {
                    landed(node);
                }
            }
            Pause.millis(leases.rules().heartbeat());
        }
    }

    /// Keeps TLS connections to the other agents open. After a promotion, a standby immediately needs the old
    /// primary's WAL tail (rule F5a) and grants, and each handshake would add about 100 ms.
    private void greetOthers() {
        if (config.local().credentials().isEmpty()) {
            return;
        }
        ClusterView view = view();
        view.members().stream()
                .filter(member -> member.electable()
                        || view.isPrimary(member.node())
                        || view.votingWitnesses().contains(member))
                .filter(member -> !member.node().equals(config.node().id()))
                .flatMap(member -> PeerHttp.page(member, GREETING).stream())
                .forEach(page -> Thread.ofVirtual().name("greeting").start(() -> greet(page)));
    }

    private void greet(PeerHttp.Page page) {
        try {
            http.ask(page, deadline);
        } catch (IOException | RuntimeException e) {
            LOG.debug("Failed to open a connection to the agent of node {}: {}", page.node(), e.toString());
        }
    }

    /// Warms up the client with a request for an unknown path on this agent. A cold first request would cost a new
    /// primary about 200 ms of its lease.
    public void rehearse() {
        GrantMessage.Asked asked = new GrantMessage.Asked(
                config.node().cluster(), Term.NONE, 0, config.node().id(), "rehearsal", boot, 0, null);
        String body = new String(JsonCodec.write(asked), StandardCharsets.UTF_8);
        if (config.local().secret().isSet()) {
            config.local().secret().verifies("", GrantMessage.PATH, body);
        }
        JsonCodec.read(
                "{\"granted\":false,\"promised\":0}".getBytes(StandardCharsets.UTF_8), GrantMessage.Answered.class);
        try {
            http.post(http.here("/rehearsal"), deadline, body, Optional.empty());
        } catch (IOException | IllegalArgumentException e) {
            // A failed warm-up only makes the first request slower.
        }
    }

    /// Sends a request on a virtual thread and always releases its in-flight slot.
    private void begin(NodeId node, LeaseClock.Reign reign) {
        Thread.ofVirtual().name("grant").start(() -> {
            String problem = "the request was aborted";
            try {
                problem = ask(node, reign);
            } catch (IOException e) {
                problem = PeerHttp.why(e);
            } catch (RuntimeException e) {
                problem = e.toString();
            } finally {
                answered(node, problem);
            }
        });
    }

    /// Returns why the grant was not given, or an empty string on success.
    private String ask(NodeId node, LeaseClock.Reign reign) throws IOException {
        Optional<PeerHttp.Page> page = pageOf(node);
        if (page.isEmpty()) {
            return "the view has no valid address for its agent";
        }
        GrantMessage.Asked asked = new GrantMessage.Asked(
                config.node().cluster(),
                reign.term(),
                reign.view(),
                config.node().id(),
                UUID.randomUUID().toString(),
                boot,
                number.incrementAndGet(),
                leases.facts().position());
        String body = new String(JsonCodec.write(asked), StandardCharsets.UTF_8);
        ClusterSecret secret = config.local().secret();
        Optional<String> signature =
                secret.isSet() ? Optional.of(secret.sign(GrantMessage.PATH, body)) : Optional.empty();
        // Take the time before sending (rule L2).
        LeaseClock.GrantAsked sent = new LeaseClock.GrantAsked(node, reign.term(), leases.sendTime());
        return taken(sent, body, http.post(page.get(), deadline, body, signature));
    }

    private String taken(LeaseClock.GrantAsked sent, String body, PeerHttp.Answer answer) {
        if (answer.status() != 200) {
            return "HTTP status " + answer.status() + ": " + answer.body();
        }
        ClusterSecret secret = config.local().secret();
        boolean genuine = !secret.isSet()
                || answer.signature()
                        .filter(signature -> secret.verifies(signature, GrantMessage.PATH, body, answer.body()))
                        .isPresent();
        if (!genuine) {
            return "the response is not signed with this cluster's cluster_secret";
        }
        if (!(answer.as(GrantMessage.Answered.class)
                instanceof JsonCodec.Known<GrantMessage.Answered>(GrantMessage.Answered said))) {
            return "the response is malformed";
        }
        if (!said.granted()) {
            return "refused: " + said.why() + " (promised term " + said.promised() + ")";
        }
        leases.change((lease, now) -> lease.granted(sent, Boolean.TRUE.equals(said.vote()), now));
        return "";
    }

    private Optional<PeerHttp.Page> pageOf(NodeId node) {
        return view().member(node).flatMap(member -> PeerHttp.page(member, GrantMessage.PATH));
    }

    private ClusterView view() {
        ClusterView read = decisions.log().view();
        return read.version() > 0 ? read : leases.facts().view().orElse(read);
    }

    private void landed(NodeId node) {
        inFlight.merge(node, -1, Integer::sum);
    }

    /// Logs the first failure and the recovery.
    private void answered(NodeId node, String problem) {
        landed(node);
        String before = problem.isEmpty() ? said.remove(node) : said.put(node, problem);
        if (problem.isEmpty() && before != null) {
            LOG.info("Node {} is granting the lease again", node);
        } else if (!problem.isEmpty() && before == null) {
            LOG.warn("Failed to obtain a lease grant from node {}: {}", node, problem);
        }
    }
}
