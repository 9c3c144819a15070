package io.pgbaton.failover.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Explanation;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.Marker;
import io.pgbaton.contracts.report.Report;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.request.RequestStatus;
import io.pgbaton.failover.decide.state.DecisionTime;
import io.pgbaton.failover.evidence.MonotonicTime;
import io.pgbaton.failover.script.ScriptedAgent;
import io.pgbaton.failover.script.World;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DecisionLoopTest {

    private static final ClusterId ORDERS = new ClusterId("orders");
    private static final ClusterId BROKEN = new ClusterId("broken");

    /// Enough simultaneous elections that other work yields to them.
    private static final int BUSY = 60;

    /// More clusters than one turn decides.
    private static final int SEVERAL_TURNS = 600;

    private final Log log = new Log();
    private final RequestLedger ledger = new RequestLedger();
    private final ExplanationStore explanations = new ExplanationStore();
    private final DecisionLoop run = new DecisionLoop(
            World.RULES,
            new DecisionLoop.Ports(log, log, log, Meters.NONE),
            new DecisionLoop.ReadModels(ledger, explanations));
    private final ScriptedAgent first = new ScriptedAgent(ORDERS, 1);
    private final ScriptedAgent second = new ScriptedAgent(ORDERS, 2);
    private MonotonicTime moment = new MonotonicTime(1_000_000_000L);

    /// Stores every write and returns it on the next poll.
    private static final class Log implements RecordSource, Journal, MarkerSender {
        final List<Decision> decisions = new ArrayList<>();
        final Queue<Inbound> inbound = new ArrayDeque<>();
        private final Queue<Outcome> outcomes = new ArrayDeque<>();
        private final List<ClusterEvent> events = new ArrayList<>();
        private Duration lag = Duration.ZERO;
        private long markers;
        /// Keeps transactions from completing.
        private boolean stalled;

        @Override
        public Duration lag(int partition) {
            return lag;
        }

        @Override
        public List<Inbound> poll(Duration timeout) {
            if (stalled) {
                return List.of();
            }
            List<Inbound> all = List.copyOf(inbound);
            inbound.clear();
            return all;
        }

        @Override
        public boolean isCaughtUp() {
            return true;
        }

        @Override
        public long decisionsReadTo(int partition) {
            return decisions.size();
        }

        @Override
        public OptionalLong decisionsEnd(int partition) {
            return OptionalLong.of(decisions.size());
        }

        @Override
        public void write(int partition, List<Entry> batch) {
            for (Entry entry : batch) {
                decisions.addAll(entry.decisions());
                events.addAll(entry.events());
                entry.decisions()
                        .forEach(decision -> inbound.add(new Inbound.DecisionIn(partition, decision, Instant.EPOCH)));
            }
            outcomes.add(new Stored(partition, decisions.size()));
        }

        @Override
        public Optional<Outcome> outcome() {
            return inbound.isEmpty() ? Optional.ofNullable(outcomes.poll()) : Optional.empty();
        }

        @Override
        public Marker next(ClusterId cluster) {
            return new Marker(cluster, "here", ++markers);
        }

        @Override
        public void send(int partition, Marker marker) {
            inbound.add(new Inbound.ReportIn(partition, marker));
        }
    }

    private static ClusterView view(ClusterId cluster, ClusterView.Reign reign, ScriptedAgent... agents) {
        List<ClusterView.Member> members = new ArrayList<>();
        for (ScriptedAgent agent : agents) {
            members.add(new ClusterView.Member(agent.node, agent.profile, true, null));
        }
        return new ClusterView(cluster, 1, reign, new Phase.Steady(), members);
    }

    private void read(ClusterView view) {
        run.read(
                new Inbound.DecisionIn(
                        0, new Decision.ViewChanged(view, 0, Reason.PROMOTED, "as it was before"), Instant.EPOCH),
                moment);
    }

    private void read(Report report) {
        run.read(new Inbound.ReportIn(0, report), moment);
    }

    private void turn(Duration later) {
        moment = moment.plus(later);
        log.poll(Duration.ZERO).forEach(each -> run.read(each, moment));
        run.turn(new DecisionTime(moment, Instant.EPOCH));
    }

    private void run(Duration time, ScriptedAgent... agents) {
        for (long at = 0; at < time.toMillis(); at += 50) {
            if (at % 500 == 0) {
                for (ScriptedAgent agent : agents) {
                    agent.heartbeat().ifPresent(this::read);
                }
            }
            turn(Duration.ofMillis(50));
        }
    }

    private long promotions() {
        return log.decisions.stream().filter(Decision.Promote.class::isInstance).count();
    }

    private void registerBoth() {
        first.promotedBefore();
        second.upstream = first.node;
        second.term = new Term(1);
        read(view(ORDERS, new ClusterView.Reign(new Term(1), first.node, ScriptedAgent.SYSTEM, null), first, second));
    }

    private FreezeAnswer promiseOfSecond() {
        return FreezeAnswer.promised(
                ORDERS,
                second.node,
                new Term(2),
                new FreezeAnswer.Position(new Timeline(1), new Lsn(second.lsn), new Lsn(second.lsn)));
    }

    @Test
    void stallInvalidatesProofOfSilence() {
        registerBoth();
        run(Duration.ofSeconds(1), first, second);
        run(Duration.ofMillis(4500), second);
        assertThat(run.stateOf(ORDERS).orElseThrow().view().phase()).isInstanceOf(Phase.Freezing.class);

        turn(Duration.ofSeconds(2));
        read(promiseOfSecond());
        run(Duration.ofMillis(2500), second);
        assertThat(promotions()).isZero();
        run(Duration.ofSeconds(2), second);
        assertThat(promotions()).isPositive();
    }

    @Test
    void invalidClusterDoesNotBlockOthersInPartition() {
        read(view(BROKEN, new ClusterView.Reign(new Term(1), null, null, null)));
        registerBoth();
        run(Duration.ofSeconds(1), first, second);
        crashFirst();
        assertThat(promotions()).isEqualTo(1);
        assertThat(log.decisions).extracting(Decision::cluster).containsOnly(ORDERS);
    }

    @Test
    void requestReadBeforeTakeoverIsProcessedAfterIt() {
        Request request = new Request(
                new RequestId("r1"),
                ORDERS,
                new Request.Asked("alice", Instant.EPOCH, false),
                new Request.Switchover(new NodeId(2)));
        assertThat(ledger.onRequest(request)).isTrue();
        assertThat(ledger.onRequest(request)).isFalse();
        ledger.readAgain();
        assertThat(ledger.onRequest(request)).isTrue();
        assertThat(ledger.status(request.id()).orElseThrow().state()).isEqualTo(RequestStatus.State.RUNNING);
    }

    @Test
    void requestIsNotDoneBeforeItsViewIsRead() {
        registerBoth();
        run(Duration.ofSeconds(1), first, second);
        Request request = new Request(
                new RequestId("r1"),
                ORDERS,
                new Request.Asked("alice", Instant.EPOCH, false),
                new Request.Pause("maintenance", null));
        run.read(new Inbound.RequestIn(0, request), moment);
        log.stalled = true;
        turn(Duration.ofMillis(50));
        log.events.forEach(event -> run.read(new Inbound.EventIn(event), moment));
        RequestStatus answered = ledger.status(request.id()).orElseThrow();
        assertThat(run.consistentWithView(answered).state()).isEqualTo(RequestStatus.State.RUNNING);

        log.stalled = false;
        turn(Duration.ofMillis(50));
        assertThat(run.consistentWithView(answered).state()).isEqualTo(RequestStatus.State.DONE);
    }

    /// Returns the standbys of clusters whose primaries never report.
    private List<ScriptedAgent> registerMany(int clusters) {
        List<ScriptedAgent> standbys = new ArrayList<>();
        for (int number = 0; number < clusters; number++) {
            ClusterId cluster = new ClusterId("c" + number);
            ScriptedAgent standby = new ScriptedAgent(cluster, 2);
            standbys.add(standby);
            read(view(
                    cluster,
                    new ClusterView.Reign(new Term(1), first.node, ScriptedAgent.SYSTEM, null),
                    new ScriptedAgent(cluster, 1),
                    standby));
        }
        return standbys;
    }

    @Test
    void oneMarkerProvesTheSilenceOfManyClusters() {
        run(Duration.ofSeconds(4), registerMany(SEVERAL_TURNS).toArray(ScriptedAgent[]::new));

        assertThat(run.views())
                .hasSize(SEVERAL_TURNS)
                .allMatch(view ->
                        run.stateOf(view.cluster()).orElseThrow().evidence().isSilenceProven(first.node));
        assertThat(log.markers).isBetween(1L, 6L);
    }

    @Test
    void quietClusterIsRarelyDecidedButFailsOverOnTime() {
        registerBoth();
        run(Duration.ofMinutes(2), first, second);
        Duration interval = DecisionTriggers.interval(
                run.stateOf(ORDERS).orElseThrow(), World.RULES, Duration.ofMinutes(2), moment);
        assertThat(interval).isEqualTo(Duration.ofSeconds(10));
        assertThat(DecisionTriggers.isChange(run.stateOf(ORDERS).orElseThrow(), second.beat(), moment))
                .isFalse();

        read(first.beat());
        run(Duration.ofMillis(2_800), second);
        assertThat(log.decisions).noneMatch(Decision.Freeze.class::isInstance);
        run(Duration.ofMillis(50), second);
        assertThat(log.decisions).anyMatch(Decision.Freeze.class::isInstance);
    }

    @Test
    void silentStandbyOfQuietClusterStopsBeingElectableOnTime() {
        registerBoth();
        run(Duration.ofMinutes(2), first, second);
        run(Duration.ofMillis(6_500), first);

        assertThat(isSecondElectable()).isFalse();
    }

    private void crashFirst() {
        first.crash();
        read(first.beat());
        run(Duration.ofMillis(100), second);
        read(promiseOfSecond());
        run(Duration.ofMillis(100), second);
    }

    private long freezes() {
        return log.decisions.stream().filter(Decision.Freeze.class::isInstance).count();
    }

    /// Lets the next transaction take six seconds, and continues for half a second.
    private void runWithSlowTransaction() {
        log.stalled = true;
        run(Duration.ofSeconds(6), first, second);
        log.stalled = false;
        run(Duration.ofMillis(500), first, second);
    }

    @Test
    void slowTransactionLeavesAgentsTheFullTimeToRespond() {
        registerBoth();
        run(Duration.ofSeconds(1), first, second);

        first.crash();
        runWithSlowTransaction();
        assertThat(freezes()).isEqualTo(1);
        run(Duration.ofSeconds(1), first, second);
        assertThat(freezes()).isEqualTo(2);

        read(promiseOfSecond());
        runWithSlowTransaction();
        assertThat(promotions()).isEqualTo(1);
        run(Duration.ofSeconds(5), first, second);
        assertThat(promotions()).isEqualTo(2);
    }

    @Test
    void irregularHeartbeatsShowWhenThePrimaryLastAcceptedWrites() {
        registerBoth();
        for (int beat = 0; beat < 3; beat++) {
            read(first.beat());
            moment = moment.plus(Duration.ofMillis(300));
        }

        assertThat(run.stateOf(ORDERS)
                        .orElseThrow()
                        .evidence()
                        .of(first.node)
                        .lastHeartbeat()
                        .orElseThrow()
                        .writes()
                        .lastWritableBefore(new Term(2)))
                .isPresent();
    }

    @Test
    void deferredFailoverReportsTheOutageWithoutTheDeferral() {
        registerBoth();
        ScriptedAgent[] reporting = Stream.concat(Stream.of(first, second), registerMany(BUSY).stream())
                .toArray(ScriptedAgent[]::new);
        run(Duration.ofSeconds(10), reporting);
        crashFirst();
        second.promotedBefore();
        second.term = new Term(2);

        run(Duration.ofSeconds(5), reporting);
        assertThat(run.stateOf(ORDERS).orElseThrow().view().phase()).isInstanceOf(Phase.Promoting.class);
        run(Duration.ofSeconds(35), reporting);

        assertThat(log.events)
                .filteredOn(event -> event.subject().kind().equals(EventKind.FAILOVER_PROMOTE.wireName()))
                .singleElement()
                .satisfies(event -> assertThat(event.outcome().data().get("promoted_ms"))
                        .asLong()
                        .isLessThan(2_000));
    }

    private boolean isSecondElectable() {
        return run.stateOf(ORDERS)
                .orElseThrow()
                .view()
                .member(second.node)
                .orElseThrow()
                .electable();
    }

    @Test
    void maintenanceYieldsToManyElectionsForALimitedTime() {
        registerBoth();
        ScriptedAgent[] reporting =
                Stream.concat(Stream.of(first), registerMany(BUSY).stream()).toArray(ScriptedAgent[]::new);

        run(Duration.ofSeconds(15), reporting);
        assertThat(isSecondElectable()).isTrue();

        run(Duration.ofSeconds(25), reporting);
        assertThat(isSecondElectable()).isFalse();
    }

    @Test
    void crashIsDecidedAtOnceDuringManyElections() {
        registerBoth();
        run(
                Duration.ofSeconds(10),
                Stream.concat(Stream.of(first, second), registerMany(SEVERAL_TURNS).stream())
                        .toArray(ScriptedAgent[]::new));

        crashFirst();

        assertThat(promotions()).isEqualTo(1);
    }

    @Test
    void fleetWhoseAgentsHaveNotReconnectedGetsNoElectionsAtFirst() {
        registerMany(BUSY);

        run(Duration.ofSeconds(25));
        assertThat(log.decisions).noneMatch(Decision.Freeze.class::isInstance);

        run(Duration.ofMinutes(2));
        assertThat(run.views()).allMatch(view -> view.phase() instanceof Phase.Freezing);
    }

    @Test
    void claimAfterKafkaStallDoesNotReportTheStandbyAsDown() {
        registerBoth();
        run(Duration.ofSeconds(10), first, second);
        for (int step = 0; step < 400; step++) {
            turn(Duration.ofMillis(50));
            log.inbound.clear();
        }

        long version = run.stateOf(ORDERS).orElseThrow().view().version();
        log.inbound.add(new Inbound.DecisionIn(
                0, new Decision.Claim(ORDERS, version, new Term(1), first.node, "nonce", null), Instant.EPOCH));
        run(Duration.ofMillis(500));
        run(Duration.ofSeconds(10), first, second);

        assertThat(log.events).noneMatch(event -> event.subject().kind().equals(EventKind.STANDBY_FAILURE.wireName()));
    }

    @Test
    void gapThatTheBacklogExplainsDoesNotRestartTheSilence() {
        registerBoth();
        run(Duration.ofSeconds(10), first, second);

        log.lag = Duration.ofSeconds(1);
        run(Duration.ofMillis(1_500));
        run(Duration.ofMillis(1_500), second);

        assertThat(run.stateOf(ORDERS).orElseThrow().evidence().isSilenceProven(first.node))
                .isTrue();
    }

    private static ClusterEvent explanationEvent(int number) {
        Explanation explanation = new Explanation(
                Instant.EPOCH.plusSeconds(number),
                new Explanation.Decided(
                        Explanation.Kind.REFUSED,
                        Reason.PRIMARY_SILENT,
                        Reason.PAUSED,
                        new Explanation.Change(new Term(1), new NodeId(1), null, null),
                        "number " + number),
                List.of(),
                List.of(),
                Map.of());
        return new ClusterEvent(
                "e" + number,
                explanation.at(),
                ORDERS,
                new ClusterEvent.Subject(EventKind.DECISION_EXPLAINED.wireName(), null, new Term(1), null),
                new ClusterEvent.Outcome(
                        true,
                        Severity.INFO,
                        "",
                        Map.of(
                                Explanation.IN_EVENT,
                                new String(JsonCodec.write(explanation), StandardCharsets.UTF_8))));
    }

    @Test
    void keepsLatestExplanationsNewestFirstWithoutDuplicates() {
        for (int number = 1; number <= 25; number++) {
            run.read(new Inbound.EventIn(explanationEvent(number)), moment);
            run.read(new Inbound.EventIn(explanationEvent(number)), moment);
        }
        assertThat(explanations.of(ORDERS))
                .hasSize(20)
                .extracting(one -> one.decided().summary())
                .startsWith("number 25", "number 24")
                .endsWith("number 6");
        assertThat(explanations.of(BROKEN)).isEmpty();
    }
}
