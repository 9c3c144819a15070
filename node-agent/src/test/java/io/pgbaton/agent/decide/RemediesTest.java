package io.pgbaton.agent.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Timeline;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RemediesTest {

    private static final StandbyDiagnosis GONE =
            new StandbyDiagnosis.Lost("log gone at 0/3000000 on timeline 1", "n1 has no WAL");
    private static final RepairPolicy.Options ALL = new RepairPolicy.Options(true, "/data", Long.MAX_VALUE);
    private static final RepairPolicy.Options NO_CLONE = new RepairPolicy.Options(false, "/data", Long.MAX_VALUE);

    @Test
    void compatibleStandbyFollowsRegardlessOfEarlierAttempts() {
        assertThat(RepairPolicy.next(new StandbyDiagnosis.Compatible(), RepairAttempts.NOTHING.withClone(), NO_CLONE))
                .isEqualTo(new Repair.Follow());
    }

    @Test
    void rewindsSameDivergenceOnceAndThenClones() {
        StandbyDiagnosis found = diverged(2, 2, "0/5000060");
        assertThat(RepairPolicy.next(found, RepairAttempts.NOTHING, ALL)).isEqualTo(new Repair.Rewind());
        assertThat(RepairPolicy.next(found, RepairAttempts.NOTHING.withRewind(found), ALL))
                .isInstanceOf(Repair.Reclone.class);
    }

    @Test
    void rewindsAgainForDifferentDivergence() {
        RepairAttempts before = RepairAttempts.NOTHING.withRewind(diverged(2, 2, "0/5000060"));
        assertThat(RepairPolicy.next(diverged(2, 2, "0/7000060"), before, ALL)).isEqualTo(new Repair.Rewind());
        assertThat(RepairPolicy.next(diverged(3, 3, "0/5000060"), before, ALL)).isEqualTo(new Repair.Rewind());
    }

    @Test
    void neverRewindsPromotionMissingFromControlFile() {
        assertThat(RepairPolicy.next(diverged(2, 1, "0/5000060"), RepairAttempts.NOTHING, ALL))
                .isInstanceOfSatisfying(
                        Repair.Reclone.class,
                        clone -> assertThat(clone.reason()).contains("first checkpoint on timeline 2"));
    }

    @Test
    void requiresOperatorIfCloningIsDisabled() {
        assertThat(RepairPolicy.next(GONE, RepairAttempts.NOTHING, NO_CLONE))
                .isEqualTo(new Repair.NeedsOperator(
                        "n1 has no WAL; rejoin_by_clone is off, so run `pgbaton node reinit` to replace /data"));
    }

    @Test
    void backsOffAndStopsAfterUnsuccessfulClones() {
        assertThat(RepairPolicy.next(GONE, RepairAttempts.NOTHING, ALL)).isInstanceOf(Repair.Reclone.class);
        RepairAttempts once = RepairAttempts.NOTHING.withClone();
        assertThat(RepairPolicy.next(GONE, once, ago(4_000)))
                .isInstanceOfSatisfying(
                        Repair.Wait.class, wait -> assertThat(wait.millis()).isEqualTo(6_000));
        assertThat(RepairPolicy.next(GONE, once, ago(10_000))).isInstanceOf(Repair.Reclone.class);
        RepairAttempts often = once.withClone().withClone();
        assertThat(RepairPolicy.next(GONE, often, ago(599_000))).isInstanceOf(Repair.Wait.class);
        assertThat(RepairPolicy.next(GONE, often, ago(600_000))).isInstanceOf(Repair.Reclone.class);
        often = often.withClone();
        assertThat(RepairPolicy.next(GONE, often, ago(86_400_000))).isInstanceOf(Repair.NeedsOperator.class);
        // under another term, or at an operator's request
        assertThat(RepairPolicy.next(GONE, often, ALL)).isInstanceOf(Repair.Reclone.class);
    }

    @Test
    void backsOffAfterInterruptedBaseBackupsAndKeepsRewindHistory() {
        RepairAttempts broken =
                new RepairAttempts("diverged", 0).withFailedClone().withFailedClone();
        assertThat(broken).isEqualTo(new RepairAttempts("diverged", 2));
        assertThat(RepairPolicy.next(GONE, broken, ago(59_000))).isInstanceOf(Repair.Wait.class);
    }

    @Test
    void waitsOneHourForArchiveBeforeTreatingWalAsLost() {
        StandbyDiagnosis.Lost lost = (StandbyDiagnosis.Lost) GONE;
        assertThat(RepairPolicy.next(new StandbyDiagnosis.InArchive(lost, 3_599_000), RepairAttempts.NOTHING, ALL))
                .isInstanceOfSatisfying(Repair.Wait.class, wait -> {
                    assertThat(wait.millis()).isEqualTo(1_000);
                    assertThat(wait.reason())
                            .startsWith("n1 has no WAL, and restore_command has not fetched it for 3599 s; check that");
                });
        assertThat(RepairPolicy.next(new StandbyDiagnosis.InArchive(lost, 3_600_000), RepairAttempts.NOTHING, ALL))
                .isInstanceOf(Repair.Reclone.class);
    }

    @Test
    void streamsMissingWalFromPrimaryEvenIfCloningIsDisabled() {
        assertThat(RepairPolicy.next(
                        new StandbyDiagnosis.OnlyOnPrimary(new NodeId(1), "n2 has no WAL"),
                        RepairAttempts.NOTHING,
                        NO_CLONE))
                .isEqualTo(new Repair.FollowPrimaryFirst(new NodeId(1), "n2 has no WAL"));
    }

    @Test
    void waitsWhileDiagnosisIsInconclusive() {
        assertThat(RepairPolicy.next(new StandbyDiagnosis.Inconclusive("a restartpoint"), RepairAttempts.NOTHING, ALL))
                .isEqualTo(new Repair.Wait(0, "a restartpoint"));
    }

    private static RepairPolicy.Options ago(long millis) {
        return new RepairPolicy.Options(true, "/data", millis);
    }

    private static StandbyDiagnosis diverged(int timeline, int seen, String fork) {
        var divergence = new TimelineHistory.Divergence(new Timeline(timeline), Optional.of(Lsn.parse(fork)), 96);
        return new StandbyDiagnosis.Diverged(divergence, new Timeline(seen));
    }
}
