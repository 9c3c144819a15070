package io.pgbaton.simulation;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.decide.state.SynchronousRules;
import io.pgbaton.simulation.faults.Adoption;
import io.pgbaton.simulation.faults.AwaitedWindow;
import io.pgbaton.simulation.faults.BusyDatabase;
import io.pgbaton.simulation.faults.ClusterFeatures;
import io.pgbaton.simulation.faults.Drill;
import io.pgbaton.simulation.faults.Fault;
import io.pgbaton.simulation.faults.Faults;
import io.pgbaton.simulation.faults.ModeChanges;
import io.pgbaton.simulation.faults.Mutation;
import io.pgbaton.simulation.faults.Operator;
import io.pgbaton.simulation.faults.PrimaryLoss;
import io.pgbaton.simulation.faults.SilentSuccessor;
import io.pgbaton.simulation.faults.Standstill;
import io.pgbaton.simulation.faults.SynchronousMinimum;
import io.pgbaton.simulation.node.NodeDisk;
import io.pgbaton.simulation.runtime.SeededRandom;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// One random walk: starts a cluster, injects faults for a while, ends them, and requires the cluster to recover.
public final class RandomWalk {

    private static final long MILLION = 1_000_000L;
    private static final Duration RECOVERY = Duration.ofSeconds(150);

    private static final Set<Fault> LOST_STATE = Set.of(Fault.STATE_LOST, Fault.STATE_OLDER, Fault.DISK_REVERTED);

    private final long seed;
    private final Set<Mutation> without;
    private final boolean tracing;
    private final Optional<Drill> drill;

    public RandomWalk(long seed, Set<Mutation> without, boolean tracing) {
        this(seed, Optional.empty(), without, tracing);
    }

    /// Runs `drill`, if present, instead of random faults.
    public RandomWalk(long seed, Optional<Drill> drill, Set<Mutation> without, boolean tracing) {
        this.drill = drill;
        this.seed = seed;
        this.without = Set.copyOf(without);
        this.tracing = tracing;
    }

    /// The result of a walk. `violation` is empty if it passed, and `trace` is empty unless tracing was enabled.
    public record Outcome(
            long seed,
            String violation,
            long events,
            Duration simulated,
            long commits,
            long confirmations,
            long promotions,
            long lostCommits,
            long lossyPromotions,
            Map<String, Integer> faults,
            List<String> trace) {
        public boolean passed() {
            return violation.isEmpty();
        }
    }

    public Outcome run() {
        SeededRandom shape = new SeededRandom(seed);
        SimulatedCluster cluster = SimulatedCluster.of(
                new SimulationSettings((int) shape.between(1, 3), shape.percent(50) ? 2 : 1, seed, without, tracing));
        Set<Fault> enabled = enabledFaults(shape);
        Faults faults = new Faults(cluster, enabled);
        String wrong = "";
        try {
            if (drill.isEmpty() && seed % 13 == 0) {
                new Adoption(cluster).run();
            } else {
                cluster.begin();
            }
            if (drill.isEmpty() && seed % 3 == 0) {
                cluster.addWitness();
            }
            if (drill.isEmpty() && seed % 11 < 2) {
                SimulatedHost host = shape.of(List.copyOf(cluster.hosts()));
                host.disk().earlierRelease = true;
                host.agent().program().kill();
                cluster.run(Duration.ofSeconds(4));
            }
            awaitSynchronousSet(cluster);
            if (drill.isPresent()) {
                drill.get().run(cluster);
            } else {
                injectFaults(cluster, faults::injectOne, shape);
            }
            faults.end();
            recover(cluster);
            if (drill.isEmpty() && seed % 7 >= 2) {
                load(cluster, faults, shape);
            }
            // the operator waits for the response to each request, which a loss of Kafka's data would discard
            if (drill.isEmpty() && seed % 7 < 3 && !enabled.contains(Fault.KAFKA_DATA_LOST)) {
                operate(cluster, faults, shape);
            }
            if (drill.isEmpty()) {
                combineFeatures(cluster, faults, shape);
                changeModes(cluster, faults);
                standStill(cluster);
                lowerMinimum(cluster, faults, shape);
            }
            // a restored view can predate the window
            if (drill.isEmpty() && seed % 6 == 0 && !enabled.contains(Fault.KAFKA_DATA_LOST) && cluster.isHealthy()) {
                awaitWindow(cluster, faults, shape);
            }
            if (drill.isEmpty() && seed % 4 == 2 && cluster.isHealthy()) {
                new SilentSuccessor(cluster).run();
                recover(cluster);
            }
        } catch (Violation violation) {
            wrong = String.valueOf(violation.getMessage());
        }
        return new Outcome(
                seed,
                wrong,
                cluster.scheduler().executed(),
                Duration.ofNanos(cluster.scheduler().now()),
                cluster.invariants().commits(),
                cluster.invariants().confirmations(),
                cluster.invariants().promotions(),
                cluster.invariants().lostCommits(),
                cluster.invariants().lossyPromotions(),
                Map.copyOf(faults.injected()),
                cluster.invariants().traceLines());
    }

