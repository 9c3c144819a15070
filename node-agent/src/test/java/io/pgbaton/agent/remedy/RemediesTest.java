package io.pgbaton.agent.remedy;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.agent.moves.TimelineHistory;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Timeline;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RemediesTest {

    private static final StandbyDiagnosis GONE =
            new StandbyDiagnosis.Lost("log gone at 0/3000000 on timeline 1", "n1 has no WAL");
    private static final Remedies.Means ALL = new Remedies.Means(true, "/data", Long.MAX_VALUE);
    private static final Remedies.Means NO_CLONE = new Remedies.Means(false, "/data", Long.MAX_VALUE);

    @Test
    void compatibleStandbyFollowsRegardlessOfEarlierAttempts() {
        assertThat(Remedies.next(new StandbyDiagnosis.Fits(), TriedRemedies.NOTHING.anotherClone(), NO_CLONE))
                .isEqualTo(new Remedy.Follow());
    }

    @Test
    void rewindsSameDivergenceOnceAndThenClones() {
        StandbyDiagnosis found = diverged(2, 2, "0/5000060");
        assertThat(Remedies.next(found, TriedRemedies.NOTHING, ALL)).isEqualTo(new Remedy.Rewind());
        assertThat(Remedies.next(found, TriedRemedies.NOTHING.rewindOf(found), ALL))
                .isInstanceOf(Remedy.CloneAnew.class);
    }

    @Test
    void rewindsAgainForDifferentDivergence() {
        TriedRemedies before = TriedRemedies.NOTHING.rewindOf(diverged(2, 2, "0/5000060"));
        assertThat(Remedies.next(diverged(2, 2, "0/7000060"), before, ALL)).isEqualTo(new Remedy.Rewind());
        assertThat(Remedies.next(diverged(3, 3, "0/5000060"), before, ALL)).isEqualTo(new Remedy.Rewind());
    }

    @Test
    void neverRewindsPromotionMissingFromControlFile() {
        assertThat(Remedies.next(diverged(2, 1, "0/5000060"), TriedRemedies.NOTHING, ALL))
                .isInstanceOfSatisfying(
                        Remedy.CloneAnew.class,
                        clone -> assertThat(clone.why()).contains("first checkpoint on timeline 2"));
    }

    @Test
    void requiresOperatorIfCloningIsDisabled() {
        assertThat(Remedies.next(GONE, TriedRemedies.NOTHING, NO_CLONE))
                .isEqualTo(new Remedy.AskPerson(
                        "n1 has no WAL; rejoin_by_clone is off, so empty /data and run" + " `pgbaton standby clone`"));
    }

    @Test
    void backsOffAfterUnsuccessfulClones() {
        assertThat(Remedies.next(GONE, TriedRemedies.NOTHING, ALL)).isInstanceOf(Remedy.CloneAnew.class);
        TriedRemedies once = TriedRemedies.NOTHING.anotherClone();
        assertThat(Remedies.next(GONE, once, ago(4_000)))
                .isInstanceOfSatisfying(
                        Remedy.Wait.class, wait -> assertThat(wait.millis()).isEqualTo(6_000));
        assertThat(Remedies.next(GONE, once, ago(10_000))).isInstanceOf(Remedy.CloneAnew.class);
        TriedRemedies often = once;
        for (int i = 0; i < 20; i++) {
            often = often.anotherClone();
        }
        assertThat(Remedies.next(GONE, often, ago(3_599_000))).isInstanceOf(Remedy.Wait.class);
        assertThat(Remedies.next(GONE, often, ago(3_600_000))).isInstanceOf(Remedy.CloneAnew.class);
        // under another term, or at an operator's request
        assertThat(Remedies.next(GONE, often, ALL)).isInstanceOf(Remedy.CloneAnew.class);
    }

    @Test
    void backsOffAfterInterruptedBaseBackupsAndKeepsRewindHistory() {
        TriedRemedies broken = new TriedRemedies("diverged", 0).brokenClone().brokenClone();
        assertThat(broken).isEqualTo(new TriedRemedies("diverged", 2));
        assertThat(Remedies.next(GONE, broken, ago(59_000))).isInstanceOf(Remedy.Wait.class);
    }

    @Test
    void waitsOneHourForArchiveBeforeTreatingWalAsLost() {
        StandbyDiagnosis.Lost lost = (StandbyDiagnosis.Lost) GONE;
        assertThat(Remedies.next(new StandbyDiagnosis.InArchive(lost, 3_599_000), TriedRemedies.NOTHING, ALL))
                .isInstanceOfSatisfying(Remedy.Wait.class, wait -> {
                    assertThat(wait.millis()).isEqualTo(1_000);
                    assertThat(wait.why())
                            .startsWith("n1 has no WAL, and restore_command has not fetched it for 3599 s; check that");
                });
        assertThat(Remedies.next(new StandbyDiagnosis.InArchive(lost, 3_600_000), TriedRemedies.NOTHING, ALL))
                .isInstanceOf(Remedy.CloneAnew.class);
    }

    @Test
    void streamsMissingWalFromPrimaryEvenIfCloningIsDisabled() {
        assertThat(Remedies.next(
                        new StandbyDiagnosis.AtPrimary(new NodeId(1), "n2 has no WAL"),
                        TriedRemedies.NOTHING,
                        NO_CLONE))
                .isEqualTo(new Remedy.FollowFirst(new NodeId(1), "n2 has no WAL"));
    }

    @Test
    void waitsWhileDiagnosisIsInconclusive() {
        assertThat(Remedies.next(new StandbyDiagnosis.Unsettled("a restartpoint"), TriedRemedies.NOTHING, ALL))
                .isEqualTo(new Remedy.Wait(0, "a restartpoint"));
    }

    private static Remedies.Means ago(long millis) {
        return new Remedies.Means(true, "/data", millis);
    }

    private static StandbyDiagnosis diverged(int timeline, int seen, String fork) {
        var divergence = new TimelineHistory.Divergence(new Timeline(timeline), Optional.of(Lsn.parse(fork)), 96);
        return new StandbyDiagnosis.Diverged(divergence, new Timeline(seen));
    }
}
