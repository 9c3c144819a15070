package io.pgbaton.fleet.bench;

import io.pgbaton.fleet.client.Median;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/// The write gaps of the first and the fifth fault after startup, over all rounds of one fault type. `missed` lists
/// the targets for an idle machine that were not met.
public record ColdRow(
        String fault,
        int rounds,
        long firstMedianMillis,
        long firstLongestMillis,
        long fifthMedianMillis,
        long fifthLongestMillis,
        long promotionMedianMillis,
        Map<String, Long> firstPhases,
        Map<String, Long> fifthPhases,
        long lost,
        List<String> missed)
        implements ColdTableRow {

    public static final List<String> HEADINGS = List.of(
            "Fault",
            "First: median",
            "max",
            "Fifth: median",
            "max",
            "pg_promote alone",
            "First: frozen, answered, decided, promoted",
            "Fifth",
            "Rows lost",
            "");

    private static final double MAX_FIRST_TO_FIFTH_RATIO = 1.2;

    public ColdRow {
        missed = List.copyOf(missed);
    }

    public static ColdRow of(ColdFault fault, List<ColdRound> rounds) {
        List<ColdRound.FaultImpact> firsts =
                rounds.stream().map(ColdRound::first).toList();
        List<ColdRound.FaultImpact> fifths =
                rounds.stream().map(ColdRound::fifth).toList();
        long first = Median.of(gaps(firsts));
        long fifth = Median.of(gaps(fifths));
        return new ColdRow(
                fault.label(),
                rounds.size(),
                first,
                Collections.max(gaps(firsts)),
                fifth,
                Collections.max(gaps(fifths)),
                Median.of(rounds.stream().map(ColdRound::promotionMillis).toList()),
                ColdRound.phases(firsts),
                ColdRound.phases(fifths),
                rounds.stream().mapToLong(ColdRound::lost).sum(),
                missed(fault, first, fifth));
    }

    private static List<Long> gaps(List<ColdRound.FaultImpact> impacts) {
        return impacts.stream().map(ColdRound.FaultImpact::gapMillis).toList();
    }

    private static List<String> missed(ColdFault fault, long first, long fifth) {
        List<String> missed = new ArrayList<>();
        if (first > fault.targetMillis()) {
            missed.add(String.format(
                    Locale.ROOT, "the first took %,d ms, expected at most %,d ms", first, fault.targetMillis()));
        }
        if (first > MAX_FIRST_TO_FIFTH_RATIO * fifth) {
            missed.add(String.format(
                    Locale.ROOT,
                    "the first took %.2f times as long as the fifth, expected at most %.1f times",
                    (double) first / Math.max(1, fifth),
                    MAX_FIRST_TO_FIFTH_RATIO));
        }
        return missed;
    }

    @Override
    public List<String> cells() {
        return List.of(
                fault,
                millis(firstMedianMillis),
                millis(firstLongestMillis),
                millis(fifthMedianMillis),
                millis(fifthLongestMillis),
                millis(promotionMedianMillis),
                steps(firstPhases),
                steps(fifthPhases),
                Long.toString(lost),
                missed.isEmpty() ? "passed" : "missed");
    }

    private static String steps(Map<String, Long> phases) {
        Function<String, String> step = name -> phases.containsKey(name) ? String.valueOf(phases.get(name)) : "–";
        return step.apply("frozen") + ", " + step.apply("answered") + ", " + step.apply("decided") + ", "
                + step.apply("promoted");
    }

    private static String millis(long millis) {
        return String.format(Locale.ROOT, "%,d ms", millis);
    }
}