    /// The synchronous set is established after the standbys have streamed for a few seconds.
    private static void awaitSynchronousSet(SimulatedCluster cluster) {
        if (cluster.settings().options().synchronous().defaultRule().mode() != SynchronousRules.Mode.OFF) {
            cluster.reaches(
                    each -> each.view()
                            .policy()
                            .commitsWaitFor()
                            .filter(set ->
                                    set.standbys().size() == each.settings().standbys())
                            .isPresent(),
                    Duration.ofSeconds(20));
        }
    }

    /// Each walk uses only a few kinds of fault, because too many mask each other.
    private static Set<Fault> enabledFaults(SeededRandom shape) {
        List<Fault> all = List.of(Fault.values());
        Set<Fault> enabledFaults = EnumSet.noneOf(Fault.class);
        long kinds = shape.percent(20) ? all.size() : shape.between(2, 8);
        while (enabledFaults.size() < kinds) {
            enabledFaults.add(shape.of(all));
        }
        if (shape.percent(50)) {
            enabledFaults.add(Fault.AMBUSH);
        }
        // with the log and the state directories both lost, no copy of the view need be left (rule O6)
        if (!Collections.disjoint(enabledFaults, LOST_STATE)) {
            enabledFaults.removeAll(shape.percent(50) ? Set.of(Fault.KAFKA_DATA_LOST) : lostState(enabledFaults));
        }
        // not covered: records of the lost log that are replayed into the new one while their signatures are fresh
        if (enabledFaults.contains(Fault.KAFKA_DATA_LOST)) {
            enabledFaults.remove(Fault.STRANGER_WRITES);
        }
        return enabledFaults;
    }

    private static Set<Fault> lostState(Set<Fault> enabledFaults) {
        return enabledFaults.contains(Fault.KAFKA_DATA_LOST) ? LOST_STATE : Set.of();
    }

    /// Another round of faults, under a bulk load.
    private void load(SimulatedCluster cluster, Faults faults, SeededRandom shape) {
        BusyDatabase database = new BusyDatabase(cluster, faults);
        awaitSynchronousSet(cluster);
        database.start();
        Runnable turn = () -> {
            if (shape.percent(60)) {
                database.injectOne();
            } else {
                faults.injectOne();
            }
        };
        injectFaults(cluster, turn, shape);
        faults.end();
        recover(cluster);
        database.stop();
    }

    /// Another round of faults, during which an operator restarts, restores, upgrades and removes the cluster.
    private void operate(SimulatedCluster cluster, Faults faults, SeededRandom shape) {
        Operator operator = new Operator(cluster);
        Runnable turn = () -> {
            if (shape.percent(30)) {
                operator.startOne();
            } else {
                faults.injectOne();
            }
        };
        injectFaults(cluster, turn, shape);
        faults.end();
        operator.finish();
        recover(cluster);
    }

    /// Turns on further features, may run another round of faults with them, and then loses the primary.
    private void combineFeatures(SimulatedCluster cluster, Faults faults, SeededRandom shape) {
        if (!cluster.isHealthy()) {
            return;
        }
        ClusterFeatures features = new ClusterFeatures(cluster, faults);
        features.shuffle();
        if (shape.percent(30)) {
            injectFaults(cluster, faults::injectOne, shape);
            faults.end();
            recover(cluster);
            cluster.run(Duration.ofSeconds(15));
        }
        if (cluster.isHealthy()) {
            new PrimaryLoss(cluster, features).run();
            recover(cluster);
        }
    }

