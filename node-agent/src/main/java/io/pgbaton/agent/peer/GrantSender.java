package io.pgbaton.agent.peer;

import io.pgbaton.agent.lease.Absence;
import io.pgbaton.agent.lease.LeaseClock;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.PrimaryPosition;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Sends grant requests for the agent or the keeper (rule L2). A delayed request does not block the next, which uses
/// another connection, and it is not abandoned while its grant could still be useful.
public final class GrantSender {

    /// The limit per follower.
    private static final int MAX_IN_FLIGHT = 5;

    private final PeerHttp http;
    private final String boot;
    private final AtomicLong sequence;
    private final Listener listener;
    private final Map<NodeId, Integer> inFlight = new ConcurrentHashMap<>();

    /// Receives the results, on the thread of each request.
    public interface Listener {

        void responded(LeaseClock.SentGrantRequest sent, GrantMessage.Response response);

        default void failed(NodeId node, String problem) {}
    }

    /// `boot` identifies the sending process, whose requests are numbered after `sequence`.
    public GrantSender(PeerHttp http, String boot, long sequence, Listener listener) {
        this.http = http;
        this.boot = boot;
        this.sequence = new AtomicLong(sequence);
        this.listener = listener;
    }

    /// Requests a grant in the background. `sentAt` must be taken before this call.
    public void send(
            ClusterView.Member voter,
            LeaseClock lease,
            long sentAt,
            @Nullable PrimaryPosition position,
            Absence.@Nullable Query absence) {
        NodeId node = voter.node();
        if (inFlight.merge(node, 1, Integer::sum) > MAX_IN_FLIGHT) {
            inFlight.merge(node, -1, Integer::sum);
            return;
        }
        GrantMessage.Request request = new GrantMessage.Request(
                http.self().cluster(),
                lease.term(),
                lease.leadership().view(),
                http.self().id(),
                UUID.randomUUID().toString(),
                boot,
                sequence.incrementAndGet(),
                position,
                lease.rules().length(),
                absence);
        // A request that is lost in an interruption must free its slot while a long lease can still be renewed.
        Duration timeout = Duration.ofMillis(Math.min(
                lease.rules().claimTimeout(),
                Math.max(
                        MAX_IN_FLIGHT * lease.rules().heartbeat(), lease.rules().length() / 3)));
        Thread.ofVirtual().name("grant").start(() -> {
            try {
                GrantMessage.Response response =
                        http.exchange(voter, GrantMessage.PATH, request, GrantMessage.Response.class, timeout);
                listener.responded(
                        new LeaseClock.SentGrantRequest(
                                node, lease.term(), sentAt, Objects.requireNonNullElse(response.leaseMillis(), 0L)),
                        response);
            } catch (IOException e) {
                listener.failed(node, PeerHttp.describe(e));
            } catch (RuntimeException e) {
                listener.failed(node, e.toString());
            } finally {
                inFlight.merge(node, -1, Integer::sum);
            }
        });
    }
}
