package io.pgbaton.agent.peer;

import io.pgbaton.agent.concurrent.SharedResult;
import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.lease.NodeState;
import io.pgbaton.agent.postgres.MemberAddress;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/// Answers the health check of another node, whose server keeps running while its agent is unavailable (rule L12).
/// That node's agent decides whenever it responds.
public final class PrimaryRelay {

    public static final String PATH = "/primary";

    /// Applies to the agent and then to the server. Both fit into the timeout of a Consul check.
    private static final Duration TIMEOUT = Duration.ofMillis(700);

    private final PeerHttp http;
    private final Supplier<ClusterView> views;
    private final Supplier<NodeState> state;
    private final Map<NodeId, SharedResult<Optional<Boolean>>> agents = new ConcurrentHashMap<>();
    private final Map<NodeId, SharedResult<Optional<Boolean>>> servers = new ConcurrentHashMap<>();

    public PrimaryRelay(PeerHttp http, Supplier<ClusterView> views, Supplier<NodeState> state) {
        this.http = http;
        this.views = views;
        this.state = state;
    }

    public boolean isPrimary(NodeId node) {
        ClusterView view = views.get();
        return view.member(node)
                .filter(_ -> view.isPrimary(node))
                .map(member -> shared(agents, node, () -> askAgent(member))
                        .orElseGet(() ->
                                shared(servers, node, () -> isListening(member)).orElse(false)
                                        && isUnchallenged(node, views.get(), state.get())))
                .orElse(false);
    }

    /// An election also opens for a primary whose keeper renews the lease, but then no standby promises its term.
    static boolean isUnchallenged(NodeId node, ClusterView view, NodeState own) {
        boolean mayHoldLease = view.phase() instanceof Phase.Steady
                || (view.phase() instanceof Phase.Freezing election && !election.released());
        return view.isPrimary(node) && mayHoldLease && !own.promised().isAbove(view.term());
    }

    /// Concurrent checks share one request, because anyone can send them.
    private static Optional<Boolean> shared(
            Map<NodeId, SharedResult<Optional<Boolean>>> requests, NodeId node, Supplier<Optional<Boolean>> request) {
        try {
            return requests.computeIfAbsent(node, _ -> new SharedResult<>(Duration.ZERO))
                    .get(TIMEOUT, request::get);
        } catch (TimeoutException _) {
            return Optional.empty();
        }
    }

    private Optional<Boolean> askAgent(ClusterView.Member member) {
        return PeerHttp.endpoint(member, PATH).flatMap(endpoint -> {
            try {
                int status = http.getPooled(endpoint, TIMEOUT).status();
                return status == 200 || status == 503 ? Optional.of(status == 200) : Optional.empty();
            } catch (IOException _) {
                return Optional.empty();
            }
        });
    }

    private static Optional<Boolean> isListening(ClusterView.Member member) {
        return MemberAddress.of(member).map(PrimaryRelay::isListening);
    }

    private static boolean isListening(Conninfo server) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(server.host(), server.port()), (int) TIMEOUT.toMillis());
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}