    /// An agent of an earlier release cannot detach.
    private void changeModes(SimulatedCluster cluster, Faults faults) {
        boolean mayDetach =
                cluster.isHealthy() && cluster.hosts().stream().noneMatch(host -> host.disk().earlierRelease);
        if (mayDetach && seed % 4 == 1) {
            new ModeChanges(cluster, faults).runOne();
            recover(cluster);
        } else if (mayDetach && seed % 8 == 3) {
            new ModeChanges(cluster, faults).detachAfterKafkaOutages();
            recover(cluster);
        }
        if (cluster.isHealthy()) {
            new SlotReaders(cluster).check();
        }
    }

    /// Loses standbys in strict mode with a minimum of one. Faults and the loss of the primary follow.
    private void lowerMinimum(SimulatedCluster cluster, Faults faults, SeededRandom shape) {
        if (cluster.hosts().size() < 3
                || !shape.percent(30)
                || !cluster.isHealthy()
                || cluster.hosts().stream().anyMatch(host -> host.disk().earlierRelease)) {
            return;
        }
        new SynchronousMinimum(cluster, faults).loseStandbys();
        injectFaults(cluster, faults::injectOne, shape);
        faults.end();
        recover(cluster);
        cluster.run(Duration.ofSeconds(15));
        if (cluster.isHealthy()) {
            new PrimaryLoss(cluster, new ClusterFeatures(cluster, faults)).run();
            recover(cluster);
        }
    }

    private void standStill(SimulatedCluster cluster) {
        if (cluster.isHealthy()) {
            new Standstill(cluster).run();
            recover(cluster);
        }
    }

    private void awaitWindow(SimulatedCluster cluster, Faults faults, SeededRandom shape) {
        AwaitedWindow window = new AwaitedWindow(cluster, faults);
        Runnable turn = () -> {
            faults.injectOne();
            window.requireWaiting();
        };
        injectFaults(cluster, turn, shape);
        faults.end();
        recover(cluster);
        window.pass();
        recover(cluster);
    }

    private static void injectFaults(SimulatedCluster cluster, Runnable inject, SeededRandom shape) {
        long maxPauseMillis = shape.percent(50) ? 1_500 : 5_000;
        long turns = shape.between(4, 20);
        for (int turn = 0; turn < turns; turn++) {
            inject.run();
            cluster.run(Duration.ofNanos(cluster.chance().between(10 * MILLION, maxPauseMillis * MILLION)));
        }
    }

    /// Rule O6 requires an operator if the decision log is lost and no node has stored the view of the active term.
    private static boolean isLatestViewLost(SimulatedCluster cluster) {
        Term term = cluster.view().term();
        List<NodeDisk> disks = cluster.hosts().stream().map(SimulatedHost::disk).toList();
        return cluster.isLogLost()
                && disks.stream().anyMatch(disk -> disk.standing.term().equals(term))
                && disks.stream().allMatch(disk -> disk.view != null && term.isAbove(disk.view.term()));
    }

    /// Whether a standby is excused by a primary whose agent has lost its state.
    private static boolean dependsOnLostPrimary(SimulatedCluster cluster) {
        return cluster.view()
                        .primary()
                        .map(cluster::host)
                        .filter(host ->
                                !host.server().isWritable() && !host.agent().isRegistered())
                        .isPresent()
                && cluster.hosts().stream()
                        .anyMatch(host -> host.agent().terms().isExcused());
    }

    private void recover(SimulatedCluster cluster) {
        Predicate<SimulatedCluster> recovered = each -> each.isHealthy() || (each.isHalted() && drill.isPresent());
        if (!cluster.reaches(recovered, RECOVERY)
                && cluster.view().phase() instanceof Phase.Freezing freezing
                && freezing.cause() == Reason.REQUESTED_NODE_FAILED) {
            // rule F12: the administrator has to decide again
            cluster.submit(new Request.AcceptLoss(null));
            cluster.reaches(recovered, RECOVERY);
        }
        if (!recovered.test(cluster) && dependsOnLostPrimary(cluster)) {
            // rule L13: only the administrator can know that the primary is stopped
            cluster.submit(new Request.AcceptLoss(null, true));
            cluster.reaches(recovered, RECOVERY);
        }
        if (!recovered.test(cluster) && !cluster.invariants().isLastWriterIntact()) {
            // rule E1: a restored primary resumes only if the administrator accepts the loss
            cluster.submit(new Request.AcceptLoss(null));
            cluster.reaches(recovered, RECOVERY);
        }
        if (!recovered.test(cluster) && !(drill.isEmpty() && isLatestViewLost(cluster))) {
            throw new Violation(
                    "V4: not healthy " + RECOVERY.toSeconds() + " s after the last fault: " + cluster.condition());
        }
    }
}
