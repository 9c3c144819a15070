package io.pgbaton.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.simulation.faults.DataDirectories;
import io.pgbaton.simulation.faults.DuplicateAgent;
import io.pgbaton.simulation.node.NodeDisk;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the documented guarantees, one fault at a time. After every event, at most one server is writable, each
/// term has one primary, and no command of an old term is executed.
class ScenariosTest {

    private static final Duration LEASE_AND_A_SECOND = SimulationSettings.LEASE.plusSeconds(1);
    private static final Duration SOON = Duration.ofSeconds(15);

    private static SimulatedCluster cluster(long seed) {
        return SimulatedCluster.ofOnePrimary().standbys(2).seed(seed).start();
    }

    private static Predicate<SimulatedCluster> anotherIsWritable(NodeId old) {
        return cluster -> cluster.hosts().stream()
                .anyMatch(host -> !host.node().equals(old) && host.server().isWritable());
    }

    private static List<NodeId> promoted(SimulatedCluster cluster) {
        return cluster.decisions().stream()
                .filter(Decision.Promote.class::isInstance)
                .map(decision -> ((Decision.Promote) decision).node())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void replacesIsolatedPrimaryAndRejoinsIt(long seed) {
        SimulatedCluster cluster = cluster(seed);
        NodeId old = cluster.primary();

        cluster.isolate(old);
        cluster.runUntil(anotherIsWritable(old), LEASE_AND_A_SECOND);
        assertThat(cluster.host(old).server().isWritable())
                .as("the old primary stopped first")
                .isFalse();
        cluster.run(Duration.ofSeconds(30));
        cluster.heal(old);
        cluster.runUntil(SimulatedCluster::isHealthy, SOON);

        assertThat(cluster.host(old).server().inRecovery()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void replacesLostHostWithinLeasePlusOneSecond(long seed) {
        SimulatedCluster cluster = cluster(seed);
        NodeId old = cluster.primary();

        cluster.host(old).powerOff();
        cluster.runUntil(anotherIsWritable(old), LEASE_AND_A_SECOND);
        cluster.host(old).boot();

        cluster.runUntil(SimulatedCluster::isHealthy, SOON);
        assertThat(cluster.primary()).isNotEqualTo(old);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void serverCrashOnRunningHostLosesNoCommit(long seed) {
        SimulatedCluster cluster = cluster(seed);
        SimulatedHost old = cluster.host(cluster.primary());
        cluster.run(Duration.ofSeconds(2));

        old.server().kill();
        var written = old.server().files().wal;
        cluster.runUntil(SimulatedCluster::isHealthy, SOON);

        assertThat(cluster.host(cluster.primary()).server().files().wal.contains(written))
                .as("every acknowledged commit is in the new primary's WAL")
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void survivesFiveMinuteKafkaOutage(long seed) {
        SimulatedCluster cluster = cluster(seed);
        NodeId primary = cluster.primary();
        int before = cluster.decisions().size();

        cluster.kafka().up(false);
        cluster.run(Duration.ofMinutes(5));
        assertThat(cluster.host(primary).server().isWritable()).isTrue();
        cluster.kafka().up(true);
        cluster.runUntil(SimulatedCluster::isHealthy, SOON);

        assertThat(cluster.primary()).isEqualTo(primary);
        assertThat(cluster.decisions().subList(before, cluster.decisions().size()))
                .as("no other node is promoted")
                .noneMatch(decision -> decision instanceof Decision.Promote promote
                        && !promote.node().equals(primary));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void killedAgentDoesNotStopPrimary(long seed) {
        SimulatedCluster cluster = cluster(seed);
        SimulatedHost primary = cluster.host(cluster.primary());
        int incarnation = primary.server().program().incarnation();

        for (int times = 0; times < 5; times++) {
            primary.agent().program().kill();
            cluster.run(Duration.ofSeconds(2));
        }

        cluster.runUntil(SimulatedCluster::isHealthy, SOON);
        assertThat(cluster.primary()).isEqualTo(primary.node());
        assertThat(primary.server().program().incarnation())
                .as("the server was not restarted")
                .isEqualTo(incarnation);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void switchoverCompletesAndOldPrimaryRejoins(long seed) {
        SimulatedCluster cluster = cluster(seed);
        SimulatedHost old = cluster.host(cluster.primary());

        // after a kill, the target can lack commits, and the old primary then resumes (rule F12)
        old.disk().cleanShutdownPercent = 100;
        cluster.submit(new Request.Switchover(new NodeId(3)));
        cluster.runUntil(anotherIsWritable(old.node()), SOON);
        cluster.runUntil(SimulatedCluster::isHealthy, SOON);

        assertThat(cluster.primary()).isEqualTo(new NodeId(3));
        assertThat(cluster.view().term()).isEqualTo(new Term(2));
        assertThat(promoted(cluster)).containsExactly(new NodeId(1), new NodeId(3));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void anotherServiceCompletesFailover(long seed) {
        SimulatedCluster cluster = SimulatedCluster.ofOnePrimary()
                .standbys(2)
                .services(2)
                .seed(seed)
                .start();
        NodeId old = cluster.primary();

        cluster.host(old).powerOff();
        cluster.run(Duration.ofMillis(3_050 + 10 * seed));
        cluster.services().members().stream()
                .filter(service -> service.owns())
                .forEach(owner -> owner.link().program().hostSuspended(true));

        Duration takeover =
                SimulationSettings.LEASE.plus(SimulationSettings.LEASE).plusSeconds(4);
        cluster.runUntil(anotherIsWritable(old), takeover);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void duplicateAgentOfStandbyChangesNothing(long seed) {
        SimulatedCluster cluster = cluster(seed);
        NodeId primary = cluster.primary();
        Term term = cluster.view().term();

        duplicateOf(cluster, new NodeId(2)).sendHeartbeats(cluster.scheduler().now() + SOON.toNanos());
        cluster.run(SOON);
        assertThat(cluster.view().member(new NodeId(2)).orElseThrow().electable())
                .as("the duplicate's reports do not affect n2")
                .isTrue();
        assertThat(cluster.host(primary).server().isWritable()).isTrue();
        cluster.runUntil(SimulatedCluster::isHealthy, Duration.ofSeconds(30));

        assertThat(cluster.primary()).isEqualTo(primary);
        assertThat(cluster.view().term()).isEqualTo(term);
    }

    /// Rules D2, L4: a release from an agent other than the primary's own is ignored, even if the service has just
    /// started.
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void duplicateAgentOfPrimaryCannotReleaseLease(long seed) {
        SimulatedCluster cluster = cluster(seed);
        NodeId primary = cluster.primary();
        Term term = cluster.view().term();

        DuplicateAgent.fenced(cluster.scheduler(), cluster.kafka(), primary)
                .sendHeartbeats(cluster.scheduler().now() + SOON.toNanos());
        cluster.run(SOON);

        assertThat(cluster.host(primary).server().isWritable()).isTrue();
        assertThat(cluster.view().term()).isEqualTo(term);
        assertThat(cluster.primary()).isEqualTo(primary);
    }

    /// Rule D2: a new installation manages the same server, whatever remains of the old state. No other node could
    /// become the primary.
    @ParameterizedTest
    @EnumSource
    void singleNodeBecomesPrimaryAgainAfterStateLoss(NodeDisk.Loss loss) {
        SimulatedCluster cluster =
                SimulatedCluster.ofOnePrimary().standbys(0).seed(1).start();
        SimulatedHost only = cluster.host(cluster.primary());

        only.agent().program().kill();
        only.disk().lose(loss, "new");

        cluster.runUntil(each -> each.view().term().equals(new Term(2)) && each.isHealthy(), Duration.ofSeconds(40));
    }

    @ParameterizedTest
    @EnumSource
    void electsPrimaryAfterAllNodesLostState(NodeDisk.Loss loss) {
        SimulatedCluster cluster = cluster(2);
        cluster.hosts().forEach(SimulatedHost::powerOff);
        cluster.hosts().forEach(host -> host.disk().lose(loss, "new-" + host.node()));
        cluster.run(Duration.ofSeconds(5));
        cluster.hosts().forEach(SimulatedHost::boot);

        cluster.runUntil(each -> each.view().term().isAbove(new Term(1)) && each.isHealthy(), Duration.ofSeconds(60));
    }

    /// Rules C1, C2: a false confirmation causes a split-brain, which must end when the old primary reaches Kafka.
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void primaryThatWasWronglyConfirmedStoppedFencesItself(boolean removed) {
        SimulatedCluster cluster = SimulatedCluster.ofOnePrimary().standbys(1).start();
        SimulatedHost old = cluster.host(cluster.primary());
        SimulatedHost other = cluster.host(new NodeId(2));
        other.powerOff();
        cluster.run(SOON);
        cluster.isolate(old.node());
        cluster.invariants().excuse(old.node(), Long.MAX_VALUE);
        new DataDirectories(cluster).upgrade(other);
        cluster.run(SOON);
        cluster.submit(removed ? new Request.RemoveCluster(true) : new Request.ReregisterPrimary(other.node(), true));
        cluster.runUntil(each -> !each.view().isPrimary(old.node()), SOON);
        assertThat(old.server().isWritable()).isTrue();

        cluster.heal(old.node());

        assertThat(cluster.reaches(_ -> !old.server().isWritable(), SOON)).isTrue();
        assertThat(cluster.reaches(_ -> old.server().isWritable(), SOON)).isFalse();
    }

    private static DuplicateAgent duplicateOf(SimulatedCluster cluster, NodeId node) {
        return new DuplicateAgent(cluster.scheduler(), cluster.kafka(), node, ServerState.RUNNING, Role.PRIMARY);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void nodesRejoinTogetherAfterLongOutage(long seed) {
        SimulatedCluster cluster = cluster(seed);
        SimulatedHost old = cluster.host(cluster.primary());
        SimulatedHost away = cluster.host(new NodeId(3));

        away.powerOff();
        cluster.run(Duration.ofMinutes(10));
        old.powerOff();
        cluster.runUntil(anotherIsWritable(old.node()), LEASE_AND_A_SECOND);
        cluster.run(Duration.ofMinutes(10));
        old.boot();
        away.boot();

        cluster.runUntil(SimulatedCluster::isHealthy, SOON);
        assertThat(cluster.primary()).isEqualTo(new NodeId(2));
    }
}
