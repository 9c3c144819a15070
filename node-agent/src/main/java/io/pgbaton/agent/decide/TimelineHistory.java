package io.pgbaton.agent.decide;

import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.Timeline;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The content of a timeline history file: the current timeline and the switch point of each ancestor.
public record TimelineHistory(Timeline current, Map<Timeline, Lsn> ends) {

    public TimelineHistory {
        ends = Map.copyOf(ends);
    }

    /// Parses lines of the form `parent timeline, switch point, reason`.
    public static TimelineHistory parse(Timeline current, String content) {
        Map<Timeline, Lsn> ends = new LinkedHashMap<>();
        content.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .map(line -> line.split("\\s+"))
                .filter(fields -> fields.length >= 2)
                .forEach(fields -> ends.put(new Timeline(Long.parseLong(fields[0])), Lsn.parse(fields[1])));
        return new TimelineHistory(current, ends);
    }

    public boolean has(Timeline timeline) {
        return timeline.equals(current) || ends.containsKey(timeline);
    }

    /// Returns the LSN at which `timeline` begins, or empty for the first timeline.
    public Optional<Lsn> beginOf(Timeline timeline) {
        return ends.keySet().stream()
                .filter(earlier -> earlier.compareTo(timeline) < 0)
                .max(Comparator.naturalOrder())
                .map(ends::get);
    }

    /// Returns the timeline that contains `position`.
    public Timeline timelineAt(Lsn position) {
        return ends.keySet().stream()
                .filter(timeline -> ends.getOrDefault(timeline, position).compareTo(position) > 0)
                .min(Comparator.naturalOrder())
                .orElse(current);
    }

    /// Returns the divergence of a server whose WAL ends at `end` on `timeline`, or empty if it can follow this
    /// history.
    public Optional<Divergence> divergence(Timeline timeline, Lsn end) {
        if (timeline.equals(current)) {
            return Optional.empty();
        }
        Lsn fork = ends.get(timeline);
        if (fork == null) {
            return Optional.of(new Divergence(timeline, Optional.empty(), 0));
        }
        long beyond = end.bytesAheadOf(fork);
        return beyond == 0 ? Optional.empty() : Optional.of(new Divergence(timeline, Optional.of(fork), beyond));
    }

    /// Returns the WAL up to `end` that `other` lacks, given that it does not share the timeline `unshared`. The
    /// result has no fork if the two histories have no timeline in common.
    public Divergence beyond(TimelineHistory other, Timeline unshared, Lsn end) {
        Optional<Lsn> fork = ends.keySet().stream()
                .sorted()
                .takeWhile(timeline -> timeline.compareTo(unshared) < 0
                        && other.has(timeline)
                        && beginOf(timeline).equals(other.beginOf(timeline)))
                .max(Comparator.naturalOrder())
                .flatMap(common -> Stream.of(ends, other.ends)
                        .flatMap(each -> Stream.ofNullable(each.get(common)))
                        .min(Comparator.naturalOrder()));
        return new Divergence(current, fork, fork.map(end::bytesAheadOf).orElse(0L));
    }

    /// `fork` is where the histories diverge, or empty if this history does not contain the timeline. `bytes` is
    /// the WAL beyond it.
    public record Divergence(Timeline timeline, Optional<Lsn> fork, long bytes) {}
}
