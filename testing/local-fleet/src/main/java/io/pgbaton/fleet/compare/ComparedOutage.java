package io.pgbaton.fleet.compare;

import io.pgbaton.fleet.client.Median;
import java.util.List;
import java.util.function.ToLongFunction;

/// The effect of one kind of fault on one client, with one sample for each round.
public record ComparedOutage(String manager, String fault, String client, List<Sample> samples) {

    /// The result of one round.
    ///
    /// @param readOnly the errors of writes that reached a read-only server, which `errors` includes
    /// @param wholeMillis the time from the fault until both standbys stream
    public record Sample(long gapMillis, long errors, long readOnly, long lost, long wholeMillis) {}

    public long median(ToLongFunction<Sample> value) {
        return Median.of(samples.stream().map(value::applyAsLong).toList());
    }

    public long total(ToLongFunction<Sample> value) {
        return samples.stream().mapToLong(value).sum();
    }
}
