package io.pgbaton.agent.peer;

import io.pgbaton.contracts.id.Boot;
import io.pgbaton.contracts.id.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Detects replayed grant requests (rule L2). Replaying a signed request could otherwise keep the standbys of a
/// dead primary from promising. The state is in memory, so after a restart one old request can be accepted again,
/// for one lease length, until a request from a newer agent process arrives.
public final class GrantRequests {

    /// Requests can arrive out of order, but only a few are in flight at a time.
    private static final int WINDOW = Long.SIZE;

    private final Map<Run, Heard> heard = new HashMap<>();

    private record Run(NodeId from, String installation) {}

    /// A sliding window. `seen` has one bit for each recent sequence number up to `highest`.
    private record Heard(long start, long highest, long seen) {

        static Heard first(long start, long number) {
            return new Heard(start, number, 1);
        }

        boolean has(long number) {
            long behind = highest - number;
            return behind >= WINDOW || (behind >= 0 && (seen >> behind & 1) == 1);
        }

        Heard with(long number) {
            long ahead = number - highest;
            if (ahead <= 0) {
                return new Heard(start, highest, seen | 1L << -ahead);
            }
            return new Heard(start, number, (ahead >= WINDOW ? 0 : seen << ahead) | 1);
        }
    }

    /// Records the request and returns false if it is a replay.
    public synchronized boolean isNew(GrantMessage.Asked asked) {
        Optional<Boot> boot = Optional.ofNullable(asked.boot()).flatMap(Boot::of);
        if (boot.isEmpty()) {
            return heard.keySet().stream().noneMatch(run -> run.from().equals(asked.from()));
        }
        Run run = new Run(asked.from(), boot.get().installation());
        long start = boot.get().start();
        Heard before = heard.get(run);
        if (before == null || before.start() < start) {
            heard.put(run, Heard.first(start, asked.number()));
            return true;
        }
        if (before.start() > start || before.has(asked.number())) {
            return false;
        }
        heard.put(run, before.with(asked.number()));
        return true;
    }
}
