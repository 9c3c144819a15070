package io.pgbaton.agent.decide;

/// Chooses the next repair for a standby: follow, rewind or clone. A repair that did not help is not repeated,
/// except for cloning, which backs off and stops after a few attempts.
public final class RepairPolicy {

    /// The last resort for a standby, as a clause for messages.
    public static final String REINIT_ADVICE = "run `pgbaton node reinit` to replace this node's data with a new copy";

    /// The delays between unsuccessful base backups. The agent stops cloning when they are used up.
    private static final long[] BACKOFF_MILLIS = {0, 10_000, 60_000, 600_000};

    /// How long to wait for a slow or unavailable archive before the WAL is considered lost. It is long, so that a
    /// restore of terabytes is not discarded lightly.
    private static final long ARCHIVE_TIMEOUT_MILLIS = 3_600_000;

    private RepairPolicy() {}

    /// The constraints on a repair. `millisSinceClone` is the time since the last base backup ended, successfully
    /// or not, or `Long.MAX_VALUE` if there was none in the current term.
    public record Options(boolean cloneAllowed, String directory, long millisSinceClone) {}

    public static Repair next(StandbyDiagnosis diagnosis, RepairAttempts tried, Options options) {
        return switch (diagnosis) {
            case StandbyDiagnosis.Compatible _ -> new Repair.Follow();
            case StandbyDiagnosis.Diverged diverged -> ofDiverged(diverged, tried, options);
            case StandbyDiagnosis.Lost lost -> clone(lost.reason(), tried, options);
            case StandbyDiagnosis.OnlyOnPrimary(var primary, String reason) ->
                new Repair.FollowPrimaryFirst(primary, reason);
            case StandbyDiagnosis.InArchive waiting -> ofArchive(waiting, tried, options);
            case StandbyDiagnosis.Inconclusive(String reason) -> new Repair.Wait(0, reason);
        };
    }

    private static Repair ofArchive(StandbyDiagnosis.InArchive waiting, RepairAttempts tried, Options options) {
        long remaining = ARCHIVE_TIMEOUT_MILLIS - waiting.waitedMillis();
        String reason = waiting.lost().reason() + ", and restore_command has not fetched it for "
                + waiting.waitedMillis() / 1_000 + " s";
        return remaining > 0
                ? new Repair.Wait(
                        remaining,
                        reason
                                + "; check that the archive is available and contains it (the WAL is considered lost after "
                                + ARCHIVE_TIMEOUT_MILLIS / 60_000 + " minutes, or if restore_command is removed)")
                : clone(reason, tried, options);
    }

    private static Repair ofDiverged(StandbyDiagnosis.Diverged found, RepairAttempts tried, Options options) {
        if (!found.isVisibleToRewind()) {
            return clone(
                    "this server stopped before its first checkpoint on timeline "
                            + found.divergence().timeline() + ", so pg_rewind would assume that it is on timeline "
                            + found.controlFileTimeline(),
                    tried,
                    options);
        }
        return found.cause().equals(tried.rewound())
                ? clone("the rewind did not help: this server is still " + found.cause(), tried, options)
                : new Repair.Rewind();
    }

    private static Repair clone(String reason, RepairAttempts tried, Options options) {
        if (!options.cloneAllowed()) {
            return new Repair.NeedsOperator(reason
                    + "; rejoin_by_clone is off, so run `pgbaton node reinit` to replace " + options.directory());
        }
        if (isStopped(tried, options.millisSinceClone())) {
            return new Repair.NeedsOperator(reason + "; " + stopped(tried));
        }
        long remaining = backoffMillis(tried, options.millisSinceClone());
        return remaining > 0
                ? new Repair.Wait(
                        remaining, reason + "; " + tried.clones() + " base backups have failed to repair this standby")
                : new Repair.Reclone(reason);
    }

    /// Whether base backups have failed so often that the next one needs an operator's request or a new primary.
    public static boolean isStopped(RepairAttempts tried, long sinceLast) {
        return tried.clones() >= BACKOFF_MILLIS.length && sinceLast != Long.MAX_VALUE;
    }

    /// Describes that state and how to leave it.
    public static String stopped(RepairAttempts tried) {
        return "the agent has stopped cloning, because " + tried.clones() + " base backups produced no working standby."
                + " Fix the cause, then reload the agent, or run `pgbaton node rejoin` or `pgbaton node reinit`";
    }

    /// Returns the remaining delay before the next base backup, `sinceLast` milliseconds after the previous one
    /// ended.
    public static long backoffMillis(RepairAttempts tried, long sinceLast) {
        long pause = BACKOFF_MILLIS[Math.min(tried.clones(), BACKOFF_MILLIS.length - 1)];
        return sinceLast == Long.MAX_VALUE ? 0 : Math.max(0, pause - sinceLast);
    }
}
