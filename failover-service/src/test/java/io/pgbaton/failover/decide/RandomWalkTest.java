package io.pgbaton.failover.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.script.ScriptedAgent;
import io.pgbaton.failover.script.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks the safety invariants under random faults of the agents and the service.
class RandomWalkTest {

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20})
    void hasAtMostOneWriterUnderNetworkPartitions(long seed) {
        for (long run = seed * 10; run < seed * 10 + 10; run++) {
            walkCutOff(run);
        }
    }

    /// Only leases prevent a second primary here: a disconnected node reads nothing and writes until its lease
    /// expires.
    private static void walkCutOff(long seed) {
        Random random = new Random(seed);
        World world = World.ofNodes(2 + random.nextInt(3));
        world.afterStep = () -> afterStep(world, seed);
        List<ScriptedAgent> agents = new ArrayList<>(world.agents.values());
        for (int turn = 0; turn < 40; turn++) {
            ScriptedAgent agent = agents.get(random.nextInt(agents.size()));
            switch (random.nextInt(9)) {
                case 0, 1, 2 -> agent.kafkaCut = true;
                case 3, 4 -> agent.peersCut = true;
                case 5 -> agent.crash();
                case 6 -> world.restartService();
                case 7 -> agent.lsn += agent.isPrimary() ? random.nextInt(900) : 0;
                default -> heal(agent);
            }
            world.run(Duration.ofMillis(100 + random.nextInt(3000)));
        }
        assertLog(world.log, seed);
        assertOneNodePerTerm(world.log, seed);
        agents.forEach(RandomWalkTest::heal);
        boolean recovered = world.runUntil(
                () -> agents.stream().anyMatch(agent -> world.isSteady(agent.node.value()) && agent.isPrimary()),
                Duration.ofMinutes(3));
        assertThat(recovered).as("seed %d ends in %s", seed, world.view()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20})
    void keepsInvariantsAndRecoversAfterFaultsStop(long seed) {
        Random random = new Random(seed);
        World world = World.ofNodes(3);
        world.afterStep = () -> afterStep(world, seed);
        for (int turn = 0; turn < 120; turn++) {
            injectFault(world, random);
            world.run(Duration.ofMillis(100 + random.nextInt(3000)));
        }
        assertLog(world.log, seed);
        assertOneNodePerTerm(world.log, seed);

        world.agents.values().forEach(RandomWalkTest::heal);
        world.markersPass = true;
        boolean recovered = world.runUntil(
                () -> world.agents.values().stream()
                        .anyMatch(agent -> world.isSteady(agent.node.value()) && agent.isPrimary()),
                Duration.ofMinutes(3));
        assertThat(recovered).as("seed %d ends in %s", seed, world.view()).isTrue();
    }

    private static void injectFault(World world, Random random) {
        List<ScriptedAgent> agents = new ArrayList<>(world.agents.values());
        ScriptedAgent agent = agents.get(random.nextInt(agents.size()));
        switch (random.nextInt(12)) {
            case 0 -> agent.crash();
            // a lost host takes its server down too; the guard handles a server that has lost only its agent
            case 1 -> {
                agent.crash();
                agent.silent = true;
            }
            case 2 -> agent.ignoresCommands = true;
            case 3 -> world.restartService();
            case 4 -> world.markersPass = random.nextBoolean();
            case 5 -> world.submit(new Request.Switchover(random.nextBoolean() ? agent.node : null));
            case 7 -> world.stallService(Duration.ofMillis(random.nextInt(70_000)));
            case 8 -> {
                world.kafkaDown = true;
                world.run(Duration.ofMillis(random.nextInt(70_000)));
                world.kafkaDown = false;
            }
            case 6 -> agent.lsn += agent.isPrimary() ? random.nextInt(900) : 0;
            default -> heal(agent);
        }
    }

    private static void heal(ScriptedAgent agent) {
        agent.silent = false;
        agent.ignoresCommands = false;
        agent.kafkaCut = false;
        agent.peersCut = false;
        if (agent.state != ServerState.RUNNING) {
            agent.startAsStandby();
        }
    }

    /// Scripted servers are never rewound, so the primary stays ahead of them, as a real one does.
    private static void afterStep(World world, long seed) {
        assertOneWriterAtMost(world, seed);
        for (ScriptedAgent primary : world.agents.values()) {
            if (primary.isPrimary()) {
                world.agents.values().forEach(other -> primary.lsn = Math.max(primary.lsn, other.lsn));
            }
        }
    }

    /// Runs after every step, where an AssertJ description would cost as much as the step.
    private static void assertOneWriterAtMost(World world, long seed) {
        if (world.agents.values().stream().filter(ScriptedAgent::isPrimary).count() > 1) {
            throw new AssertionError("Seed " + seed + " has several writers in " + world.view());
        }
    }

    /// Terms and versions only increase, and each view is based on the previous one.
    private static void assertLog(List<Decision> log, long seed) {
        ClusterView before = null;
        for (Decision decision : log) {
            if (decision instanceof Decision.ViewChanged change) {
                if (before != null) {
                    assertThat(change.basedOn()).as("seed %d", seed).isEqualTo(before.version());
                    assertThat(change.term().isAtLeast(before.term()))
                            .as("seed %d", seed)
                            .isTrue();
                }
                before = change.view();
            }
        }
    }

    private static void assertOneNodePerTerm(List<Decision> log, long seed) {
        Map<Term, NodeId> promoted = new HashMap<>();
        for (Decision decision : log) {
            if (decision instanceof Decision.Promote promote) {
                NodeId known = promoted.putIfAbsent(promote.term(), promote.node());
                assertThat(known == null || known.equals(promote.node()))
                        .as("term %s, seed %d", promote.term(), seed)
                        .isTrue();
            }
        }
    }
}
