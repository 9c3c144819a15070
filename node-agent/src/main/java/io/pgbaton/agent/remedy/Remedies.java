package io.pgbaton.agent.remedy;

/// Chooses the next repair for a standby: follow, rewind or clone. A repair that did not help is not repeated,
/// except for cloning, which backs off.
public final class Remedies {

    /// The delays between unsuccessful base backups. The last value applies to all later attempts.
    private static final long[] PAUSES_MILLIS = {0, 10_000, 60_000, 600_000, 3_600_000};

    /// How long to wait for a slow or unavailable archive before the WAL is considered lost. It is long, so that a
    /// restore of terabytes is not discarded lightly.
    private static final long ARCHIVE_MILLIS = 3_600_000;

    private Remedies() {}

    /// The constraints on a repair. `millisSinceClone` is the time since the last base backup ended, successfully
    /// or not, or `Long.MAX_VALUE` if there was none in the current term.
    public record Means(boolean cloneAllowed, String directory, long millisSinceClone) {}

    public static Remedy next(StandbyDiagnosis finding, TriedRemedies tried, Means means) {
        return switch (finding) {
            case StandbyDiagnosis.Fits _ -> new Remedy.Follow();
            case StandbyDiagnosis.Diverged diverged -> ofDiverged(diverged, tried, means);
            case StandbyDiagnosis.Lost lost -> clone(lost.why(), tried, means);
            case StandbyDiagnosis.AtPrimary(var primary, String why) -> new Remedy.FollowFirst(primary, why);
            case StandbyDiagnosis.InArchive late -> ofArchive(late, tried, means);
            case StandbyDiagnosis.Unsettled(String why) -> new Remedy.Wait(0, why);
        };
    }

    private static Remedy ofArchive(StandbyDiagnosis.InArchive late, TriedRemedies tried, Means means) {
        long left = ARCHIVE_MILLIS - late.waitedMillis();
        String why = late.lost().why() + ", and restore_command has not fetched it for " + late.waitedMillis() / 1_000
                + " s";
        return left > 0
                ? new Remedy.Wait(
                        left,
                        why + "; check that the archive is available and contains it (the WAL is considered lost after "
                         + ARCHIVE_MILLIS / 60_000 + " minutes, or if restore_command is removed)")
                : clone(why, tried, means);
    }

    private static Remedy ofDiverged(StandbyDiagnosis.Diverged found, TriedRemedies tried, Means means) {
        if (!found.isSeen()) {
            return clone(
                    "this server stopped before its first checkpoint on timeline "
                            + found.divergence().timeline() + ", so pg_rewind would assume that it is on timeline "
                            + found.seen(),
                    tried,
                    means);
        }
        return found.cause().equals(tried.rewound())
                ? clone("the rewind did not help: this server is still " + found.cause(), tried, means)
                : new Remedy.Rewind();
    }

    private static Remedy clone(String why, TriedRemedies tried, Means means) {
        if (!means.cloneAllowed()) {
            return new Remedy.AskPerson(
                    why + "; rejoin_by_clone is off, so empty " + means.directory() + " and run `pgbaton standby clone`");
        }
        long left = pauseMillis(tried, means.millisSinceClone());
        return left > 0
                ? new Remedy.Wait(left, why + "; " + tried.clones() + " base backups have failed to repair this standby")
                : new Remedy.CloneAnew(why);
    }

    /// Returns the remaining delay before the next base backup, `sinceLast` milliseconds after the previous one
    /// ended.
    public static long pauseMillis(TriedRemedies tried, long sinceLast) {
        long pause = PAUSES_MILLIS[Math.min(tried.clones(), PAUSES_MILLIS.length - 1)];
        return sinceLast == Long.MAX_VALUE ? 0 : Math.max(0, pause - sinceLast);
    }
}
