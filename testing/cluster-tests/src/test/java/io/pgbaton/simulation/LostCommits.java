package io.pgbaton.simulation;

import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.simulation.postgres.Wal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Checks which acknowledged commits a promotion loses. None may be lost if the old primary's WAL tail was fetched.
/// An automatic promotion may lose at most the lag limit, measured from the position reported to Kafka. No commit
/// that standbys confirmed may be lost unless an operator accepted the loss (rule S3).
final class LostCommits {

    private final long maximumLag;
    private @Nullable NodeId primary;
    private @Nullable Wal acknowledged;
    private @Nullable Wal confirmed;
    private @Nullable Wal origin;
    private boolean asynchronous;
    private final List<Wal> manualTimelines = new ArrayList<>();
    private boolean protects = true;
    private boolean accepted;
    private boolean restored;
    private boolean replaced;
    private long reported;
    private long reportedAtCall;
    private long commits;
    private long lossy;

    LostCommits(long maximumLag) {
        this.maximumLag = maximumLag;
    }

    /// Why a node became the primary.
    enum Cause {
        AUTOMATIC,
        AUTOMATIC_WITH_TAIL,
        REQUESTED,
        REGISTERED,
        LOSS_ACCEPTED
    }

    long commits() {
        return commits;
    }

    /// Returns the number of promotions that lost at least one commit.
    long lossy() {
        return lossy;
    }

    void committed(NodeId node, Wal record, boolean byStandbys) {
        if (node.equals(primary)) {
            acknowledged = record;
            asynchronous = !byStandbys;
        }
        if (byStandbys && protects) {
            confirmed = record;
        }
    }

    /// Records the first record of a timeline that was opened manually. It excuses only a promotion on that timeline.
    void promotedManually(Wal first) {
        manualTimelines.add(first);
    }

    void acceptNextLoss() {
        accepted = true;
    }

    /// Without synchronous mode, the commits that standbys confirmed earlier have no special protection.
    void protectCommits(boolean now) {
        protects = now;
        confirmed = now ? confirmed : null;
    }

    /// Excuses the commits that this node may have confirmed or acknowledged after `kept`.
    void reverted(NodeId node, Wal kept) {
        restored = true;
        confirmed = common(confirmed, kept);
        if (node.equals(primary)) {
            replaced = true;
        }
    }

    private static @Nullable Wal common(@Nullable Wal one, Wal other) {
        return one == null || one.until(0) != other.until(0) ? null : one.fork(other);
    }

    boolean isPrimaryIntact() {
        return !replaced;
    }

    /// Records that an operator replaced a data directory, which may have held the old primary's WAL tail.
    void replaced(NodeId node) {
        replaced |= node.equals(primary);
    }

    /// Starts a new history with `log`. The operator has discarded all commits that it lacks (rule C1).
    void registered(NodeId node, Wal log) {
        primary = node;
        origin = log;
        acknowledged = log;
        asynchronous = false;
        confirmed = null;
        replaced = false;
        reported = 0;
        reportedAtCall = 0;
    }

    /// A heartbeat with this position has been stored.
    void reported(NodeId node, long position) {
        if (node.equals(primary)) {
            reported = Math.max(reported, position);
        }
    }

    /// An agent calls `pg_promote`. A heartbeat that is stored later cannot prevent this promotion.
    void promoting() {
        reportedAtCall = reported;
    }

    void promoted(NodeId node, Wal log, Cause cause) {
        Wal received = Objects.requireNonNull(log.previous());
        boolean excused = accepted || manualTimelines.stream().anyMatch(log::contains);
        if (origin != null && !received.contains(origin) && !origin.contains(received) && !excused && !restored) {
            throw new Violation("C1: n" + node + " became primary with WAL that the registration had discarded");
        }
        if (origin != null && origin.contains(received)) {
            origin = received;
        }
        Wal safe = confirmed;
        if (safe != null && !log.contains(safe)) {
            if (cause != Cause.LOSS_ACCEPTED && !excused) {
                throw new Violation("S3: n" + node + " became primary without the commit at " + safe.end()
                        + ", which standbys had confirmed: its WAL diverges at "
                        + log.fork(safe).end());
            }
            confirmed = null;
        }
        Wal last = acknowledged;
        if (last != null && !log.contains(last)) {
            count(node, log.fork(last), last, excused || replaced ? Cause.REQUESTED : cause);
        }
        manualTimelines.removeIf(log::contains);
        accepted = false;
        replaced = false;
        primary = node;
        acknowledged = log;
        asynchronous = false;
        reported = 0;
        reportedAtCall = 0;
    }

    private void count(NodeId node, Wal kept, Wal last, Cause cause) {
        if (cause == Cause.AUTOMATIC_WITH_TAIL) {
            throw new Violation("F5a: n" + node + " fetched the old primary's tail and lacks acknowledged commits from "
                    + kept.end() + " to " + last.end());
        }
        if (cause == Cause.AUTOMATIC && asynchronous && reportedAtCall - kept.end() > maximumLag) {
            throw new Violation(
                    "F6: n" + node + " was promoted automatically and lacks " + (reportedAtCall - kept.end())
                            + " bytes of the WAL that the old primary had reported; the limit is " + maximumLag);
        }
        lossy++;
        for (Wal at = last; at != null && at != kept; at = at.previous()) {
            commits++;
        }
    }
}
