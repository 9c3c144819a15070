package io.pgbaton.agent.moves;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Records which term created each timeline of this data directory, as far as this node knows (rule R4). A timeline
/// created by a manual promotion is recorded with [Term#NONE].
///
/// @param attempt a promotion that was started and whose outcome has not been observed
/// @param reached the highest timeline that is accounted for, or null if nothing is known
public record Lineage(
        List<ClusterView.Opened> opened,
        @Nullable Attempt attempt,
        @Nullable Timeline reached) {

    public static final Lineage UNKNOWN = new Lineage(List.of(), null, null);

    public Lineage {
        opened = List.copyOf(opened);
    }

    /// A promotion in `term` of a server that was on timeline `from`.
    public record Attempt(Term term, Timeline from) {}

    public Lineage attempting(Term term, Timeline from) {
        Lineage before = settled(from);
        return new Lineage(before.opened(), new Attempt(term, from), before.reached());
    }

    /// Resolves the pending attempt. The server has not followed any upstream since, so a higher timeline was
    /// created here.
    public Lineage settled(Timeline now) {
        if (attempt == null) {
            return this;
        }
        return now.compareTo(attempt.from()) > 0 ? opened(now, attempt.term()) : new Lineage(opened, null, reached);
    }

    /// Records that the server is writable on a timeline that this agent did not create.
    public Lineage writableOn(Timeline now) {
        return attempt == null && exceedsWhatIsKnown(now) ? opened(now, Term.NONE) : this;
    }

    /// Whether it is unknown how the server reached this timeline. It may also have found it in an archive.
    private boolean exceedsWhatIsKnown(Timeline now) {
        return reached != null && now.compareTo(reached) > 0;
    }

    private Lineage opened(Timeline now, Term under) {
        List<ClusterView.Opened> longer = new ArrayList<>(opened);
        longer.removeIf(entry -> entry.timeline().compareTo(now) >= 0);
        longer.add(new ClusterView.Opened(now, under));
        return new Lineage(longer, null, now);
    }

    /// Takes over the primary's history for a server that is the primary or an attached standby, if it is on the
    /// primary's timeline.
    public Lineage attachedUnder(ClusterView view, Timeline own) {
        ClusterView.Reign reign = view.reign();
        return view.phase() instanceof Phase.Steady && own.equals(reign.timeline())
                ? new Lineage(reign.opened(), null, own)
                : this;
    }

    /// The result of comparing the local timelines with those of the intended upstream.
    public sealed interface Kinship {

        /// No timeline ID refers to different timelines on the two servers.
        record Same() implements Kinship {}

        /// The upstream has a different timeline with the same ID as `local`.
        record Other(ClusterView.Opened own) implements Kinship {}

        /// Both servers have this timeline ID, and only the WAL contents can show whether they match. `unexplained`
        /// means that the agent should have observed how the server reached the timeline but did not; if the WAL
        /// cannot be compared, the timelines are then treated as different.
        record Untold(ClusterView.Opened own, boolean strange) implements Kinship {

            public Kinship told(boolean same) {
                return same ? new Same() : new Other(own);
            }
        }
    }

    /// Compares the timelines. `known` is the cluster's history according to the view. With `trusting`, timelines
    /// that are accounted for need no comparison; the caller clears it once that assumption has failed.
    public Kinship kinship(
            List<ClusterView.Opened> known, TimelineHistory ours, TimelineHistory theirs, boolean trusting) {
        Optional<ClusterView.Opened> taken = taken(known, theirs::has);
        if (taken.isPresent()) {
            return new Kinship.Other(taken.get());
        }
        Timeline now = ours.current();
        if (!theirs.has(now) || (trusting && isAccounted(now))) {
            return new Kinship.Same();
        }
        Kinship.Untold untold = new Kinship.Untold(openingOf(now), exceedsWhatIsKnown(now));
        Optional<Lsn> begin = ours.beginOf(now);
        boolean apart = begin.isPresent() && theirs.beginOf(now).isPresent() && !begin.equals(theirs.beginOf(now));
        return apart ? untold.told(false) : untold;
    }

    private ClusterView.Opened openingOf(Timeline timeline) {
        return opened.stream()
                .filter(own -> own.timeline().equals(timeline))
                .findFirst()
                .orElse(new ClusterView.Opened(timeline, Term.NONE));
    }

    private boolean isAccounted(Timeline timeline) {
        return reached != null && timeline.compareTo(reached) <= 0;
    }

    /// Whether the primary may have a different timeline with the ID of a local one, so that it must be queried
    /// before following. `onDisk` is the highest timeline found on disk.
    public boolean isInDoubt(List<ClusterView.Opened> known, Optional<Timeline> onDisk) {
        boolean untold = onDisk.filter(timeline -> !isAccounted(timeline)).isPresent() && !known.isEmpty();
        return attempt != null || untold || taken(known, _ -> true).isPresent();
    }

    /// Returns a local timeline whose ID the other server also has (`has`) but whose creation is not in the
    /// cluster's history `known`. There is no conflict if `known` has no entry for that ID or a higher one.
    private Optional<ClusterView.Opened> taken(List<ClusterView.Opened> known, Predicate<Timeline> has) {
        return opened.stream()
                .filter(own -> has.test(own.timeline()))
                .filter(own -> !known.contains(own))
                .filter(own -> known.stream().anyMatch(entry -> entry.timeline().compareTo(own.timeline()) >= 0))
                .findFirst();
    }
}
