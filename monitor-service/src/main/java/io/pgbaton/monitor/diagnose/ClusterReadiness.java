package io.pgbaton.monitor.diagnose;

import static io.pgbaton.contracts.Reason.FAILOVER_MANUAL;
import static io.pgbaton.contracts.Reason.LAG_ABOVE_LIMIT;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.pgbaton.assessment.Candidate;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.monitor.diagnose.check.ClusterDetached;
import io.pgbaton.monitor.diagnose.check.ClusterFinding;
import io.pgbaton.monitor.diagnose.check.LogicalSlotUnprotected;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import io.pgbaton.monitor.fleet.SizeText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Estimates how well a cluster would survive the loss of its primary's host. Recovery from a crash of PostgreSQL
/// alone is faster and loses no data.
///
/// @param score 100 if the cluster is fully ready, 0 if it cannot fail over
/// @param reasons the deductions from the score, largest first
/// @param expectedMillis the expected write downtime; null if no automatic failover would happen
/// @param expectedLossBytes the expected WAL loss, 0 with synchronous replication; null without a successor, or
///   while the primary's WAL position is unknown
/// @param lossless whether synchronous replication protects every acknowledged commit
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ClusterReadiness(
        int score,
        List<Reason> reasons,
        @Nullable Long expectedMillis,
        @Nullable Long expectedLossBytes,
        boolean lossless) {

    private static final int MAX_SCORE = 100;

    private static final String NO_STANDBY = "no_electable_standby";
    /// The penalty for a condition that an operator must clear before a failover.
    private static final int BLOCKED_PENALTY = 50;
    /// The time from lease expiry to the first commit: reading up to the marker, the election and the promotion.
    /// Measured with `./bench failover`.
    private static final long AFTER_LEASE_MILLIS = 600;
    /// A conservative WAL replay rate with cached data: 64 MiB per second.
    private static final long REPLAY_BYTES_PER_MILLISECOND = (64L << 20) / 1_000;

    /// A deduction from the score.
    ///
    /// @param points the size of the deduction, 1 to 100
    /// @param finding a name from docs/reference/findings.md, or `paused`, `acknowledgement_needed`,
    ///   `successor_too_far_behind`, `successor_unfit`, `failover_manual`, `synchronous_successor_missing` or
    ///   `failover_service_down`
    public record Reason(int points, String finding, String sentence) {

        private static Reason of(ClusterFinding found) {
            return new Reason(
                    penalty(found.kind().name(), found.kind().severity()),
                    found.kind().name(),
                    found.sentence());
        }
    }

    public static ClusterReadiness of(ClusterSnapshot now, FailoverParameters settings) {
        return of(now, Diagnosis.allFindings(now), settings);
    }

    /// Computes readiness from findings that the caller has already evaluated.
    public static ClusterReadiness of(
            ClusterSnapshot now, List<ClusterFinding> findings, FailoverParameters configured) {
        FailoverParameters settings = configured.overriddenBy(now.view().policy());
        if (now.isStale() || now.view().policy().detached() != null) {
            return new ClusterReadiness(0, deductions(findings), null, null, false);
        }
        Successor successor = Successor.of(now, settings.maximumLagBytes());
        List<Reason> blockers = blockers(now, successor, settings);
        List<Reason> reasons = new ArrayList<>(blockers);
        reasons.addAll(deductions(findings));
        successor
                .unfit()
                .ifPresent(_ ->
                        reasons.add(new Reason(MAX_SCORE, "successor_unfit", "No standby is fit to be the primary.")));
        if (successor.best().isEmpty()
                && (now.view().phase() instanceof Phase.Steady || now.view().wasRemoved())
                && reasons.stream().noneMatch(reason -> reason.finding().equals(NO_STANDBY))) {
            reasons.add(whyNoSuccessor(now, successor));
        }
        reasons.sort(Comparator.comparingInt(Reason::points).reversed());
        int totalPenalty = reasons.stream().mapToInt(Reason::points).sum();
        boolean automatic =
                blockers.isEmpty() && !now.isViewMissing() && now.view().phase() instanceof Phase.Steady;
        return new ClusterReadiness(
                Math.max(0, MAX_SCORE - totalPenalty),
                List.copyOf(reasons),
                automatic ? successor.best().map(next -> millis(next, settings)).orElse(null) : null,
                (successor.lossless() ? successor.best().map(_ -> 0L) : successor.missingBytes(now)).orElse(null),
                successor.lossless());
    }

    /// Returns whether the cluster would survive the loss of its primary's host, without evaluating any finding.
    public static ClusterStatus.Outlook outlook(ClusterSnapshot now, FailoverParameters configured) {
        ClusterPolicy policy = now.view().policy();
        List<String> obstacles = new ArrayList<>();
        if (now.isStale() || now.isViewMissing()) {
            obstacles.add("The cluster's state is unknown.");
        } else if (policy.detached() != null) {
            obstacles.add("The cluster is detached.");
        } else if (!(now.view().phase() instanceof Phase.Steady)) {
            obstacles.add("The cluster has no established primary.");
        } else {
            FailoverParameters settings = configured.overriddenBy(policy);
            Successor successor = Successor.of(now, settings.maximumLagBytes());
            blockers(now, successor, settings).forEach(blocker -> obstacles.add(blocker.sentence()));
            successor.unfit().ifPresent(why -> obstacles.add(why + "."));
            if (successor.best().isEmpty()) {
                obstacles.add(whyNoSuccessor(now, successor).sentence());
            }
        }
        return new ClusterStatus.Outlook(
                obstacles.isEmpty(), obstacles, policy.managedState().drill());
    }

    /// Unprotected logical slots are deducted once, because their number does not affect a failover.
    private static List<Reason> deductions(List<ClusterFinding> findings) {
        Map<Boolean, List<Reason>> isSlot = findings.stream()
                .filter(ClusterFinding::isFound)
                .map(Reason::of)
                .filter(reason -> reason.points() > 0)
                .collect(Collectors.groupingBy(reason -> reason.finding().equals(LogicalSlotUnprotected.NAME)));
        List<Reason> deductions = new ArrayList<>(isSlot.getOrDefault(false, List.of()));
        List<Reason> slots = isSlot.getOrDefault(true, List.of());
        if (!slots.isEmpty()) {
            Reason first = slots.getFirst();
            String others = slots.size() == 1 ? "" : " In total, %d slots are affected.".formatted(slots.size());
            deductions.add(new Reason(first.points(), first.finding(), first.sentence() + others));
        }
        return deductions;
    }

    private static Reason whyNoSuccessor(ClusterSnapshot now, Successor successor) {
        if (successor.reason() == FAILOVER_MANUAL) {
            return new Reason(
                    BLOCKED_PENALTY,
                    "failover_manual",
                    "Every standby that can be promoted has failover=manual, so an operator must promote one.");
        }
        return now.promotableStandbys().isEmpty()
                        || now.view()
                                .policy()
                                .commitsWaitFor()
                                .filter(set -> set.required() > 0)
                                .isEmpty()
                ? new Reason(MAX_SCORE, NO_STANDBY, "No standby can be promoted.")
                : new Reason(
                        MAX_SCORE,
                        "synchronous_successor_missing",
                        "No standby that can be promoted is certain to have every acknowledged commit.");
    }

    /// Returns the conditions other than findings that block an automatic failover.
    private static List<Reason> blockers(ClusterSnapshot now, Successor successor, FailoverParameters settings) {
        List<Reason> blockers = new ArrayList<>();
        if (now.isWithoutFailoverService()) {
            blockers.add(new Reason(MAX_SCORE, "failover_service_down", "No failover service is connected to Kafka."));
        }
        ClusterPolicy policy = now.view().policy();
        policy.paused()
                .filter(pause -> !pause.isOver(now.asOf()))
                .ifPresent(pause -> blockers.add(new Reason(
                        BLOCKED_PENALTY,
                        "paused",
                        "%s paused automatic failover (%s). Run `pgbaton service unpause` to resume it."
                                .formatted(pause.by(), pause.reason()))));
        policy.failedOver()
                .filter(last -> !last.acknowledged() && isRecent(last, now, settings))
                .ifPresent(last -> blockers.add(new Reason(
                        BLOCKED_PENALTY,
                        "acknowledgement_needed",
                        "The last failover was less than %d min ago and must be acknowledged before the next one."
                                .formatted(settings.minimumInterval().toMinutes()))));
        successor
                .best()
                .filter(_ -> successor.reason() == LAG_ABOVE_LIMIT)
                .ifPresent(next -> blockers.add(new Reason(
                        MAX_SCORE,
                        "successor_too_far_behind",
                        "The best standby, %s, is missing %s of WAL, which exceeds the maximum lag for automatic failover."
                                .formatted(
                                        now.name(next.node()),
                                        SizeText.of(successor.missingBytes(now).orElse(0L))))));
        return blockers;
    }

    static boolean isRecent(ClusterPolicy.LastFailover last, ClusterSnapshot now, FailoverParameters settings) {
        return Duration.between(last.at(), now.asOf()).compareTo(settings.minimumInterval()) < 0;
    }

    private static long millis(Candidate next, FailoverParameters settings) {
        return settings.detectionMillis()
                + AFTER_LEASE_MILLIS
                + next.position().leftToReplay() / REPLAY_BYTES_PER_MILLISECOND;
    }

    private static int penalty(String finding, Severity severity) {
        if (Diagnosis.isAdvice(finding)) {
            return 0;
        }
        if (finding.equals(NO_STANDBY) || finding.equals("view_missing") || finding.equals(ClusterDetached.NAME)) {
            return MAX_SCORE;
        }
        return switch (severity) {
            case CRITICAL -> MAX_SCORE;
            case ERROR -> 40;
            case WARNING -> 15;
            case NOTICE -> 5;
            case INFO -> 0;
        };
    }
}
