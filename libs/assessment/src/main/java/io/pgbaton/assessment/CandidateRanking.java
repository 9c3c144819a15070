package io.pgbaton.assessment;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.Explanation;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Timeline;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/// Ranks the nodes that promised (rule F5) by newest timeline, furthest LSN, fitness, least WAL to replay, priority,
/// the old primary's location and lowest node ID.
///
/// `knownEnd` is the furthest position that the old primary reported, if any. The nodes in `excluded` cannot be
/// chosen, regardless of their position.
public record CandidateRanking(
        long maximumLag,
        Optional<Lsn> knownEnd,
        String location,
        ElectionInitiator initiator,
        Map<NodeId, Disqualification> excluded) {

    public CandidateRanking {
        excluded = Map.copyOf(excluded);
    }

    public CandidateRanking(long maximumLag, Optional<Lsn> knownEnd, String location, ElectionInitiator initiator) {
        this(maximumLag, knownEnd, location, initiator, Map.of());
    }

    /// Also excludes the `avoided` candidates, unless no other one of `promised` can be chosen.
    public CandidateRanking avoiding(Predicate<Candidate> avoided, Disqualification why, List<Candidate> promised) {
        Map<NodeId, Disqualification> more = new HashMap<>(excluded);
        promised.stream()
                .filter(candidate -> avoided.test(candidate)
                        && disqualification(candidate, promised).isEmpty())
                .forEach(candidate -> more.put(candidate.node(), why));
        CandidateRanking narrower = new CandidateRanking(maximumLag, knownEnd, location, initiator, more);
        return promised.stream()
                        .anyMatch(candidate ->
                                narrower.disqualification(candidate, promised).isEmpty())
                ? narrower
                : this;
    }

    public RankingResult rank(List<Candidate> promised) {
        List<Candidate> ranked = promised.stream().sorted(order()).toList();
        List<Candidate> eligible = ranked.stream()
                .filter(candidate -> disqualification(candidate, ranked).isEmpty())
                .toList();
        Optional<Candidate> chosen = choose(eligible);
        Reason reason = chosen.map(best -> whyChosen(best, eligible)).orElseGet(() -> whyNoneChosen(ranked));
        List<Explanation.Weighed> evaluated = ranked.stream()
                .map(candidate -> evaluate(candidate, ranked, chosen, reason))
                .toList();
        return new RankingResult(chosen, reason, summary(evaluated), evaluated);
    }

    private Comparator<Candidate> order() {
        return Candidate.BY_POSITION
                .reversed()
                .thenComparing(Candidate::resumes)
                .thenComparing(Candidate::reserve)
                .thenComparing(Candidate::impact)
                .thenComparing(ReplayBacklog::of)
                .thenComparing(candidate -> candidate.profile().election().priority(), Comparator.reverseOrder())
                .thenComparing(candidate -> !isAtLocation(candidate))
                .thenComparing(Candidate::node);
    }

    private boolean isAtLocation(Candidate candidate) {
        return candidate.profile().election().location().equals(location);
    }

    /// Returns the operator's choice unless another candidate has more WAL, because a switchover must not lose
    /// data.
    private Optional<Candidate> choose(List<Candidate> eligible) {
        Optional<Candidate> best = eligible.stream().findFirst();
        return best.flatMap(first -> requested(eligible)
                .filter(requested -> requested.furthest().equals(first.furthest()))
                .or(() -> best));
    }

    private Optional<Candidate> requested(List<Candidate> eligible) {
        return initiator instanceof ElectionInitiator.ByOperator(NodeId to)
                ? eligible.stream()
                        .filter(candidate -> candidate.node().equals(to))
                        .findFirst()
                : Optional.empty();
    }

    private Optional<Disqualification> disqualification(Candidate candidate, List<Candidate> all) {
        Disqualification exclusion = excluded.get(candidate.node());
        if (exclusion != null) {
            return Optional.of(exclusion);
        }
        boolean restricted = isAutomatic() && !candidate.resumes();
        if (restricted && candidate.profile().election().priority() == 0) {
            return Optional.of(Disqualification.PRIORITY_ZERO);
        }
        if (restricted && !candidate.profile().election().automatic()) {
            return Optional.of(Disqualification.MANUAL);
        }
        if (candidate.position().timeline().compareTo(newest(all)) < 0) {
            return Optional.of(Disqualification.OLDER_TIMELINE);
        }
        return isAutomatic() && lagBytes(candidate, all) > maximumLag
                ? Optional.of(Disqualification.LAG)
                : Optional.empty();
    }

    private boolean isAutomatic() {
        return initiator instanceof ElectionInitiator.Automatic;
    }

    private static Timeline newest(List<Candidate> all) {
        return all.stream()
                .map(candidate -> candidate.position().timeline())
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    /// Returns how many bytes this candidate is behind the furthest known WAL position.
    private long lagBytes(Candidate candidate, List<Candidate> all) {
        Lsn end = all.stream().map(Candidate::furthest).reduce(knownEnd.orElse(candidate.furthest()), Lsn::furthest);
        return end.bytesAheadOf(candidate.furthest());
    }

    private Reason whyChosen(Candidate best, List<Candidate> eligible) {
        if (initiator instanceof ElectionInitiator.ByOperator(NodeId to) && Objects.equals(to, best.node())) {
            return Reason.CHOSEN_BY_OPERATOR;
        }
        return eligible.size() == 1 ? Reason.ONLY_CANDIDATE : Reason.FURTHEST_LSN;
    }

    private Reason whyNoneChosen(List<Candidate> ranked) {
        List<Disqualification> all = ranked.stream()
                .flatMap(candidate -> disqualification(candidate, ranked).stream())
                .toList();
        if (all.contains(Disqualification.LAG)) {
            return Reason.LAG_ABOVE_LIMIT;
        }
        if (all.contains(Disqualification.LAG_UNKNOWN)) {
            return Reason.LAG_UNKNOWN;
        }
        if (all.contains(Disqualification.REFUSED_BY_VALIDATION) || all.contains(Disqualification.PROMOTION_BLOCKED)) {
            return Reason.VALIDATION_REFUSED;
        }
        if (all.contains(Disqualification.NOT_SYNCHRONOUS)) {
            return Reason.SYNCHRONOUS_QUORUM_MISSING;
        }
        if (all.contains(Disqualification.RESTORED)) {
            return Reason.PRIMARY_BEHIND;
        }
        return all.contains(Disqualification.MANUAL) ? Reason.FAILOVER_MANUAL : Reason.NO_CANDIDATE;
    }

    private Explanation.Weighed evaluate(
            Candidate candidate, List<Candidate> ranked, Optional<Candidate> chosen, Reason reason) {
        boolean isChosen = chosen.filter(candidate::equals).isPresent();
        String why = isChosen
                ? reason.meaning() + tie(candidate, ranked, reason) + ReplayBacklog.describe(candidate)
                : whyNot(candidate, ranked, chosen);
        return new Explanation.Weighed(candidate.node(), candidate.name(), candidate.furthest(), isChosen, why);
    }

    /// Names the runner-up if its position is the same. Its own entry gives the criterion that decided.
    private String tie(Candidate winner, List<Candidate> ranked, Reason reason) {
        return ranked.stream()
                .filter(other -> reason == Reason.FURTHEST_LSN && !other.equals(winner))
                .filter(other -> other.furthest().equals(winner.furthest())
                        && disqualification(other, ranked).isEmpty())
                .findFirst()
                .map(other -> " (tied with " + other.name() + ")")
                .orElse("");
    }

    private static String summary(List<Explanation.Weighed> evaluated) {
        List<String> lines = evaluated.stream()
                .map(one -> one.name() + " " + one.end() + " " + (one.chosen() ? "chosen" : one.why()))
                .toList();
        return lines.isEmpty() ? "no standby promised" : String.join("; ", lines);
    }

    private String whyNot(Candidate candidate, List<Candidate> ranked, Optional<Candidate> chosen) {
        return disqualification(candidate, ranked)
                .map(disqualification -> switch (disqualification) {
                    case PRIORITY_ZERO -> "has priority 0";
                    case MANUAL -> "has failover=manual";
                    case OLDER_TIMELINE ->
                        "is on timeline " + candidate.position().timeline() + ", older than " + newest(ranked);
                    case GRANT_NOT_NEEDED -> "joined recently, so the lost primary may not know it yet";
                    case NOT_SYNCHRONOUS -> "may lack acknowledged commits";
                    case LAG_UNKNOWN -> "is behind by an unknown amount";
                    case REFUSED_BY_VALIDATION -> "was refused by failover_validation_command";
                    case NOT_ELECTABLE -> "is not electable at the moment";
                    case RESTORED -> "lacks WAL that it had written";
                    case FAILED_BEFORE -> "was chosen earlier, but its promotion failed";
                    case OUTGOING -> "is the outgoing primary";
                    case ASYNCHRONOUS -> "is not a synchronous standby";
                    case UNFIT -> Objects.requireNonNull(candidate.defect()).cause();
                    case EVACUATED -> "is evacuated";
                    case STANDBY_SITE -> "is at the standby site";
                    case PROMOTION_BLOCKED -> "cannot be promoted by its agent";
                    case LAG ->
                        String.format(
                                Locale.ROOT,
                                "is behind by %d bytes, above the limit of %d",
                                lagBytes(candidate, ranked),
                                maximumLag);
                })
                .orElseGet(() -> lostTo(candidate, chosen.orElseThrow()));
    }

    private String lostTo(Candidate candidate, Candidate winner) {
        long gap = winner.furthest().bytesAheadOf(candidate.furthest());
        if (gap > 0) {
            return "is behind by " + gap + " bytes";
        }
        if (initiator instanceof ElectionInitiator.ByOperator(NodeId to)
                && winner.node().equals(to)) {
            return "was not the requested node";
        }
        if (candidate.resumes() && !winner.resumes()) {
            return "was the primary and has no additional WAL";
        }
        if (candidate.reserve() && !winner.reserve()) {
            return "is not electable and has no additional WAL";
        }
        if (candidate.defect() != null && candidate.impact().compareTo(winner.impact()) > 0) {
            return candidate.defect().cause();
        }
        if (ReplayBacklog.of(candidate).compareTo(ReplayBacklog.of(winner)) > 0) {
            return "would take longer to promote" + ReplayBacklog.describe(candidate);
        }
        int priority = candidate.profile().election().priority();
        if (priority < winner.profile().election().priority()) {
            return "has the lower priority of " + priority;
        }
        return isAtLocation(winner) && !isAtLocation(candidate) ? "is in a different location" : "has a higher node ID";
    }
}
