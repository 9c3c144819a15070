package io.pgbaton.agent.http;

import io.pgbaton.agent.peer.PrimaryRelay;
import io.pgbaton.agent.postgres.AdvertisedPrimary;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Heartbeat;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Evaluates `/primary` with the parameters that `pgbaton cluster connect-info` prints:
///
/// - `interval`: the milliseconds until the caller's next check. See [AdvertisedPrimary].
/// - `wait`: how many milliseconds to delay a response that only confirms HAProxy's state of the server. HAProxy
///   therefore sees a change at once, without the cost of frequent TLS handshakes.
/// - `of`: the ID of the node to check instead of this one.
public final class PrimaryCheck {

    static final String PATH = PrimaryRelay.PATH;

    /// Well below the response timeout of [ConnectionLimiter].
    private static final long MAX_WAIT_MILLIS = 5_000;

    private static final String HAPROXY_STATE = "X-Haproxy-Server-State";

    private final Supplier<AgentNodeStatus> status;
    private final Routing routing;

    /// The agent's part in the routing of clients.
    public record Routing(NextHeartbeat heartbeats, Predicate<NodeId> otherPrimary, AdvertisedPrimary advertised) {}

    public interface NextHeartbeat {
        /// Waits up to `millis` for a heartbeat other than `seen`.
        void await(Heartbeat seen, long millis) throws InterruptedException;
    }

    PrimaryCheck(Supplier<AgentNodeStatus> status, Routing routing) {
        this.status = status;
        this.routing = routing;
    }

    static boolean mayBlock(WebRequest request) {
        return request.path().equals(PATH)
                && (request.parameter("wait").isPresent()
                        || request.parameter("of").isPresent());
    }

    /// Throws an [IllegalArgumentException] that names an invalid parameter.
    boolean passes(WebRequest request) {
        Optional<Duration> interval = number(request, "interval").map(Duration::ofMillis);
        long wait = Math.min(number(request, "wait").orElse(0), MAX_WAIT_MILLIS);
        Optional<NodeId> other = number(request, "of")
                .map(NodeId::new)
                .filter(node -> !node.equals(status.get().heartbeat().node()));
        if (other.isPresent()) {
            return routing.otherPrimary().test(other.get());
        }
        request.header(HAPROXY_STATE).ifPresent(state -> awaitChange(state.startsWith("UP"), wait));
        return passesHere(interval);
    }

    /// Evaluates a check that another agent relays.
    boolean passesRelayed() {
        return passesHere(Optional.of(AdvertisedPrimary.MAX_INTERVAL));
    }

    private boolean passesHere(Optional<Duration> interval) {
        boolean primary = PatroniHealth.isPrimary(status.get());
        if (primary) {
            interval.ifPresent(routing.advertised()::confirmed);
        }
        return primary;
    }

    private void awaitChange(boolean wasPrimary, long millis) {
        long deadline = System.nanoTime() + millis * 1_000_000;
        try {
            for (long left = millis; left > 0; left = (deadline - System.nanoTime()) / 1_000_000) {
                AgentNodeStatus current = status.get();
                if (PatroniHealth.isPrimary(current) != wasPrimary) {
                    return;
                }
                routing.heartbeats().await(current.heartbeat(), left);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static Optional<Integer> number(WebRequest request, String name) {
        return request.parameter(name).map(text -> {
            if (!text.matches("[1-9]\\d{0,9}") || Long.parseLong(text) > Integer.MAX_VALUE) {
                throw new IllegalArgumentException("The parameter " + name + " must be a positive integer");
            }
            return Integer.valueOf(text);
        });
    }
}
