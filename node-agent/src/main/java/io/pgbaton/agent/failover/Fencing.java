package io.pgbaton.agent.failover;

import io.pgbaton.agent.decide.DecisionLog;
import io.pgbaton.agent.decide.Move;
import io.pgbaton.agent.move.ClusterContext;
import io.pgbaton.agent.move.MoveResult;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.Postgres;
import io.pgbaton.agent.postgres.wal.WalRecords;
import io.pgbaton.agent.report.Events;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.Heartbeat;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Fences this node and releases its term (rules L3, L4). The order matters: first stop every server process and
/// make sure that the server cannot restart writable, then persist the fence, and only then publish it.
public final class Fencing {

    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(10);

    /// Clients wait during the stop. If it takes longer and the checkpointer is idle, the server is hung or a standby
    /// is not receiving WAL. WAL that the standbys then lack is fetched from disk.
    private static final Duration MAX_CLEAN_STOP = Duration.ofSeconds(15);

    private static final Logger LOG = LoggerFactory.getLogger(Fencing.class);

    private final ServerContext server;
    private final ClusterContext cluster;
    private volatile @Nullable Long fencedAt;

    public Fencing(ServerContext server, ClusterContext cluster) {
        this.server = server;
        this.cluster = cluster;
    }

    /// Returns the time since this agent process last fenced the node.
    public long millisSinceFence() {
        Long at = fencedAt;
        return at == null ? Long.MAX_VALUE : (System.nanoTime() - at) / 1_000_000;
    }

    /// Stops the server as requested, then records the fence. Stopping takes no lock, because another thread may be
    /// in the middle of a clean stop when the lease expires.
    public MoveResult fence(Move.Fence fence) {
        if (fence.how() == Move.ShutdownMode.CLEAN) {
            try (HandoverCheckpoints checkpoints = new HandoverCheckpoints(server)) {
                checkpoints.runBeforeShutdown(() -> isStillRequested(fence));
            }
            if (!isStillRequested(fence)) {
                LOG.info("Not stopping PostgreSQL: the switchover was abandoned");
                return MoveResult.PREEMPTED;
            }
        }
        Postgres.Outcome stopped = stopServer(fence.how());
        if (!stopped.done()) {
            return MoveResult.failed("cannot release term " + fence.term() + ": " + stopped.message());
        }
        if (fence.how() == Move.ShutdownMode.CLEAN) {
            recordFinalPosition();
        }
        return recordFence(fence);
    }

    /// The last observation can be many commits old. A switchover must not promote a standby that lacks them.
    private void recordFinalPosition() {
        server.observer().checkPostmaster();
        Heartbeat.Wal last = cluster.heartbeats().last().server().wal();
        if (last == null || last.written() == null) {
            return;
        }
        try {
            // The shutdown checkpoint may have recycled the segment of the last observation.
            Lsn known = Lsn.furthest(
                    last.written(),
                    server.directory()
                            .control()
                            .map(control -> new Lsn(control.checkpoint().bytes() + 1))
                            .orElse(last.written()));
            cluster.heartbeats()
                    .recordFinalPosition(
                            last.timeline(), WalRecords.end(server.directory(), last.timeline(), known, _ -> {}));
        } catch (IOException e) {
            LOG.warn("Failed to read the end of the WAL; reporting the last observed position: {}", e.toString());
        }
    }

    private Postgres.Outcome stopServer(Move.ShutdownMode how) {
        switch (how) {
            case CLEAN -> stopForSwitchover(cluster.log());
            case FAST ->
                server.postgres()
                        .stopFast(Duration.ofMillis(cluster.leases()
                                .lease()
                                .fastShutdownMillis(cluster.leases().now())));
            case AT_ONCE -> {}
        }
        return server.postgres().kill(KILL_TIMEOUT);
    }

    private void stopForSwitchover(DecisionLog log) {
        Set<String> standbys = log.view().members().stream()
                .map(member -> member.profile().name())
                .collect(Collectors.toSet());
        try (HandoverCheckpoints checkpoints = new HandoverCheckpoints(server)) {
            server.postgres().handOver(standbys, cleanStopTimeout());
            checkpoints.awaitShutdownCheckpoint(cleanStopTimeout());
        }
        boolean restarts = log.view().phase() instanceof Phase.Stopping(Phase.Switchover switchover)
                && log.self().equals(switchover.to());
        if (restarts
                && server.postgres().kill(KILL_TIMEOUT).done()
                && cluster.leases().isValid()) {
            server.postgres().recordLoweredSettings(cleanStopTimeout());
        }
    }

    private Duration cleanStopTimeout() {
        Duration allowed = server.timeouts().shutdown();
        return allowed.compareTo(MAX_CLEAN_STOP) < 0 ? allowed : MAX_CLEAN_STOP;
    }

    /// The failover service abandons a switchover that takes too long, and reports that nothing was stopped.
    private boolean isStillRequested(Move.Fence fence) {
        return cluster.log()
                .orders()
                .pending(Decision.Fence.class)
                .filter(request -> request.term().isAtLeast(fence.term()))
                .isPresent();
    }

    private boolean isRecorded(Term term) {
        return !cluster.durable().current().mayWrite(term)
                && !cluster.leases().lease().term().equals(term);
    }

    private synchronized MoveResult recordFence(Move.Fence fence) {
        if (fence.how() == Move.ShutdownMode.FAST && isRecorded(fence.term())) {
            return MoveResult.DONE; // another thread has already recorded it
        }
        try {
            // Write standby.signal before publishing the fence, so that any later start is as a standby (rule L5).
            // A directory without a server cannot be started and must stay empty.
            if (server.directory().hasServer()) {
                server.directory().ensureStandbySignal();
            }
        } catch (IOException e) {
            return MoveResult.failed(
                    "cannot release term " + fence.term() + ": failed to write standby.signal: " + e.getMessage());
        }
        cluster.durable().change(standing -> standing.fence(fence.term()));
        cluster.leases().end(fence.term());
        fencedAt = System.nanoTime();
        server.observer().checkPostmaster();
        cluster.heartbeats().publish();
        cluster.events()
                .emit(
                        EventKind.NODE_FENCED,
                        Events.fenced(fence.term().toString(), cluster.leases().boot()),
                        Events.Content.succeeded(
                                "Fenced and released term " + fence.term() + ": " + fence.why(), facts(fence)));
        server.observer().observe();
        return MoveResult.DONE;
    }

    private Map<String, String> facts(Move.Fence fence) {
        Map<String, String> facts = new HashMap<>(
                Map.of("fenced", fence.term().toString(), "how", fence.how().name()));
        if (cluster.leases().isStopping()) {
            facts.put("reason", Reason.NODE_STOPPING.name());
        }
        return facts;
    }
}
