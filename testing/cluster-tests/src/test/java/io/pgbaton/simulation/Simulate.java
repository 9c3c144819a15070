package io.pgbaton.simulation;

import io.pgbaton.simulation.faults.Drill;
import io.pgbaton.simulation.faults.Mutation;
import io.pgbaton.simulation.faults.MutationCase;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// The program behind `./bench simulate`. It runs random walks, or measures how quickly each missing rule is
/// detected.
public final class Simulate {

    private static final String USAGE = """
            Usage: ./bench simulate [--seeds N] [--from S] [--drill NAME] [--without RULE] [--tell] [--mutations]
            Simulates one cluster per seed with random faults, and checks the invariants after every event.

              --seeds N       number of seeds (default: 200)
              --from S        first seed (default: 1)
              --drill NAME    run this fixed sequence of faults instead of random faults
              --without RULE  disable this rule
              --tell          print a trace of every event
              --mutations     disable each rule in turn and search for a seed that detects it
            """;

    private long seeds = 200;
    private long from = 1;
    private Optional<Drill> drill = Optional.empty();
    private final Set<Mutation> without = EnumSet.noneOf(Mutation.class);
    private boolean tracing;
    private boolean mutations;

    private Simulate() {}

    public static void main(String[] arguments) {
        Simulate simulate = new Simulate();
        try {
            simulate.read(List.of(arguments));
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.err.print(USAGE);
            System.exit(2);
        }
        System.exit(simulate.mutations ? simulate.find() : simulate.walk());
    }

    private void read(List<String> arguments) {
        for (int at = 0; at < arguments.size(); at++) {
            String option = arguments.get(at);
            switch (option) {
                case "--seeds" -> seeds = Long.parseLong(value(arguments, ++at));
                case "--from" -> from = Long.parseLong(value(arguments, ++at));
                case "--drill" -> drill = Optional.of(Drill.valueOf(value(arguments, ++at)));
                case "--without" -> without.add(Mutation.valueOf(value(arguments, ++at)));
                case "--tell" -> tracing = true;
                case "--mutations" -> mutations = true;
                case "--help", "-h" -> {
                    System.out.print(USAGE);
                    System.exit(0);
                }
                default -> throw new IllegalArgumentException("Unknown option " + option);
            }
        }
    }

    private static String value(List<String> arguments, int at) {
        if (at >= arguments.size()) {
            throw new IllegalArgumentException(arguments.getLast() + " requires a value");
        }
        return arguments.get(at);
    }

    private int walk() {
        Totals totals = new Totals();
        for (long seed = from; seed < from + seeds; seed++) {
            RandomWalk.Outcome outcome = new RandomWalk(seed, drill, without, tracing).run();
            outcome.trace().forEach(System.out::println);
            if (!outcome.passed()) {
                System.out.println("seed " + seed + ": " + outcome.violation());
                System.out.println("  replay it with " + replay(seed));
            }
            totals.add(outcome);
        }
        totals.print();
        return totals.failed == 0 ? 0 : 1;
    }

    private String replay(long seed) {
        StringBuilder command = new StringBuilder(Seeds.replay(seed));
        drill.ifPresent(name -> command.append(" --drill ").append(name));
        without.forEach(rule -> command.append(" --without ").append(rule));
        return command.toString();
    }

    private static final class Totals {
        private final long startNanos = System.nanoTime();
        private final Map<String, Integer> faults = new TreeMap<>();
        private long walks;
        private long failed;
        private long events;
        private long commits;
        private long confirmations;
        private long promotions;
        private long lost;
        private long lossy;
        private Duration simulated = Duration.ZERO;

        void add(RandomWalk.Outcome outcome) {
            walks++;
            events += outcome.events();
            commits += outcome.commits();
            confirmations += outcome.confirmations();
            promotions += outcome.promotions();
            lost += outcome.lostCommits();
            lossy += outcome.lossyPromotions();
            simulated = simulated.plus(outcome.simulated());
            outcome.faults().forEach((fault, times) -> faults.merge(fault, times, Integer::sum));
            if (!outcome.passed()) {
                failed++;
            }
        }

        void print() {
            double seconds = (System.nanoTime() - startNanos) / 1e9;
            System.out.printf(
                    Locale.ROOT,
                    "%d seeds in %.1f s: %.1f seeds/s; %d steps: %.0f steps/s; %d s simulated%n",
                    walks,
                    seconds,
                    walks / seconds,
                    events,
                    events / seconds,
                    simulated.toSeconds());
            System.out.printf(
                    Locale.ROOT,
                    "%d promotions; %d commits, %d of them confirmed by standbys; %d seeds failed%n",
                    promotions,
                    commits,
                    confirmations,
                    failed);
            System.out.printf(Locale.ROOT, "%d acknowledged commits lost in %d promotions%n", lost, lossy);
            faults.forEach((fault, times) -> System.out.printf(Locale.ROOT, "  %-20s %6d%n", fault, times));
        }
    }

    private int find() {
        int missed = 0;
        for (MutationCase mutation : MutationCase.ALL) {
            long startNanos = System.nanoTime();
            Optional<RandomWalk.Outcome> found = new MutationSearch(mutation).find();
            double seconds = (System.nanoTime() - startNanos) / 1e9;
            missed += found.isEmpty() ? 1 : 0;
            System.out.printf(
                    Locale.ROOT,
                    "%-50s %s (%.1f s)%n",
                    mutation,
                    found.map(outcome -> "found with seed " + outcome.seed() + ": " + outcome.violation())
                            .orElse("NOT FOUND within " + mutation.seeds() + " seeds"),
                    seconds);
        }
        return missed == 0 ? 0 : 1;
    }
}
