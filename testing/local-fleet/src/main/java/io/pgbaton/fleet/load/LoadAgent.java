package io.pgbaton.fleet.load;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.Boot;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.report.PrimaryPosition;
import io.pgbaton.contracts.report.Readiness;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.vitals.ServerVitals;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// A simulated agent and its server. It sends the records of a real agent. Not thread-safe.
public final class LoadAgent {

    static final NodeId FIRST_PRIMARY = new NodeId(1);

    private static final SystemId SYSTEM = new SystemId("7301234567890123456");
    private static final Term FIRST_TERM = new Term(1);

    private static final Map<String, String> SETTINGS = Map.of(
            "max_connections", "100",
            "max_wal_senders", "10",
            "max_replication_slots", "10",
            "wal_level", "replica",
            "wal_log_hints", "on",
            "full_page_writes", "on",
            "data_checksums", "on");
    private static final ServerVitals VITALS = new ServerVitals(
            List.of(new ServerVitals.Volume("data", 1L << 38, 1L << 40)),
            List.of(),
            null,
            new ServerVitals.Ages(10_000_000, 0),
            SETTINGS);
    private static final Readiness READINESS =
            new Readiness(null, 0, 0, new Readiness.Spare(8, 8, 1L << 38), null, VITALS);
    private static final long FIRST_VIEW = 2;
    private static final List<String> ATTACHED = List.of("n2:streaming", "n3:streaming");

    private final ClusterId cluster;
    private final NodeId node;
    private final NodeProfile profile;
    private final String boot;

    /// The serialized description up to its last value, the time.
    private final String descriptionStart;

    private final Duration interval;
    private final BiConsumer<Topic, byte[]> outbox;
    private ServerState state = ServerState.RUNNING;
    private Role role;
    private @Nullable NodeId upstream;
    private Term term = FIRST_TERM;
    private Term promised = FIRST_TERM;
    private Term fenced = Term.NONE;
    private Timeline timeline = new Timeline(1);
    private Lsn end = new Lsn(0);
    private long view = FIRST_VIEW;
    private long sequence;
    private @Nullable HeartbeatTemplate template;
    private boolean skips;

    /// Node 1 starts as the primary. `interval` is the heartbeat interval, and `outbox` publishes a serialized record.
    public LoadAgent(ClusterId cluster, NodeId node, Duration interval, BiConsumer<Topic, byte[]> outbox) {
        String installation = UUID.randomUUID().toString();
        String host = "n" + node + "." + cluster + ".invalid";
        this.cluster = cluster;
        this.node = node;
        this.upstream = node.equals(FIRST_PRIMARY) ? null : FIRST_PRIMARY;
        this.interval = interval;
        this.outbox = outbox;
        this.role = upstream == null ? Role.PRIMARY : Role.STANDBY;
        this.boot = new Boot(installation, 1, "8d1f2a3b").written();
        this.profile = new NodeProfile(
                "n" + node,
                NodeProfile.Kind.SERVER,
                new NodeProfile.Election(100, "zone-" + node, true),
                new NodeProfile.Address("host=" + host + " port=5432 user=repmgr dbname=repmgr", "https://" + host),
                new NodeProfile.Software("0.1.0", 170_004, installation));
        String description = new String(
                JsonCodec.write(new NodeDescribed(cluster, node, boot, profile, READINESS, null, null, Instant.EPOCH)),
                StandardCharsets.UTF_8);
        this.descriptionStart = description.substring(0, description.lastIndexOf(Instant.EPOCH + "\"}"));
    }

    NodeId node() {
        return node;
    }

    /// Returns the view of the healthy cluster that new `agents` form.
    public static ClusterView firstView(List<LoadAgent> agents) {
        return new ClusterView(
                agents.getFirst().cluster,
                FIRST_VIEW,
                new ClusterView.Reign(FIRST_TERM, FIRST_PRIMARY, SYSTEM, new Timeline(1)),
                new Phase.Steady(),
                agents.stream()
                        .map(agent -> new ClusterView.Member(agent.node, agent.profile, true, agent.upstream))
                        .toList(),
                ClusterPolicy.NONE.with(new ClusterPolicy.Lease(30_000, List.of(), false, 2)));
    }

    boolean isWritable() {
        return state == ServerState.RUNNING && role == Role.PRIMARY;
    }

    /// Moves the end of the WAL, unless the server is down or detached.
    public void advanceTo(long position) {
        if (isWritable() || upstream != null) {
            end = new Lsn(position);
        }
    }

