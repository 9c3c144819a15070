package io.pgbaton.failover.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.failover.decide.state.ClusterState;
import io.pgbaton.failover.decide.state.DecisionTime;
import io.pgbaton.failover.decide.state.FailoverEvent;
import io.pgbaton.failover.decide.state.OperationIndex;
import io.pgbaton.failover.decide.state.PrimarySilence;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.evidence.MonotonicTime;
import io.pgbaton.failover.script.ScriptedAgent;
import io.pgbaton.failover.script.World;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Rules F1a and O1. Kafka stalls from second 1 to second 20.
class SilenceAfterStallTest {

    private static final ClusterId ORDERS = new ClusterId("orders");
    private static final Duration LEASE = World.RULES.silenceTimeout();

    private final ScriptedAgent primary = new ScriptedAgent(ORDERS, 1);
    private final ScriptedAgent second = new ScriptedAgent(ORDERS, 2);
    private final ScriptedAgent third = new ScriptedAgent(ORDERS, 3);
    private final Heartbeat.Sight lost = new Heartbeat.Sight(primary.node, null);
    private final StallSample sample = new StallSample(100, at(1));
    private final ClusterRun run =
            new ClusterRun(0, ClusterState.unknown(ORDERS, at(0)), new DecisionSchedule(), new Source());

    private final class Source implements RecordSource {
        @Override
        public Optional<StallSample> sampleBeforeStall(int partition) {
            return Optional.of(sample);
        }

        @Override
        public List<Inbound> poll(Duration timeout) {
            return List.of();
        }

        @Override
        public boolean isCaughtUp() {
            return true;
        }

        @Override
        public long decisionsReadTo(int partition) {
            return 0;
        }

        @Override
        public OptionalLong decisionsEnd(int partition) {
            return OptionalLong.empty();
        }
    }

    @BeforeEach
    void register() {
        ClusterView view = new ClusterView(
                ORDERS,
                1,
                new ClusterView.Reign(new Term(1), primary.node, ScriptedAgent.SYSTEM, null),
                new Phase.Steady(),
                Stream.of(primary, second, third)
                        .map(agent -> new ClusterView.Member(agent.node, agent.profile, true, null))
                        .toList(),
                ClusterPolicy.NONE.with(new ClusterPolicy.Lease(30_000, List.of(), false, 0)));
        run.read(new Decision.ViewChanged(view, 0, Reason.PROMOTED, "registered"), Instant.EPOCH, at(0));
    }

    @Test
    void stallIsNoExcuseOnceAMajorityHasLostContact() {
        report(primary, null, 1);
        report(second, lost, 20);
        assertThat(silenceAt(20)).isZero();

        report(third, new Heartbeat.Sight(primary.node, 18_000L), 21);
        assertThat(silenceAt(21)).hasSeconds(20);
        assertThat(run.state().evidence().silence(new NodeId(4), at(21))).hasSeconds(1);
    }

    /// An election grants extra time only to a primary that does not count as reporting (rule F5a).
    @Test
    void isolatedPrimaryDoesNotCountAsReporting() {
        report(primary, null, 1);
        loseContact();
        Situation situation =
                new Situation(run.state(), World.RULES, new DecisionTime(at(21), Instant.EPOCH), new OperationIndex());
        assertThat(situation.isReporting(primary.node)).isFalse();
        assertThat(situation.isReporting(second.node)).isTrue();
    }

    @Test
    void stallExcusesAPrimaryWhoseAgentResponds() {
        report(primary, null, 1);
        report(second, lost, 20);
        report(third, new Heartbeat.Sight(primary.node, 400L), 20);
        assertThat(silenceAt(21)).hasSeconds(1);
    }

    @Test
    void reportAboutAnotherNodeOrFromBeforeTheStallDoesNotCount() {
        report(primary, null, 1);
        report(third, lost, 1);
        report(second, lost, 20);
        assertThat(silenceAt(20)).isZero();

        report(third, new Heartbeat.Sight(second.node, null), 20);
        assertThat(silenceAt(20)).isZero();
    }

