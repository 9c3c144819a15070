package io.pgbaton.fleet.demo;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The result of one failure. `gapMillis` is the longest time between two acknowledged writes, and `wholeMillis` is
/// the time until every standby was streaming again.
@JsonInclude(JsonInclude.Include.NON_NULL)
public record FailureReport(
        String title, long gapMillis, @Nullable String newPrimary, long wholeMillis, List<TimedNote> moments) {

    public FailureReport {
        moments = List.copyOf(moments);
    }
}
