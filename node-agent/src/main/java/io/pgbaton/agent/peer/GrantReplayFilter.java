package io.pgbaton.agent.peer;

import io.pgbaton.contracts.id.Boot;
import io.pgbaton.contracts.id.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Detects replayed grant requests (rule L2). Replaying a signed request could otherwise keep the standbys of a
/// dead primary from promising. The state is in memory, so after a restart one old request can be accepted again,
/// for one lease length, until a request from a newer agent process arrives.
public final class GrantReplayFilter {

    /// Requests can arrive out of order, but only a few are in flight at a time.
    private static final int WINDOW = Long.SIZE;

    private final Map<Sender, Window> windows = new HashMap<>();

    private record Sender(NodeId from, String installation) {}

    /// A sliding window. `seen` has one bit for each recent sequence number up to `highest`.
    private record Window(long start, long highest, long seen) {

        static Window first(long start, long number) {
            return new Window(start, number, 1);
        }

        boolean has(long number) {
            long behind = highest - number;
            return behind >= WINDOW || (behind >= 0 && (seen >> behind & 1) == 1);
        }

        Window with(long number) {
            long ahead = number - highest;
            if (ahead <= 0) {
                return new Window(start, highest, seen | 1L << -ahead);
            }
            return new Window(start, number, (ahead >= WINDOW ? 0 : seen << ahead) | 1);
        }
    }

    /// Records the request and returns false if it is a replay.
    public synchronized boolean isNew(GrantMessage.Request request) {
        Optional<Boot> boot = Optional.ofNullable(request.boot()).flatMap(Boot::of);
        if (boot.isEmpty()) {
            return windows.keySet().stream().noneMatch(sender -> sender.from().equals(request.from()));
        }
        Sender sender = new Sender(request.from(), boot.get().installation());
        long start = boot.get().start();
        Window before = windows.get(sender);
        if (before == null || before.start() < start) {
            windows.put(sender, Window.first(start, request.number()));
            return true;
        }
        if (before.start() > start || before.has(request.number())) {
            return false;
        }
        windows.put(sender, before.with(request.number()));
        return true;
    }
}
