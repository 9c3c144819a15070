package io.pgbaton.agent.decide;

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
        Lineage before = resolveAttempt(from);
        return new Lineage(before.opened(), new Attempt(term, from), before.reached());
    }

    /// Resolves the pending attempt. The server has not followed any upstream since, so a higher timeline was
    /// created here.
    public Lineage resolveAttempt(Timeline current) {
        if (attempt == null) {
            return this;
        }
        return current.compareTo(attempt.from()) > 0
                ? opened(current, attempt.term())
                : new Lineage(opened, null, reached);
    }

    /// Records that the server is writable on a timeline that this agent did not create.
    public Lineage writableOn(Timeline current) {
        return attempt == null && exceedsWhatIsKnown(current) ? opened(current, Term.NONE) : this;
    }

    /// Whether it is unknown how the server reached this timeline. It may also have found it in an archive.
    private boolean exceedsWhatIsKnown(Timeline current) {
        return reached != null && current.compareTo(reached) > 0;
    }

    private Lineage opened(Timeline current, Term term) {
        List<ClusterView.Opened> updated = new ArrayList<>(opened);
        updated.removeIf(entry -> entry.timeline().compareTo(current) >= 0);
        updated.add(new ClusterView.Opened(current, term));
        return new Lineage(updated, null, current);
    }

    /// Takes over the primary's history for a server that is the primary or an attached standby, if it is on the
    /// primary's timeline.
    public Lineage attachedUnder(ClusterView view, Timeline local) {
        ClusterView.Reign reign = view.reign();
        return view.phase() instanceof Phase.Steady && local.equals(reign.timeline())
                ? new Lineage(reign.opened(), null, local)
                : this;
    }

    /// The result of comparing the local timelines with those of the intended upstream.
    public sealed interface Comparison {

        /// No timeline ID refers to different timelines on the two servers.
        record Same() implements Comparison {}

        /// The upstream has a different timeline with the same ID as `local`.
        record Different(ClusterView.Opened local) implements Comparison {}

        /// Both servers have this timeline ID, and only the WAL contents can show whether they match.
        /// `unexplained` means that the agent should have observed how the server reached the timeline but did
        /// not; if the WAL cannot be compared, the timelines are then treated as different.
        record Undetermined(ClusterView.Opened local, boolean unexplained) implements Comparison {

            public Comparison resolve(boolean same) {
                return same ? new Same() : new Different(local);
            }
        }
    }

    /// Compares the timelines. `known` is the cluster's history according to the view. With `trusting`, timelines
    /// that are accounted for need no comparison; the caller clears it once that assumption has failed.
    public Comparison compare(
            List<ClusterView.Opened> known, TimelineHistory ours, TimelineHistory theirs, boolean trusting) {
        // Servers that share a timeline also share its ancestors, whether or not the view records them.
        boolean shared = isPrefix(ours, theirs) && known.contains(openingOf(ours.current()));
        Optional<ClusterView.Opened> conflict = shared ? Optional.empty() : conflict(known, theirs::has);
        if (conflict.isPresent()) {
            return mayBeInherited(conflict.get().timeline(), known, ours, theirs)
                    ? new Comparison.Undetermined(conflict.get(), true)
                    : new Comparison.Different(conflict.get());
        }
        Timeline current = ours.current();
        if (!theirs.has(current) || (trusting && isAccounted(current))) {
            return new Comparison.Same();
        }
        Comparison.Undetermined undetermined =
                new Comparison.Undetermined(openingOf(current), exceedsWhatIsKnown(current));
        Optional<Lsn> begin = ours.beginOf(current);
        boolean differs =
                begin.isPresent() && theirs.beginOf(current).isPresent() && !begin.equals(theirs.beginOf(current));
        return differs ? undetermined.resolve(false) : undetermined;
    }

    private static boolean isPrefix(TimelineHistory ours, TimelineHistory theirs) {
        return theirs.has(ours.current())
                && theirs.ends().entrySet().containsAll(ours.ends().entrySet());
    }

    /// The view may lack an ancestor of the primary's timeline, as after a crashed promotion, or record another one
    /// with its ID, as after a registration. This server may have followed to a later timeline.
    private boolean mayBeInherited(
            Timeline local, List<ClusterView.Opened> known, TimelineHistory ours, TimelineHistory theirs) {
        Lsn theirEnd = theirs.ends().get(local);
        boolean followed =
                isPrefix(ours, theirs) && !(records(opened, ours.current()) && records(known, ours.current()));
        return (local.equals(ours.current()) || followed)
                && ours.beginOf(local).equals(theirs.beginOf(local))
                && ours.beginOf(local)
                        .filter(begin -> theirEnd != null && theirEnd.compareTo(begin) > 0)
                        .isPresent();
    }

    private static boolean records(List<ClusterView.Opened> history, Timeline timeline) {
        return history.stream().anyMatch(entry -> entry.timeline().equals(timeline));
    }

    private ClusterView.Opened openingOf(Timeline timeline) {
        return opened.stream()
                .filter(local -> local.timeline().equals(timeline))
                .findFirst()
                .orElse(new ClusterView.Opened(timeline, Term.NONE));
    }

    private boolean isAccounted(Timeline timeline) {
        return reached != null && timeline.compareTo(reached) <= 0;
    }

    /// Whether the primary may have a different timeline with the ID of a local one, so that it must be queried
    /// before following. `onDisk` is the highest timeline found on disk.
    public boolean isInDoubt(List<ClusterView.Opened> known, Optional<Timeline> onDisk) {
        boolean undetermined = onDisk.filter(timeline -> !isAccounted(timeline)).isPresent() && !known.isEmpty();
        return attempt != null || undetermined || conflict(known, _ -> true).isPresent();
    }

    /// Returns a local timeline whose ID the other server also has (`has`) but whose creation is not in the
    /// cluster's history `known`. There is no conflict if `known` has no entry for that ID or a higher one.
    private Optional<ClusterView.Opened> conflict(List<ClusterView.Opened> known, Predicate<Timeline> has) {
        return opened.stream()
                .filter(local -> has.test(local.timeline()))
                .filter(local -> !known.contains(local))
                .filter(local ->
                        known.stream().anyMatch(entry -> entry.timeline().compareTo(local.timeline()) >= 0))
                .findFirst();
    }
}