    @Test
    void stallOfTheServiceItselfAlwaysRestartsTheSilence() {
        report(primary, null, 1);
        run.read(new FailoverEvent.CaughtUp(), at(20));
        loseContact();
        assertThat(silenceAt(21)).hasSeconds(1);
    }

    @Test
    void eachHeartbeatAfterTheSampleCanAddOneLease() {
        sample.count(primary.beat(), 99);
        sample.count(primary.beat(), 100);
        sample.count(second.beat(), 101);
        sample.count(primary.beat(), 102);
        takeOver();
        assertThat(silenceAt(21)).isEqualTo(Duration.ofSeconds(20).minus(LEASE.multipliedBy(2)));
    }

    @Test
    void manyHeartbeatsAfterTheSampleCountAsARenewalAtTheTakeover() {
        Stream.generate(primary::beat).limit(50).forEach(heartbeat -> sample.count(heartbeat, 100));
        takeOver();
        assertThat(silenceAt(21)).hasSeconds(1);
    }

    @Test
    void heartbeatsCanExtendAClaimFromAfterTheSample() {
        Decision.Claim claim = new Decision.Claim(ORDERS, 1, new Term(1), primary.node, "nonce", null);
        run.read(new FailoverEvent.DecisionRead(claim), at(11));
        sample.count(primary.beat(), 100);
        takeOver();
        assertThat(silenceAt(21)).isEqualTo(Duration.ofSeconds(10).minus(LEASE));
    }

    @Test
    void heartbeatsCanExtendAClaimThatWasDiscardedWithAnEarlierOwnership() {
        run.released(at(11));
        sample.count(primary.beat(), 100);
        takeOver();
        assertThat(silenceAt(21)).isEqualTo(Duration.ofSeconds(10).minus(LEASE));
    }

    @Test
    void heartbeatThatKafkaHeldBackAddsAtMostOneLease() {
        report(primary, null, 1);
        report(primary, null, 20);
        assertThat(silenceAt(20)).isZero();

        loseContact();
        assertThat(silenceAt(21)).isEqualTo(Duration.ofSeconds(20).minus(LEASE));
    }

    @Test
    void heartbeatThatKafkaHeldBackAddsToThoseCountedInATakeover() {
        sample.count(primary.beat(), 100);
        takeOver();
        report(primary, null, 20);
        assertThat(silenceAt(21)).isEqualTo(Duration.ofSeconds(20).minus(LEASE.multipliedBy(2)));
    }

    @Test
    void heartbeatThatKafkaHeldBackCanExtendAClaim() {
        report(primary, null, 1);
        Decision.Claim claim = new Decision.Claim(ORDERS, 1, new Term(1), primary.node, "nonce", null);
        run.read(new FailoverEvent.DecisionRead(claim), at(18));
        report(primary, null, 20);
        loseContact();
        assertThat(silenceAt(21)).hasSeconds(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void secondHeartbeatAfterTheStallRestartsTheSilence(boolean reordered) {
        report(primary, null, 1);
        List<Heartbeat> sent = List.of(primary.beat(), primary.beat());
        (reordered ? sent.reversed() : sent).forEach(each -> run.read(new FailoverEvent.ReportRead(each), at(20)));
        loseContact();
        assertThat(silenceAt(21)).hasSeconds(1);
    }

    private void takeOver() {
        run.takenOver(World.RULES, at(20));
        assertThat(silenceAt(20)).isZero();
        loseContact();
    }

    private void loseContact() {
        report(second, lost, 20);
        report(third, lost, 20);
    }

    private void report(ScriptedAgent agent, Heartbeat.@Nullable Sight sight, int time) {
        Heartbeat beat = agent.beat();
        run.read(
                new FailoverEvent.ReportRead(
                        new Heartbeat(ORDERS, agent.node, beat.beat(), beat.standing(), beat.server(), sight)),
                at(time));
    }

    private Duration silenceAt(int time) {
        return PrimarySilence.of(run.state(), World.RULES, at(time));
    }

    private static MonotonicTime at(int seconds) {
        return new MonotonicTime(Duration.ofSeconds(seconds).toNanos());
    }
}
