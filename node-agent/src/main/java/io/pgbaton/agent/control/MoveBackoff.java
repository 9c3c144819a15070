package io.pgbaton.agent.control;

import io.pgbaton.agent.decide.Move;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Exponential backoff for a move that keeps failing, from 0.5 to 30 seconds. A new view or a different move resets
/// it. Moves that fence, freeze or promote always retry quickly.
final class MoveBackoff {

    private static final long INITIAL_DELAY_MILLIS = 500;
    private static final long MAX_DELAY_MILLIS = 30_000;
    private static final long URGENT_DELAY_MILLIS = 100;
    private static final int REPORT_AFTER_FAILURES = 3;
    private static final Pattern NUMBERS = Pattern.compile("[0-9A-F]+/[0-9A-F]+|[0-9]+");

    private @Nullable Move failing;
    private long version;
    private int failures;
    private long dueAt;
    private final Set<String> reportedCauses = new HashSet<>();

    /// Returns how long `move` must wait, or zero if it is due.
    long waitMillis(Move move, long viewVersion, long now) {
        if (!isFailing(move) || viewVersion != version) {
            failing = null;
            failures = 0;
            version = viewVersion;
            return 0;
        }
        return Math.max(0, (dueAt - now) / 1_000_000);
    }

    long failed(Move move, long now) {
        failures = isFailing(move) ? failures + 1 : 1;
        failing = move;
        long wait = urgent(move)
                ? URGENT_DELAY_MILLIS
                : Math.min(MAX_DELAY_MILLIS, INITIAL_DELAY_MILLIS << Math.min(failures - 1, 10));
        dueAt = now + wait * 1_000_000;
        return wait;
    }

    /// A repeated freeze request for the same election is treated as the same move.
    private boolean isFailing(Move move) {
        return move.equals(failing)
                || (move instanceof Move.Freeze current
                        && failing instanceof Move.Freeze previous
                        && current.election().equals(previous.election()));
    }

    /// Returns how the latest failure should be reported.
    Reporting reporting() {
        return failures < REPORT_AFTER_FAILURES
                ? Reporting.WARN
                : failures == REPORT_AFTER_FAILURES ? Reporting.WARN_AND_EMIT_EVENT : Reporting.DEBUG_ONLY;
    }

    /// Returns whether this cause has not been reported yet. Each cause is reported once until
    /// [#resetReportedCauses], however often the move changes in between. WAL positions and numbers in `reason` are
    /// ignored.
    boolean isNewCause(Move move, String reason) {
        return reportedCauses.add(
                move.getClass().getSimpleName() + NUMBERS.matcher(reason).replaceAll("#"));
    }

    /// Called when the problem is resolved, or when an operator is waiting for a result.
    void resetReportedCauses() {
        reportedCauses.clear();
    }

    enum Reporting {
        WARN,
        WARN_AND_EMIT_EVENT,
        DEBUG_ONLY
    }

    void succeeded() {
        failing = null;
        failures = 0;
    }

    private static boolean urgent(Move move) {
        return switch (move) {
            case Move.Fence _, Move.Freeze _, Move.Promote _ -> true;
            case Move.Stay _, Move.Refuse _, Move.Start _, Move.Stop _, Move.Resume _, Move.Serve _ -> false;
            case Move.Adopt _, Move.Detach _, Move.Attach _, Move.Follow _, Move.Rejoin _, Move.Clone _ -> false;
        };
    }
}
