package io.pgbaton.failover.decide.state;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.report.PrimaryPosition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What the decision log records about the primary's right to write, in addition to the current view. It is derived
/// from the decision log alone, so every reader that reaches the end has the same history.
///
/// @param claimed whether the primary claimed this term before an election was opened (rule L1c)
/// @param older the newest earlier term under which the primary may hold a lease (rule F10)
/// @param versions the memberships since the one that the primary last reported as adopted (rule M1), oldest first.
///   The primary may request grants from, and its commits may wait for, the standbys of any of them.
/// @param inherited the earlier synchronous sets, of this or a previous primary. The commits that they acknowledged
///   may not have reached the current standbys yet.
/// @param position the furthest position that a primary has published in a claim (rule F5b)
public record LeaseHistory(
        boolean claimed,
        Term older,
        List<Version> versions,
        Inherited inherited,
        @Nullable PrimaryPosition position) {

    /// The earlier synchronous sets. They apply until the primary adopts a version after `promoting`, the last
    /// version of its promotion. It does that only when its own synchronous standbys have all of its WAL. While it
    /// has none, the last sets still apply, even if they contain only the primary itself. `asynchronous` is whether
    /// some of the earlier commits may have waited for no standby.
    public record Inherited(long promoting, List<Confirmers> synchronous, boolean asynchronous) {

        static final Inherited NOTHING = new Inherited(0, List.of(), false);

        public Inherited {
            synchronous = List.copyOf(synchronous);
        }
    }

    /// A synchronous set, and the primary whose commits waited for it.
    public record Confirmers(NodeId primary, ClusterPolicy.Synchronous set) {}

    /// A node from which the primary requests grants: the agent at `url`, which had this installation ID.
    public record Follower(NodeId node, @Nullable String installation, String url) {

        static Follower of(ClusterView.Member member) {
            NodeProfile profile = member.profile();
            return new Follower(
                    member.node(), profile.installation(), profile.address().forPeers());
        }

        /// Whether a promise from this agent ends a grant from `asked` (rule D2). It must be the same
        /// installation or listen at the same address.
        boolean represents(Follower asked) {
            return node.equals(asked.node)
                    && (Objects.equals(installation, asked.installation) || url.equals(asked.url));
        }
    }

    /// The electable standbys from `version` until the next version. Together with the `witnesses` they could
    /// extend the lease by `graceMillis` (rule L8).
    public record Version(
            long version,
            Set<Follower> electable,
            Optional<Confirmers> synchronous,
            List<Follower> witnesses,
            long graceMillis) {

        static Version of(ClusterView view) {
            Set<Follower> electable = new HashSet<>();
            view.members().stream()
                    .filter(ClusterView.Member::electable)
                    .filter(member -> !view.isPrimary(member.node()))
                    .map(Follower::of)
                    .forEach(electable::add);
            return new Version(
                    view.version(),
                    Set.copyOf(electable),
                    view.policy()
                            .commitsWaitFor()
                            .filter(set -> set.required() > 0)
                            .flatMap(set -> view.primary().map(primary -> new Confirmers(primary, set))),
                    view.votingWitnesses().stream().map(Follower::of).toList(),
                    view.policy().leaseTerms().graceMillis());
        }

        boolean isEquivalentTo(Version other) {
            return electable.equals(other.electable)
                    && synchronous.equals(other.synchronous)
                    && witnesses.equals(other.witnesses)
                    && graceMillis == other.graceMillis;
        }

        /// Whether the primary can still reach a majority of the voters, counting itself, without `promised`.
        boolean hasMajorityWithout(List<Follower> promised) {
            long available = Stream.concat(electable.stream(), witnesses.stream())
                    .filter(voter -> promised.stream().noneMatch(member -> member.represents(voter)))
                    .count();
            return !electable.isEmpty() && 2 * (available + 1) > electable.size() + witnesses.size() + 1;
        }
    }

    public LeaseHistory {
        versions = List.copyOf(versions);
    }

    private LeaseHistory(boolean claimed, Term older, List<Version> versions) {
        this(claimed, older, versions, Inherited.NOTHING, null);
    }

    /// Without a history, every term must be assumed to have been claimed.
    static final LeaseHistory UNKNOWN = new LeaseHistory(true, new Term(Long.MAX_VALUE), List.of());

    public LeaseHistory entered(ClusterView before, ClusterView next, Reason reason) {
        Version version = Version.of(next);
        if (before.version() == 0 && next.version() > 1) {
            // the decision log was lost, or its start has expired
            return new LeaseHistory(true, UNKNOWN.older, List.of(version), inheritedAtStart(next, reason), null);
        }
        if (reason == Reason.EMERGENCY_PROMOTION) {
            return new LeaseHistory(true, UNKNOWN.older, List.of(version), inheritedAtStart(next, reason), null);
        }
        if (next.wasRemoved() || isRegistration(before, next)) {
            // the earlier commits are discarded (rule C1), and an adopted server may have been writable all the time
            return new LeaseHistory(false, UNKNOWN.older, List.of(version));
        }
        if (!before.primary().equals(next.primary())) {
            return new LeaseHistory(false, Term.NONE, List.of(version), inheritedBy(next), position);
        }
        LeaseHistory extended =
                with(version).adopted(next.policy().leaseTerms().acknowledged()).inheritIfPromoting(next);
        // the agents may have started the lease of such a term without a claim (rule T1)
        boolean mayHaveBegun = reason == Reason.RESUMED_BY_PEERS || reason == Reason.PRIMARY_CAME_BACK;
        return before.term().equals(next.term())
                ? extended
                : new LeaseHistory(
                        mayHaveBegun, claimed ? before.term() : older, extended.versions, extended.inherited, position);
    }

    /// Nothing records the sets that preceded the first view. If they may still apply, only the primary is certain
    /// to have every acknowledged commit (rule O6). A steady view that was merely repeated has outlived them.
    private static Inherited inheritedAtStart(ClusterView first, Reason reason) {
        boolean steady = first.phase() instanceof Phase.Steady || first.phase() instanceof Phase.Stopping;
        if (first.policy().commitsWaitFor().isEmpty() || (steady && reason != Reason.VIEW_RESTORED)) {
            return Inherited.NOTHING;
        }
        List<Confirmers> primary = first.primary().stream()
                .map(node -> new Confirmers(node, new ClusterPolicy.Synchronous(1, List.of(node))))
                .toList();
        return new Inherited(steady ? first.version() - 1 : first.version(), primary, true);
    }

    private static boolean isRegistration(ClusterView before, ClusterView next) {
        return before.primary().isEmpty()
                || (next.term().isAbove(before.term())
                        && next.phase() instanceof Phase.Promoting promoting
                        && promoting.cause() == Reason.PRIMARY_REGISTERED);
    }

    /// A node that is being promoted reports the version of its promote command before any standby streams from it.
    /// This also applies to a former primary.
    private LeaseHistory inheritIfPromoting(ClusterView next) {
        return next.phase() instanceof Phase.Promoting && !synchronous().isEmpty()
                ? new LeaseHistory(claimed, older, versions, inheritedBy(next), position)
                : this;
    }

    private Inherited inheritedBy(ClusterView promoting) {
        return new Inherited(promoting.version(), synchronous(), !isFullySynchronous());
    }

    private LeaseHistory with(Version version) {
        if (!versions.isEmpty() && versions.getLast().isEquivalentTo(version)) {
            return this;
        }
        List<Version> more = new ArrayList<>(versions);
        more.add(version);
        return new LeaseHistory(claimed, older, more, inherited, position);
    }

    /// A claim that follows a freeze in the decision log is void. Its node reads the freeze first and starts no
    /// lease.
    LeaseHistory claimed(Decision.Claim claim, ClusterView view) {
        boolean valid = view.isPrimary(claim.node())
                && view.term().equals(claim.term())
                && switch (view.phase()) {
                    case Phase.Steady _, Phase.Stopping _, Phase.Promoting _ -> true;
                    case Phase.Unregistered _, Phase.Freezing _, Phase.Halted _ -> false;
                };
        PrimaryPosition published = claim.position();
        PrimaryPosition furthest =
                published == null || !view.isPrimary(claim.node()) ? position : published.orLater(position);
        return new LeaseHistory(claimed || valid, older, versions, inherited, furthest);
    }

    /// Records that the primary has adopted `version` of the view.
    LeaseHistory adopted(long version) {
        int first = 0;
        while (first + 1 < versions.size() && versions.get(first + 1).version() <= version) {
            first++;
        }
        Inherited next = version > inherited.promoting() ? inheritedAfter(first) : inherited;
        return first == 0 && next.equals(inherited)
                ? this
                : new LeaseHistory(claimed, older, versions.subList(first, versions.size()), next, position);
    }

    /// Returns the sets that still apply once the version at index `first` is adopted.
    private Inherited inheritedAfter(int first) {
        boolean confirmed =
                versions.isEmpty() || versions.get(first).synchronous().isPresent();
        return confirmed ? Inherited.NOTHING : new Inherited(inherited.promoting(), untilVersion(first), true);
    }

    private List<Confirmers> untilVersion(int first) {
        return Stream.concat(
                        inherited.synchronous().stream(),
                        versions.subList(0, first).stream().flatMap(version -> version.synchronous().stream()))
                .distinct()
                .toList();
    }

    /// Whether no lease exists: the term was not claimed, and any older lease was released up to the term `fenced`.
    public boolean neverBegan(Term fenced) {
        return !claimed && fenced.isAtLeast(older);
    }

    /// Whether commits may currently wait for `node`.
    public boolean mayWaitFor(NodeId node) {
        return versions.stream()
                .flatMap(version -> version.synchronous().stream())
                .anyMatch(active -> active.set().has(node));
    }

    /// Whether each version that the primary may have adopted lacks a grant if `promised` grant nothing (rule L2).
    boolean hasNoPeerRouteWithout(List<ClusterView.Member> promised) {
        List<Follower> followers = promised.stream().map(Follower::of).toList();
        return versions.stream()
                .allMatch(version -> version.electable().isEmpty()
                        || followers.stream()
                                .anyMatch(now -> version.electable().stream().anyMatch(now::represents)));
    }

    /// Whether the primary had no electable standby, so that only Kafka could renew its lease.
    public boolean isKafkaOnly() {
        return versions.stream().allMatch(version -> version.electable().isEmpty());
    }

    /// How long a majority can still extend the lease after its last full renewal, given that `promised` grant
    /// nothing (rule L8). Zero when they deny the primary a majority in every version that it may have adopted.
    public Duration graceWithout(List<ClusterView.Member> promised) {
        List<Follower> followers = promised.stream().map(Follower::of).toList();
        return Duration.ofMillis(versions.stream()
                .filter(version -> version.hasMajorityWithout(followers))
                .mapToLong(Version::graceMillis)
                .max()
                .orElse(0));
    }

    /// Whether commits may currently wait for any standby.
    boolean hasSynchronousStandbys() {
        return versions.stream().anyMatch(version -> version.synchronous().isPresent());
    }

    /// Whether the synchronous sets have every acknowledged commit, because no asynchronous period is unaccounted for.
    public boolean isFullySynchronous() {
        return !inherited.asynchronous()
                && !versions.isEmpty()
                && versions.stream().allMatch(version -> version.synchronous().isPresent());
    }

    /// Every set of standbys that commits may have waited for.
    List<Confirmers> synchronous() {
        return untilVersion(versions.size());
    }
}