    void adopt(long version) {
        view = version;
        template = null;
    }

    /// Called once per heartbeat interval. A standby whose primary is healthy skips every second heartbeat (rule
    /// L10).
    public void tick(long number, boolean primaryHealthy) {
        boolean maySkip = primaryHealthy && upstream != null;
        if (maySkip != skips) {
            skips = maySkip;
            heartbeat();
        } else if (template == null || !skips || (number + node.value()) % 2 == 0) {
            template = template == null ? new HeartbeatTemplate(compose(), end) : template;
            outbox.accept(Topic.HEARTBEATS, template.with(++sequence, end));
        }
    }

    private void heartbeat() {
        template = null;
        sequence++;
        send(Topic.HEARTBEATS, compose());
    }

    private Heartbeat compose() {
        boolean running = state == ServerState.RUNNING;
        Heartbeat.Wal wal = role == Role.PRIMARY
                ? new Heartbeat.Wal(timeline, end, end, null, null)
                : new Heartbeat.Wal(timeline, null, end, end, end);
        Heartbeat.Replication replication = role == Role.PRIMARY
                ? new Heartbeat.Replication(null, null, null, null, ATTACHED)
                : new Heartbeat.Replication(upstream, upstream == null ? null : "streaming", 0L, 0L, List.of());
        return new Heartbeat(
                cluster,
                node,
                new Heartbeat.Beat(boot, sequence, interval.toMillis() * (skips && upstream != null ? 2 : 1)),
                new Heartbeat.Standing(term, promised, fenced, view),
                new Heartbeat.Server(state, running ? role : null, SYSTEM, wal, running ? replication : null));
    }

    public void describe() {
        outbox.accept(Topic.HEARTBEATS, (descriptionStart + Instant.now() + "\"}").getBytes(StandardCharsets.UTF_8));
    }

    /// The server crashes, and the agent releases the lease (rule L4).
    void crash() {
        state = ServerState.CRASHED;
        fenced = term;
        heartbeat();
        emit(EventKind.SERVER_DOWN);
        emit(EventKind.NODE_FENCED);
    }

    /// The server shuts down for a switchover.
    void fence() {
        state = ServerState.STOPPED;
        fenced = term;
        heartbeat();
        emit(EventKind.NODE_FENCED);
    }

    /// Responds to an election while the primary's grant is valid (rule F3).
    void reportAlive(Term next) {
        if (!isWritable()) {
            send(Topic.HEARTBEATS, FreezeAnswer.alive(cluster, node, next, 0));
        }
    }

    void promise(Term next) {
        promised = Term.highest(promised, next);
        upstream = null;
        template = null;
        if (state == ServerState.RUNNING) {
            send(
                    Topic.HEARTBEATS,
                    FreezeAnswer.promised(cluster, node, next, new FreezeAnswer.Position(timeline, end, end)));
        } else {
            heartbeat();
        }
    }

    void claim(Term claimed) {
        PrimaryPosition position = isWritable() ? new PrimaryPosition(term, timeline, end) : null;
        send(
                Topic.DECISIONS,
                new Decision.Claim(
                        cluster, view, claimed, node, UUID.randomUUID().toString(), position));
    }

    /// Called when a valid claim has been read back (rule L1c).
    void lead(Term claimed) {
        term = claimed;
        promised = claimed;
        if (!isWritable()) {
            role = Role.PRIMARY;
            timeline = new Timeline(timeline.value() + 1);
            emit(EventKind.STANDBY_PROMOTE);
        }
        heartbeat();
    }

    void follow(ClusterView.Reign reign) {
        term = reign.term();
        if (upstream == null) {
            emit(state == ServerState.RUNNING ? EventKind.FAILOVER_FOLLOW : EventKind.NODE_REJOIN);
        }
        state = ServerState.RUNNING;
        role = Role.STANDBY;
        upstream = reign.primary();
        timeline = Objects.requireNonNullElse(reign.timeline(), timeline);
        heartbeat();
    }

    private void send(Topic topic, Object value) {
        outbox.accept(topic, JsonCodec.write(value));
    }

    public void emit(EventKind kind) {
        send(
                Topic.EVENTS,
                new ClusterEvent(
                        UUID.randomUUID().toString(),
                        Instant.now(),
                        cluster,
                        new ClusterEvent.Subject(kind.wireName(), node, term, null),
                        new ClusterEvent.Outcome(
                                true, kind.severity(), "Simulated " + kind.wireName() + " of n" + node, Map.of())));
    }
}
