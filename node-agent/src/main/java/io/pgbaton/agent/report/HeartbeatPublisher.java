package io.pgbaton.agent.report;

import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.health.Observation;
import io.pgbaton.agent.health.Observer;
import io.pgbaton.agent.health.ServerStatus;
import io.pgbaton.agent.health.UpstreamNode;
import io.pgbaton.agent.lease.HeartbeatPace;
import io.pgbaton.agent.lease.NodeState;
import io.pgbaton.agent.state.DecisionLogState;
import io.pgbaton.agent.state.DurableNodeState;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.AgentReport;
import io.pgbaton.contracts.report.Fitness;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.ParameterReport;
import io.pgbaton.contracts.report.Readiness;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.report.WorkProgress;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// Publishes a heartbeat after an observation, immediately on a change, and on a timer when an observation is
/// slow.
public final class HeartbeatPublisher implements Runnable {

    private static final Duration DESCRIBE_INTERVAL = Duration.ofSeconds(10);

    /// Shorter response delays are not reported.
    private static final Duration MIN_REPORTED_DELAY = Duration.ofSeconds(1);

    private final AgentConfig config;
    private final Sources sources;
    private final Reports reports;
    private final NodeDescription description;
    private final HeartbeatPace pace;
    private final ToLongFunction<Heartbeat.Server> intervals;
    private long sequence;
    private long lastBeat;
    private long lastDescribed;
    private volatile Heartbeat last;
    private @Nullable Heartbeat sent;
    private @Nullable AgentReport describedAgent;
    private boolean describedReadiness;

    /// The data sources of heartbeats and node descriptions.
    public record Sources(
            Supplier<Observation> observation,
            DurableNodeState durable,
            DecisionLogState decisions,
            String boot,
            Details details) {}

    /// Optional details that only some agents have. Each is null if unavailable.
    public interface Details {
        /// Returns the result of probing the primary's agent.
        default Heartbeat.@Nullable Sight sight() {
            return null;
        }

        default @Nullable AgentReport agent() {
            return null;
        }

        default @Nullable Fitness fitness() {
            return null;
        }

        default @Nullable Readiness readiness() {
            return null;
        }

        default @Nullable ParameterReport parameters() {
            return null;
        }

        default NodeDescribed.@Nullable Pooler pooler() {
            return null;
        }

        default NodeDescribed.@Nullable Condition condition() {
            return null;
        }

        /// Whether this agent is registered for its node, or could take over from the one that is (rule D2).
        default boolean mayTakeOver() {
            return true;
        }

        /// Returns the server's observer. A witness has none.
        default Optional<Observer> observer() {
            return Optional.empty();
        }
    }

    private Heartbeat.@Nullable Wal lastWal;

    public HeartbeatPublisher(AgentConfig config, Sources sources, Reports reports) {
        this(config, sources, _ -> config.timing().heartbeat().toMillis(), reports);
    }

    /// `intervals` returns the maximum time until the next heartbeat, in milliseconds.
    public HeartbeatPublisher(
            AgentConfig config, Sources sources, ToLongFunction<Heartbeat.Server> intervals, Reports reports) {
        this.intervals = intervals;
        this.config = config;
        this.sources = sources;
        this.reports = reports;
        this.description = new NodeDescription(config, sources.boot(), sources.details());
        this.pace = new HeartbeatPace(config.timing().leaseRules());
        this.last = compose();
        this.lastDescribed = System.nanoTime() - DESCRIBE_INTERVAL.toNanos();
        this.lastBeat = System.nanoTime();
    }

    public Heartbeat last() {
        return last;
    }

    /// Waits up to `millis` for a heartbeat other than `seen`. May return early.
    @SuppressWarnings("WaitNotInLoop") // the caller is a loop
    public synchronized void awaitNext(Heartbeat seen, long millis) throws InterruptedException {
        if (last.equals(seen)) {
            wait(millis);
        }
    }

    public NodeDescribed described() {
        return description.of(sources.observation().get());
    }

    public synchronized void publish() {
        send(compose());
    }

    /// Publishes the result of a periodic observation, unless a healthy standby may skip it. [#last] is updated in
    /// either case.
    synchronized void publishIfDue() {
        last = compose();
        if (sent == null || !pace.maySkip(sent, last, sinceLastBeat() / 1_000_000)) {
            send(last);
        }
    }

