package io.pgbaton.agent.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Rules L8 and L9, with a lease of 3 s that was claimed at 10,000 ms and a grace period of 30 s.
class LeaseExtensionTest {

    private static final LeaseRules RULES = LeaseRules.of(Duration.ofSeconds(3), Duration.ofMillis(500));
    private static final Term TERM = new Term(7);
    private static final NodeId A = new NodeId(2);
    private static final NodeId B = new NodeId(3);
    private static final NodeId WITNESS = new NodeId(4);

    private static LeaseClock started(Voters voters) {
        return LeaseClock.none(RULES)
                .lead(new LeaseClock.Leadership(TERM, 4, voters), 10_000)
                .claimSent("a", 10_000)
                .claimRead("a", true, 10_020);
    }

    private static Voters voters(Set<NodeId> standbys, Set<NodeId> witnesses) {
        return new Voters(standbys, witnesses, 30_000, false);
    }

    /// Each of `voters` grants twice a second.
    private static LeaseClock granting(LeaseClock start, long from, long to, boolean vote, NodeId... voters) {
        LeaseClock clock = start;
        for (long now = from; now <= to; now += 500) {
            for (NodeId voter : voters) {
                clock = clock.granted(new LeaseClock.SentGrantRequest(voter, TERM, now), vote, now + 1);
            }
        }
        return clock;
    }

    @Test
    void majorityExtendsLeaseUntilGracePeriodExpires() {
        LeaseClock clock = started(voters(Set.of(A, B), Set.of()));
        assertThat(granting(clock, 10_500, 20_000, true, A).until()).isEqualTo(23_000);
        assertThat(granting(clock, 10_500, 60_000, true, A).until()).isEqualTo(43_000);
    }

    @Test
    void fullRenewalRestartsGracePeriod() {
        LeaseClock clock = granting(started(voters(Set.of(A, B), Set.of())), 10_500, 30_000, true, A);
        clock = granting(clock, 30_000, 30_000, true, B);
        assertThat(granting(clock, 30_500, 90_000, true, A).until()).isEqualTo(63_000);
    }

    @Test
    void witnessVotesButDoesNotRenewInFull() {
        LeaseClock clock = granting(started(voters(Set.of(A), Set.of(WITNESS))), 10_500, 60_000, true, WITNESS);
        assertThat(clock.until()).isEqualTo(43_000);
        assertThat(clock.peerUntil()).isEqualTo(LeaseClock.NEVER);
    }

    @Test
    void halfOfVotersIsNotMajority() {
        LeaseClock clock = started(voters(Set.of(A, B), Set.of(WITNESS)));
        assertThat(granting(clock, 10_500, 20_000, true, A).until()).isEqualTo(13_000);
        assertThat(granting(clock, 10_500, 20_000, true, A, WITNESS).until()).isEqualTo(23_000);
    }

    @Test
    void grantWithoutVoteCountsOnlyTowardFullRenewal() {
        LeaseClock clock = started(voters(Set.of(A, B), Set.of()));
        assertThat(granting(clock, 10_500, 20_000, false, A).until()).isEqualTo(13_000);
        assertThat(granting(clock, 10_500, 20_000, false, A, B).until()).isEqualTo(23_000);
    }

    @Test
    void restartDoesNotProlongGracePeriod() {
        Voters voters = voters(Set.of(A, B), Set.of());
        String file = granting(started(voters), 10_500, 30_000, true, A)
                .record("boot", "/data")
                .format();
        assertThat(file).as("the deadline that the guard reads").contains("\npeer=33000\n");

        LeaseClock resumed = LeaseClock.resumed(RULES, LeaseRecord.parse(file).orElseThrow())
                .lead(new LeaseClock.Leadership(TERM, 4, voters), 31_000);
        assertThat(granting(resumed, 31_000, 90_000, true, A).until()).isEqualTo(43_000);
    }

    @Test
    void standalonePrimaryExtendsLeaseUntilItAdoptsStandby() {
        LeaseClock clock = started(new Voters(Set.of(), Set.of(), 0, true));
        for (long now = 10_500; now <= 600_000; now += 500) {
            clock = clock.extendedAlone(now, now);
        }
        assertThat(clock.until()).isEqualTo(603_000);
        assertThat(clock.extendedAlone(603_000, 603_000).isValid(603_000))
                .as("after it has expired")
                .isFalse();

        LeaseClock followed = clock.lead(new LeaseClock.Leadership(TERM, 5, voters(Set.of(A), Set.of())), 600_100);
        assertThat(followed.extendedAlone(600_500, 600_500).until()).isEqualTo(603_000);
    }
}
