package io.pgbaton.fleet.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// The write downtime that certificates, signatures and TLS add, as the medians of an insecure and a secured fleet.
public record SecurityCost(String fault, long insecureMillis, long secureMillis, String aim) {

    private static final List<String> HEADINGS =
            List.of("Security overhead", "Insecure", "Secured", "Ratio", "Difference", "Target");

    public static SecurityCost of(FailoverRow without, FailoverRow with, String aim) {
        return new SecurityCost(with.fault(), without.gapMedianMillis(), with.gapMedianMillis(), aim);
    }

    public static SecurityCost of(SwitchoverRow without, SwitchoverRow with) {
        return new SecurityCost(
                "switchover, " + with.client(), without.gapMedianMillis(), with.gapMedianMillis(), "at most 1.1 times");
    }

    /// Compares the first and the fifth fault after startup.
    public static List<SecurityCost> ofCold(List<ColdTableRow> without, List<ColdTableRow> with) {
        List<SecurityCost> costs = new ArrayList<>();
        for (ColdTableRow line : with) {
            for (ColdTableRow same : without) {
                if (line instanceof ColdRow secured
                        && same instanceof ColdRow insecure
                        && secured.fault().equals(insecure.fault())) {
                    costs.add(new SecurityCost(
                            secured.fault() + ", first",
                            insecure.firstMedianMillis(),
                            secured.firstMedianMillis(),
                            ""));
                    costs.add(new SecurityCost(
                            secured.fault() + ", fifth",
                            insecure.fifthMedianMillis(),
                            secured.fifthMedianMillis(),
                            ""));
                }
            }
        }
        return costs;
    }

    public double ratio() {
        return secureMillis / (double) Math.max(1, insecureMillis);
    }

    public static List<List<String>> table(List<SecurityCost> costs) {
        List<List<String>> rows = new ArrayList<>(List.of(HEADINGS));
        costs.forEach(cost -> rows.add(List.of(
                cost.fault,
                cost.insecureMillis + " ms",
                cost.secureMillis + " ms",
                String.format(Locale.ROOT, "%.2f", cost.ratio()),
                String.format(Locale.ROOT, "%+d ms", cost.secureMillis - cost.insecureMillis),
                cost.aim)));
        return rows;
    }
}
