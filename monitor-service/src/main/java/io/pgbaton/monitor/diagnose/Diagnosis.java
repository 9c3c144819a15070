package io.pgbaton.monitor.diagnose;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.fleet.ClusterStatus.Health;
import io.pgbaton.monitor.diagnose.check.AgentReportsProblem;
import io.pgbaton.monitor.diagnose.check.AgentVersionsDiffer;
import io.pgbaton.monitor.diagnose.check.ArchiverFailing;
import io.pgbaton.monitor.diagnose.check.ClockSkew;
import io.pgbaton.monitor.diagnose.check.ClusterCheck;
import io.pgbaton.monitor.diagnose.check.ClusterDetached;
import io.pgbaton.monitor.diagnose.check.ClusterFinding;
import io.pgbaton.monitor.diagnose.check.ClusterHalted;
import io.pgbaton.monitor.diagnose.check.CommitsUnconfirmed;
import io.pgbaton.monitor.diagnose.check.DiskFilling;
import io.pgbaton.monitor.diagnose.check.DuplicateAgent;
import io.pgbaton.monitor.diagnose.check.FailoverInProgress;
import io.pgbaton.monitor.diagnose.check.FindingKind;
import io.pgbaton.monitor.diagnose.check.LeaseMarginLow;
import io.pgbaton.monitor.diagnose.check.LogicalSlotUnprotected;
import io.pgbaton.monitor.diagnose.check.LongPause;
import io.pgbaton.monitor.diagnose.check.NoElectableStandby;
import io.pgbaton.monitor.diagnose.check.NoPrimary;
import io.pgbaton.monitor.diagnose.check.NodeDefects;
import io.pgbaton.monitor.diagnose.check.NodeSilent;
import io.pgbaton.monitor.diagnose.check.NotRegistered;
import io.pgbaton.monitor.diagnose.check.ParametersNotApplied;
import io.pgbaton.monitor.diagnose.check.PoolerNotControlled;
import io.pgbaton.monitor.diagnose.check.PreparedTransactionOld;
import io.pgbaton.monitor.diagnose.check.PrimaryAgentSilent;
import io.pgbaton.monitor.diagnose.check.PromotionBlocked;
import io.pgbaton.monitor.diagnose.check.ReplayDelayed;
import io.pgbaton.monitor.diagnose.check.ReplayStalled;
import io.pgbaton.monitor.diagnose.check.RestartPending;
import io.pgbaton.monitor.diagnose.check.RewindImpossible;
import io.pgbaton.monitor.diagnose.check.RoleDiffers;
import io.pgbaton.monitor.diagnose.check.ServerDown;
import io.pgbaton.monitor.diagnose.check.SettingsDiffer;
import io.pgbaton.monitor.diagnose.check.SlotIdle;
import io.pgbaton.monitor.diagnose.check.SlotRetainsWal;
import io.pgbaton.monitor.diagnose.check.SlotUnused;
import io.pgbaton.monitor.diagnose.check.StandbyDetached;
import io.pgbaton.monitor.diagnose.check.StandbyLagging;
import io.pgbaton.monitor.diagnose.check.SynchronousDegraded;
import io.pgbaton.monitor.diagnose.check.SystemIdDiffers;
import io.pgbaton.monitor.diagnose.check.TimelineDiffers;
import io.pgbaton.monitor.diagnose.check.TwoPrimaries;
import io.pgbaton.monitor.diagnose.check.UnloggedTables;
import io.pgbaton.monitor.diagnose.check.ViewMissing;
import io.pgbaton.monitor.diagnose.check.WitnessRecommended;
import io.pgbaton.monitor.diagnose.check.WraparoundRisk;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The findings that determine a cluster's health, with the most serious kinds first.
public record Diagnosis(List<ClusterFinding> findings) {

    /// Checks for current problems. They determine the cluster's health.
    private static final List<ClusterCheck> HEALTH_CHECKS = List.of(
            new ClusterHalted(),
            new ClusterDetached(),
            new FailoverInProgress(),
            new TwoPrimaries(),
            new NoPrimary(),
            new ViewMissing(),
            new PrimaryAgentSilent(),
            new SystemIdDiffers(),
            new DuplicateAgent(),
            new CommitsUnconfirmed(),
            new RoleDiffers(),
            new NodeSilent(),
            new ServerDown(),
            new StandbyDetached(),
            new TimelineDiffers(),
            new StandbyLagging(),
            new NotRegistered(),
            new ReplayStalled(),
            new AgentReportsProblem(),
            new SlotUnused());

