package io.pgbaton.fleet.load;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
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
import io.pgbaton.credentials.signing.RecordSigner;
import io.pgbaton.fleet.simulated.SimulatedCluster;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A simulated agent and its server. It sends the signed records of a real agent. Guarded by its
/// [LoadCluster].
final class LoadAgent {

    static final SystemId SYSTEM = new SystemId("7301234567890123456");
    static final Term FIRST_TERM = new Term(1);

    private static final Readiness READINESS = SimulatedCluster.readiness();
    private static final List<String> ATTACHED = List.of("n2:streaming", "n3:streaming");

    private final ClusterId cluster;
    private final NodeId node;
    private final NodeProfile profile;
    private final String boot;

    /// The serialized description up to its last value, the time.
    private final String descriptionStart;

    private final RecordSigner signer;
    private final LoadProducer kafka;
    private ServerState state = ServerState.RUNNING;
    private Role role;
    private @Nullable NodeId upstream;
    private Term term = FIRST_TERM;
    private Term promised = FIRST_TERM;
    private Term fenced = Term.NONE;
    private Timeline timeline = new Timeline(1);
    private Lsn end = new Lsn(0);
    private long view;
    private long sequence;
    private @Nullable HeartbeatTemplate template;
    private boolean skips;

    /// `upstream` is null for the primary.
    LoadAgent(ClusterId cluster, NodeId node, @Nullable NodeId upstream, RecordSigner signer, LoadProducer kafka) {
        String installation = UUID.randomUUID().toString();
        String host = "n" + node + "." + cluster + ".invalid";
        this.cluster = cluster;
        this.node = node;
        this.upstream = upstream;
        this.signer = signer;
        this.kafka = kafka;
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

    ClusterView.Member member() {
        return new ClusterView.Member(node, profile, true, upstream);
    }

    boolean isWritable() {
        return state == ServerState.RUNNING && role == Role.PRIMARY;
    }

    /// Moves the end of the WAL, unless the server is down or detached.
    void advanceTo(long position) {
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
    void tick(long number, boolean primaryHealthy) {
        boolean maySkip = primaryHealthy && upstream != null;
        if (maySkip != skips) {
            skips = maySkip;
            heartbeat();
        } else if (template == null || !skips || (number + node.value()) % 2 == 0) {
            template = template == null ? new HeartbeatTemplate(compose(), end) : template;
            kafka.report(signer, cluster, template.with(++sequence, end));
        }
    }

    private void heartbeat() {
        template = null;
        sequence++;
        kafka.report(signer, compose());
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
                new Heartbeat.Beat(
                        boot, sequence, LoadCluster.HEARTBEAT.toMillis() * (skips && upstream != null ? 2 : 1)),
                new Heartbeat.Standing(term, promised, fenced, view),
                new Heartbeat.Server(state, running ? role : null, SYSTEM, wal, running ? replication : null));
    }

    void describe() {
        kafka.report(signer, cluster, (descriptionStart + Instant.now() + "\"}").getBytes(StandardCharsets.UTF_8));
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
            kafka.report(signer, FreezeAnswer.alive(cluster, node, next, 0));
        }
    }

    void promise(Term next) {
        promised = Term.highest(promised, next);
        upstream = null;
        template = null;
        if (state == ServerState.RUNNING) {
            kafka.report(
                    signer, FreezeAnswer.promised(cluster, node, next, new FreezeAnswer.Position(timeline, end, end)));
        } else {
            heartbeat();
        }
    }

    void claim(Term claimed) {
        PrimaryPosition position = isWritable() ? new PrimaryPosition(term, timeline, end) : null;
        kafka.sendLater(
                signer,
                Topic.DECISIONS,
                cluster,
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

    private void emit(EventKind kind) {
        kafka.sendLater(
                signer,
                Topic.EVENTS,
                cluster,
                new ClusterEvent(
                        UUID.randomUUID().toString(),
                        Instant.now(),
                        cluster,
                        new ClusterEvent.Subject(kind.wireName(), node, term, null),
                        new ClusterEvent.Outcome(
                                true, kind.severity(), "Simulated " + kind.wireName() + " of n" + node, Map.of())));
    }
}
