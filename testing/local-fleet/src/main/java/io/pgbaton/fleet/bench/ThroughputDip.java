package io.pgbaton.fleet.bench;

import io.pgbaton.fleet.FleetException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The effect of a fault on pgbench.
///
/// @param perSecond the transaction rate before the fault
/// @param gapMillis the longest time between two transactions
/// @param recoveredMillis the time from the fault to the start of the first second after the gap that has 90 % of
///     `perSecond`, or null if there is none
public record ThroughputDip(
        long perSecond, long gapMillis, @Nullable Long recoveredMillis) {

    /// The period before the fault that determines the earlier throughput.
    static final long REFERENCE_MILLIS = 10_000;

    private static final long SECOND = 1_000;

    /// `times` are those of the transactions in ascending order, in milliseconds relative to the fault.
    static ThroughputDip of(List<Long> times) {
        long perSecond = times.stream()
                        .filter(time -> time >= -REFERENCE_MILLIS && time < 0)
                        .count()
                * SECOND
                / REFERENCE_MILLIS;
        if (perSecond == 0 || times.getLast() <= 0) {
            throw new FleetException("pgbench did not commit both before and after the fault");
        }
        long gap = 0;
        int resumed = 0;
        for (int index = 1; index < times.size(); index++) {
            if (times.get(index) > 0 && times.get(index) - times.get(index - 1) > gap) {
                gap = times.get(index) - times.get(index - 1);
                resumed = index;
            }
        }
        int needed = (int) Math.ceilDiv(perSecond * 9, 10);
        for (int first = resumed; first + needed <= times.size(); first++) {
            if (times.get(first + needed - 1) - times.get(first) < SECOND) {
                return new ThroughputDip(perSecond, gap, times.get(first));
            }
        }
        return new ThroughputDip(perSecond, gap, null);
    }
}
