package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.ArchiveBacklog;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.report.ViewOffer;
import io.pgbaton.contracts.request.CloneOptions;
import io.pgbaton.contracts.request.ServiceAction;
import io.pgbaton.fleet.junit.UniqueName;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.kafka.KafkaTopics;
import io.pgbaton.fleet.postgres.PostgresBinaries;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;

/// A cluster of test nodes. The test acts as the failover service.
final class TestCluster implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String WRITE_WAL =
            "SET synchronous_commit = local; SELECT pg_logical_emit_message(true, 'test', '')";

    final ClusterId id = new ClusterId(UniqueName.startingWith("c"));
    private final List<TestNode> nodes = new ArrayList<>();
    private final String bootstrap;
    private final PostgresBinaries binaries;
    private final TestKafkaClient kafka;
    /// The policy of all subsequent views.
    ClusterPolicy policy = ClusterPolicy.NONE;
    /// The upstream of each node that does not stream from the primary.
    final Map<NodeId, NodeId> cascades = new HashMap<>();
    /// The nodes that are not electable in subsequent views, in addition to the cascaded ones.
    final Set<NodeId> unelectable = new HashSet<>();

    private final List<ClusterView.Opened> opened = new ArrayList<>();
    private @Nullable Timeline timeline;
    private int requests;
    private ClusterView view = ClusterView.empty(id);

    TestCluster(KafkaBroker broker) {
        this(broker, PostgresBinaries.find());
    }

    TestCluster(KafkaBroker broker, PostgresBinaries binaries) {
        this.binaries = binaries;
        KafkaTopics.createAll(broker, 4);
        this.bootstrap = broker.bootstrapServers();
        this.kafka = new TestKafkaClient(bootstrap, id);
    }

    List<ViewOffer> offers() {
        return kafka.offers();
    }

    TestNode node(int number, String... settings) {
        TestNode node = new TestNode(id, number, bootstrap, List.of(settings), binaries);
        nodes.add(node);
        return node;
    }

    /// Starts a node whose server is the primary of term 1.
    TestNode primary(int number, String... settings) {
        TestNode node = node(number, settings);
        // not below initdb's value, because a standby needs at least the value recorded in its WAL
        node.server.initdb("max_connections = 100");
        return firstPrimary(node);
    }

    /// Starts a primary that archives its WAL to `backups` and retains none for standbys.
    TestNode archivingPrimary(TestNode node, TestBackups backups) {
        node.server.initdb(
                "max_connections = 100",
                "wal_keep_size = 0",
                "archive_mode = on",
                "archive_command = '" + backups.archiveCommand() + "'");
        firstPrimary(node);
        backups.prepareArchive();
        return node;
    }

    /// Starts a primary whose data directory `pg_rewind` rejects.
    TestNode primaryThatCannotBeRewound(int number) {
        TestNode node = node(number);
        node.server.initdb("max_connections = 100", "wal_log_hints = off");
        return firstPrimary(node);
    }

    /// Starts a primary whose `pg_hba.conf` is `etc/pg_hba.conf`, next to its data directory.
    TestNode primaryWithExternalHbaFile(int number) throws IOException {
        TestNode node = node(number);
        Path hbaFile = node.server.dataDirectory().resolveSibling("etc").resolve("pg_hba.conf");
        node.server.initdb("max_connections = 100", "hba_file = '" + hbaFile + "'");
        Files.createDirectories(hbaFile.getParent());
        Files.move(node.server.dataDirectory().resolve("pg_hba.conf"), hbaFile);
        return firstPrimary(node);
    }

    /// Makes a node with an initialized server the primary of term 1.
    TestNode firstPrimary(TestNode node) {
        int number = node.id.value();
        node.startAgent();
        await(number, beat -> beat.servesAs(Role.STANDBY));
        change(1, number, new Phase.Promoting(null, Reason.PRIMARY_REGISTERED, null));
        decide(new Decision.Promote(id, version(), new Term(1), node.id, null));
        awaitSteady(number, new Term(1));
        return node;
    }

    /// Starts a node that its agent clones from the primary, and waits until it streams.
    TestNode standby(int number, String... settings) {
        return join(node(number, settings));
    }

    TestNode join(TestNode node) {
        int number = node.id.value();
        startClone(node, CloneOptions.NONE);
        await(number, beat -> beat.servesAs(Role.STANDBY));
        // A standby streams once it has a message. Without new WAL, that is a keepalive 1.5 s later.
        nodes.stream().filter(member -> view.isPrimary(member.id)).forEach(member -> member.server.execute(WRITE_WAL));
        await(number, TestCluster::streams);
        // The primary's agent would retain WAL for a member that it has not yet seen streaming (rule R3).
        int primary = view.primary().orElseThrow().value();
        awaitHeartbeats(primary, 1);
        change(view.term().value(), primary, new Phase.Steady());
        await(number, beat -> beat.standing().view() == version());
        return node;
    }

    /// Starts the agent of an empty node, and requests a clone of the primary.
    void startClone(TestNode node, CloneOptions options) {
        node.startAgent();
        await(node.id.value(), beat -> beat.server().state() == ServerState.NO_DATA);
        requestClone(node, options);
    }

    void requestClone(TestNode node, CloneOptions options) {
        decide(new Decision.Clone(
                id, version(), view.term(), node.id, view.primary().orElseThrow(), options, null));
    }

    void serve(TestNode node, ServiceAction action) {
        Decision.Service service = new Decision.Service(action, new RequestId("service-" + ++requests));
        decide(new Decision.Serve(id, version(), view.term(), node.id, service));
    }

    /// Kills and restarts the agent, and waits until it accepts commands.
    void restartAgent(TestNode node) {
        String boot = last(node.id.value()).beat().boot();
        node.killAgent();
        int logged = node.log().length();
        node.startAgent();
        await(
                node.id.value(),
                beat -> !beat.beat().boot().equals(boot)
                        && node.log().indexOf("Caught up with the decision log", logged) >= 0);
        await("the HTTP port").atMost(TIMEOUT).until(() -> node.log().indexOf("Started agent", logged) >= 0);
    }

    /// Kills the primary's postmaster, and waits until its agent has released the term.
    void crashPostmaster(TestNode primary) {
        primary.server.killPostmaster();
        await(primary.id.value(), beat -> beat.releases(view.term()));
    }

    /// Waits until the node streams in the current term.
    void awaitFollowing(int number) {
        await(number, beat -> streams(beat) && beat.standing().term().equals(view.term()));
    }

    void awaitHeartbeats(int number, int count) {
        long before = last(number).beat().sequence();
        await(number, beat -> beat.beat().sequence() > before + count);
    }

    /// Whether the node is a primary that its agent can query.
    static boolean isObservedPrimary(Heartbeat beat) {
        return beat.servesAs(Role.PRIMARY) && beat.server().wal() != null;
    }

    static @Nullable String replayBlocker(Heartbeat beat) {
        Heartbeat.Replication replication = beat.server().replication();
        return replication == null ? null : replication.replayBlockedBy();
    }

    static boolean streams(Heartbeat beat) {
        Heartbeat.Replication replication = beat.server().replication();
        return beat.servesAs(Role.STANDBY) && replication != null && "streaming".equals(replication.receiver());
    }

    void change(long term, @Nullable Integer primary, Phase phase) {
        Decision.ViewChanged next = nextView(term, primary, phase);
        decide(next);
        view = next.view();
    }

    /// Returns the next view without publishing it.
    Decision.ViewChanged nextView(long term, @Nullable Integer primary, Phase phase) {
        List<ClusterView.Member> members = nodes.stream()
                .flatMap(node -> kafka.described(node.id).stream())
                .map(described -> new ClusterView.Member(
                        described.node(),
                        described.profile(),
                        !cascades.containsKey(described.node()) && !unelectable.contains(described.node()),
                        primary == null || described.node().value() == primary
                                ? null
                                : cascades.getOrDefault(described.node(), new NodeId(primary))))
                .toList();
        SystemId systemId = primary == null
                ? null
                : kafka.last(new NodeId(primary))
                        .map(beat -> beat.server().systemId())
                        .orElse(view.reign().systemId());
        ClusterView.Reign reign = new ClusterView.Reign(
                new Term(term),
                primary == null ? null : new NodeId(primary),
                systemId,
                timeline,
                List.copyOf(opened),
                null);
        ClusterView next = new ClusterView(id, version() + 1, reign, phase, members, policy);
        return new Decision.ViewChanged(next, version(), Reason.NODE_CHANGED, "by the test");
    }

    /// Publishes the decisions in one transaction, which stays open while `meanwhile` runs.
    void decideInTransaction(List<Decision> batch, Runnable meanwhile) {
        kafka.sendInTransaction(batch, meanwhile);
    }

    /// Returns all decisions so far, including those of an open transaction.
    List<Decision> decisions() {
        return kafka.decisions();
    }

    /// Opens the election of the next term and waits for `count` promises.
    List<FreezeAnswer> freeze(boolean released, int count) {
        Term next = view.term().next();
        openElection(released);
        await("promises").atMost(TIMEOUT).until(() -> promises(next).size() >= count);
        return promises(next);
    }

    /// Opens the election of the next term and waits for the promise of `candidate`.
    Term freeze(TestNode candidate) {
        Term next = openElection(true);
        await(
                candidate.id.value(),
                _ -> promises(next).stream().map(FreezeAnswer::node).anyMatch(candidate.id::equals));
        return next;
    }

    Term openElection(boolean released) {
        Term next = view.term().next();
        Integer primary = view.primary().map(NodeId::value).orElse(null);
        change(view.term().value(), primary, new Phase.Freezing(next, Reason.PRIMARY_RELEASED, released, null));
        decide(new Decision.Freeze(id, version(), next, released));
        return next;
    }

    /// Starts a switchover to `number`, and waits until the primary has stopped and released its term.
    void stopForSwitchover(int number) {
        Term term = view.term();
        NodeId primary = view.primary().orElseThrow();
        Phase.Switchover switchover = new Phase.Switchover(new RequestId("switchover-" + term), new NodeId(number));
        change(term.value(), primary.value(), new Phase.Stopping(switchover));
        decide(new Decision.Fence(id, version(), term, primary));
        await(primary.value(), beat -> beat.releases(term));
    }

    /// Repeats the freeze of the open election, as a service does if it may have missed the responses, and waits
    /// for the same number of responses again.
    void repeatFreeze(boolean released, int answers) {
        Term next = view.term().next();
        decide(new Decision.Freeze(id, version(), next, released));
        await("the repeated responses")
                .atMost(TIMEOUT)
                .until(() -> promises(next).size() >= 2 * answers);
    }

    /// Promotes `number` under the next term, with the tail of `from` when given, and waits until it is primary.
    void promote(int number, @Nullable TestNode from) {
        Term next = view.term().next();
        choose(number, from == null ? null : new Decision.Tail(from.id, from.peerUrl(), 2_000, false));
        awaitSteady(number, next);
    }

    void choose(int number, Decision.@Nullable Tail tail) {
        choose(number, tail, null);
    }

    void choose(int number, Decision.@Nullable Tail tail, @Nullable ArchiveBacklog unarchived) {
        Term next = view.term().next();
        NodeId former = view.primary().orElse(null);
        change(next.value(), number, new Phase.Promoting(former, Reason.FURTHEST_LSN, null));
        decide(new Decision.Promote(id, version(), next, new NodeId(number), tail, unarchived));
    }

    /// Rule R4: the view records which timeline this term opened.
    void awaitSteady(int number, Term next) {
        Heartbeat primary = await(
                number,
                beat -> beat.servesAs(Role.PRIMARY)
                        && beat.standing().term().equals(next)
                        && beat.server().wal() != null);
        Timeline now = Objects.requireNonNull(primary.server().wal()).timeline();
        opened.removeIf(entry -> entry.timeline().compareTo(now) >= 0);
        opened.add(new ClusterView.Opened(now, next));
        timeline = now;
        change(next.value(), number, new Phase.Steady());
    }

    List<FreezeAnswer> promises(Term term) {
        return kafka.answers().stream()
                .filter(answer -> answer.term().equals(term) && answer.position() != null)
                .toList();
    }

    List<FreezeAnswer> alive(Term term) {
        return kafka.answers().stream()
                .filter(answer -> answer.term().equals(term) && answer.aliveMillis() != null)
                .toList();
    }

    void decide(Decision decision) {
        kafka.send(Topic.DECISIONS, decision);
    }

    void sendGarbage() {
        kafka.sendBytes(Topic.DECISIONS, "{not json".getBytes(java.nio.charset.StandardCharsets.UTF_8));
    }

    void sendUnknown() {
        kafka.sendBytes(
                Topic.DECISIONS,
                "{\"type\":\"teleport\",\"cluster\":\"x\"}".getBytes(java.nio.charset.StandardCharsets.UTF_8));
    }

    /// Returns the events and latest reports read from Kafka, as text.
    String publishedText() {
        return kafka.events() + " "
                + nodes.stream()
                        .map(node -> kafka.described(node.id) + " " + kafka.last(node.id))
                        .toList();
    }

    long version() {
        return view.version();
    }

    ClusterView view() {
        return view;
    }

    Heartbeat await(int number, Predicate<Heartbeat> condition) {
        NodeId node = new NodeId(number);
        try {
            return await("node " + number)
                    .atMost(TIMEOUT)
                    .pollInterval(Duration.ofMillis(10))
                    .until(
                            () -> kafka.described(node)
                                    .flatMap(_ -> kafka.last(node))
                                    .filter(condition),
                            Optional::isPresent)
                    .orElseThrow();
        } catch (ConditionTimeoutException e) {
            throw new AssertionError(
                    "Timed out waiting for node " + number + "; last heartbeat: " + kafka.last(node) + "\n"
                            + lastLogs(),
                    e);
        }
    }

    private String lastLogs() {
        return nodes.stream()
                .map(node -> node.agentLog() + ":\n" + TestDirectories.lastLinesOf(node.agentLog(), 40))
                .collect(Collectors.joining("\n"));
    }

    private static org.awaitility.core.ConditionFactory await(String what) {
        return org.awaitility.Awaitility.await(what);
    }

    /// Returns the first heartbeat of the current agent process.
    Heartbeat firstOfRun(int number) {
        return kafka.firstOfRun(last(number));
    }

    Heartbeat last(int number) {
        return kafka.last(new NodeId(number)).orElseThrow();
    }

    Optional<NodeDescribed> described(int number) {
        return kafka.described(new NodeId(number));
    }

    /// Returns the node's first event of this kind. Which event is the latest would depend on timing.
    ClusterEvent.Outcome awaitEvent(int number, EventKind kind) {
        await(kind.name()).atMost(TIMEOUT).until(() -> !events(number, kind).isEmpty());
        return events(number, kind).getFirst().outcome();
    }

    /// Returns the node's first event of this kind whose details contain `text`.
    ClusterEvent.Outcome awaitEvent(int number, EventKind kind, String text) {
        Predicate<ClusterEvent.Outcome> matches = outcome -> outcome.details().contains(text);
        await(text)
                .atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(events(number, kind))
                        .map(ClusterEvent::outcome)
                        .anyMatch(matches));
        return events(number, kind).stream()
                .map(ClusterEvent::outcome)
                .filter(matches)
                .findFirst()
                .orElseThrow();
    }

    /// Returns the events deduplicated by ID, as consumers see them. A repeated event keeps its ID.
    List<ClusterEvent> events(int number, EventKind kind) {
        Set<Object> ids = new HashSet<>();
        return kafka.events().stream()
                .filter(event -> event.subject().kind().equals(kind.wireName())
                        && new NodeId(number).equals(event.subject().node()))
                .filter(event -> ids.add(event.id()))
                .toList();
    }

    @Override
    public void close() {
        nodes.forEach(TestNode::close);
        kafka.close();
    }
}