    /// Checks for problems that will develop over time or would surface after the next failure.
    private static final List<ClusterCheck> RISK_CHECKS = List.of(
            new DiskFilling(),
            new ArchiverFailing(),
            new WraparoundRisk(),
            new SynchronousDegraded(),
            new NoElectableStandby(),
            new PromotionBlocked(),
            NodeDefects.UNFIT,
            NodeDefects.AT_RISK,
            new PoolerNotControlled(),
            new LogicalSlotUnprotected(),
            new SlotRetainsWal(),
            new SlotIdle(),
            new ReplayDelayed(),
            new LongPause(),
            new PreparedTransactionOld(),
            new RewindImpossible(),
            new SettingsDiffer(),
            new RestartPending(),
            new ParametersNotApplied(),
            new ClockSkew(),
            new LeaseMarginLow(),
            new AgentVersionsDiffer());

    /// Recommendations. They are listed like other findings, but emit no event and cost no readiness points.
    private static final List<ClusterCheck> ADVICE = List.of(new WitnessRecommended(), new UnloggedTables());

    private static final List<ClusterCheck> ALL =
            Stream.of(HEALTH_CHECKS, RISK_CHECKS, ADVICE).flatMap(List::stream).toList();

    private static final Set<String> HEALTH_CHECK_NAMES =
            HEALTH_CHECKS.stream().map(check -> check.kind().name()).collect(Collectors.toUnmodifiableSet());

    /// Replaces all checks for a stale snapshot. It is never opened as a finding.
    private static final FindingKind UNKNOWN = FindingKind.of(
                    "state_unknown",
                    Severity.CRITICAL,
                    "The state is unknown: the monitor has no current data from Kafka.",
                    "See `docs/troubleshooting/kafka-outage.md`.")
            .withHealth(Health.DEGRADED);

    /// Selects the current problems from the result of [#allFindings].
    public static Diagnosis fromFindings(List<ClusterFinding> allFindings) {
        return new Diagnosis(allFindings.stream()
                .filter(found -> found.isFound()
                        && (HEALTH_CHECK_NAMES.contains(found.kind().name())
                                || found.kind().equals(UNKNOWN)))
                .toList());
    }

    /// Runs the checks for current problems.
    public static Diagnosis of(ClusterSnapshot now) {
        return new Diagnosis(
                runChecks(HEALTH_CHECKS, now).filter(ClusterFinding::isFound).toList());
    }

    /// Runs all checks. The result includes future risks and values that are close to their thresholds.
    public static List<ClusterFinding> allFindings(ClusterSnapshot now) {
        return runChecks(ALL, now).toList();
    }

    private static Stream<ClusterFinding> runChecks(List<ClusterCheck> checks, ClusterSnapshot now) {
        if (now.isStale()) {
            return Stream.of(UNKNOWN.found(UNKNOWN.meaning()));
        }
        return checks.stream()
                .filter(check -> now.view().policy().detached() == null || check instanceof ClusterDetached)
                .flatMap(check -> check.evaluate(now))
                .filter(found -> found.kind().isEnabled(now, found.node()));
    }

    public static List<FindingKind> kinds() {
        return ALL.stream().map(ClusterCheck::kind).toList();
    }

    public static boolean isAdvice(String finding) {
        return ADVICE.stream().anyMatch(check -> check.kind().name().equals(finding));
    }

    /// Returns the check with this finding name, or empty if this version does not know the name.
    public static Optional<ClusterCheck> check(String finding) {
        return ALL.stream().filter(check -> check.kind().name().equals(finding)).findFirst();
    }

    /// Returns the worst health. A halt takes precedence over everything, and a failover in progress over a missing
    /// primary.
    public Health health() {
        return List.of(Health.HALTED, Health.FAILING_OVER, Health.DOWN, Health.DEGRADED).stream()
                .filter(health ->
                        findings.stream().anyMatch(finding -> finding.kind().health() == health))
                .findFirst()
                .orElse(Health.OK);
    }

    public List<String> messages() {
        return findings.stream().map(ClusterFinding::sentence).toList();
    }

    /// Returns what to do about a finding, or an empty string if this version does not know it.
    public static String adviceFor(String finding) {
        return ALL.stream()
                .map(ClusterCheck::kind)
                .filter(kind -> kind.name().equals(finding))
                .map(FindingKind::advice)
                .findFirst()
                .orElse("");
    }
}