    private void send(Heartbeat heartbeat) {
        sequence++;
        sent = heartbeat;
        last = heartbeat;
        lastBeat = System.nanoTime();
        reports.report(heartbeat);
        notifyAll();
        AgentReport agent = sources.details().agent();
        boolean measured = sources.details().readiness() != null;
        if (reports.takeLostDescription()
                || lastBeat - lastDescribed >= DESCRIBE_INTERVAL.toNanos()
                || !Objects.equals(agent, describedAgent)
                || (measured && !describedReadiness)) {
            describedAgent = agent;
            describedReadiness = measured;
            lastDescribed = lastBeat;
            reports.report(described());
        }
    }

    /// Replaces the last observed position of a stopped primary with the end of its WAL.
    public synchronized void recordFinalPosition(Timeline timeline, Lsn end) {
        lastWal = new Heartbeat.Wal(timeline, end, end, null, null);
    }

    /// Publishes the node description immediately, after a change that other components are waiting for.
    public synchronized void describe() {
        lastDescribed = System.nanoTime();
        reports.report(described());
    }

    /// Publishes heartbeats while observations are blocked, so that a hung server does not silence its agent.
    @Override
    public void run() {
        long margin = config.timing().heartbeat().toMillis() / 2;
        while (!Thread.currentThread().isInterrupted()) {
            long remaining = last.beat().intervalMillis() + margin - sinceLastBeat() / 1_000_000;
            if (remaining > 0) {
                Pause.millis(Math.min(remaining, 3 * margin));
            } else {
                publish();
            }
        }
    }

    private synchronized long sinceLastBeat() {
        return System.nanoTime() - lastBeat;
    }

    private Heartbeat compose() {
        NodeState state = sources.durable().current();
        Heartbeat.Server server = server();
        return new Heartbeat(
                config.node().cluster(),
                config.node().id(),
                new Heartbeat.Beat(sources.boot(), sequence + 1, intervals.applyAsLong(server)),
                new Heartbeat.Standing(state.term(), state.promised(), state.fenced(), state.view()),
                server,
                sources.details().sight());
    }

    private Heartbeat.Server server() {
        // The order matters: an observation that completes in between must not make the older one look fresh.
        Long unresponsiveMillis = serverDelayMillis();
        Observation observation = sources.observation().get();
        ServerStatus status = observation.status();
        if (status == null) {
            return withoutStatus(observation, unresponsiveMillis);
        }
        lastWal = status.wal();
        ServerStatus.Receiver receiver = status.receiver();
        List<String> attached = ChildNodes.abbreviated(
                status.attached(), sources.decisions().log().view());
        Heartbeat.Replication replication = status.role() == io.pgbaton.contracts.report.Role.PRIMARY
                ? new Heartbeat.Replication(null, null, null, null, attached)
                : new Heartbeat.Replication(
                        UpstreamNode.nodeOf(
                                        receiver.primaryConninfo(),
                                        sources.decisions().log().view())
                                .orElse(null),
                        receiver.state(),
                        receiver.lagBytes(),
                        receiver.lagMillis(),
                        attached,
                        receiver.replayBlockedBy());
        return new Heartbeat.Server(
                observation.state(),
                status.role(),
                observation.systemId(),
                withBacklog(status.wal()),
                replication,
                null,
                unresponsiveMillis,
                progress());
    }

    /// Includes the last known WAL position of a server that is down, because the failover service measures a
    /// candidate's lag against it and may not have received it. It is omitted for a running server and after the
    /// data directory is replaced.
    private Heartbeat.Server withoutStatus(Observation observation, @Nullable Long unresponsiveMillis) {
        boolean alive = observation.state() == ServerState.RUNNING;
        boolean dataReplaced =
                observation.state() == ServerState.NO_DATA || observation.state() == ServerState.REBUILDING;
        lastWal = dataReplaced ? null : lastWal;
        return new Heartbeat.Server(
                observation.state(),
                alive ? observation.role() : null,
                observation.systemId(),
                alive || lastWal == null ? null : withBacklog(lastWal),
                null,
                observation.state() == ServerState.REBUILDING
                        ? sources.details().observer().map(Observer::copying).orElse(null)
                        : null,
                unresponsiveMillis,
                progress());
    }

    private @Nullable WorkProgress progress() {
        return sources.details()
                .observer()
                .map(observer -> observer.progress().current())
                .orElse(null);
    }

    private Heartbeat.Wal withBacklog(Heartbeat.Wal wal) {
        return wal.with(
                sources.details().observer().map(Observer::archiveBacklog).orElse(null));
    }

    private @Nullable Long serverDelayMillis() {
        return sources.details()
                .observer()
                .map(Observer::unresponsive)
                .filter(waited -> waited.compareTo(MIN_REPORTED_DELAY) >= 0)
                .map(Duration::toMillis)
                .orElse(null);
    }
}
