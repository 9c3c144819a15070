package io.pgbaton.agent.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// L = 3000, h = 500, a = 600, g = 300. Node 1 is the primary, and nodes 2 and 3 are standbys.
class LeaseClockTest {

    private static final LeaseRules RULES = LeaseRules.of(Duration.ofSeconds(3), Duration.ofMillis(500));
    private static final NodeId TWO = new NodeId(2);
    private static final NodeId THREE = new NodeId(3);
    private static final LeaseClock CANDIDATE = LeaseClock.none(RULES).lead(reign(7, 4, TWO, THREE), 10_000);

    /// A lease claimed at 10,000 ms.
    private static final LeaseClock BEGUN = CANDIDATE.claimSent("a", 10_000).claimRead("a", true, 10_020);

    private static LeaseClock.Leadership reign(long term, long view, NodeId... grantRequest) {
        return new LeaseClock.Leadership(new Term(term), view, Set.of(grantRequest));
    }

    private static LeaseClock.SentHeartbeat beat(long term, long sentAt) {
        return new LeaseClock.SentHeartbeat(new Term(term), sentAt);
    }

    private static LeaseClock.SentGrantRequest grantRequest(NodeId from, long sentAt) {
        return new LeaseClock.SentGrantRequest(from, new Term(7), sentAt);
    }

    @Test
    void l1cOnlyClaimStartsLease() {
        assertThat(CANDIDATE.claimDue(10_000)).isTrue();
        LeaseClock without = CANDIDATE
                .acknowledged(beat(7, 10_000), 10_010)
                .granted(grantRequest(TWO, 10_000), true, 10_010)
                .granted(grantRequest(THREE, 10_000), true, 10_010);
        assertThat(without.begun()).isFalse();
        assertThat(without.isValid(10_010)).isFalse();
        assertThat(BEGUN.isValid(12_999)).isTrue();
        assertThat(BEGUN.isValid(13_000)).isFalse();
        assertThat(BEGUN.kafkaUntil()).isEqualTo(13_000);
    }

    @Test
    void l1cInvalidClaimStartsNothingAndAllowsRetry() {
        LeaseClock refused = CANDIDATE.claimSent("a", 10_000).claimRead("a", false, 10_020);
        assertThat(refused.begun()).isFalse();
        assertThat(refused.claimDue(10_020)).isTrue();
    }

    @Test
    void l1cLateClaimStartsNothing() {
        assertThat(CANDIDATE.claimSent("a", 10_000).claimRead("a", true, 13_000).begun())
                .isFalse();
    }

    @Test
    void l1cClaimWithUnknownSendTimeStartsNothing() {
        assertThat(CANDIDATE.claimRead("of another run", true, 10_020).begun()).isFalse();
    }

    @Test
    void l1cResendsUnconfirmedClaimAndAcceptsEither() {
        LeaseClock waiting = CANDIDATE.claimSent("a", 10_000);
        assertThat(waiting.claimDue(10_000 + RULES.claimRetryInterval() - 1)).isFalse();
        assertThat(waiting.claimDue(10_000 + RULES.claimRetryInterval())).isTrue();
        LeaseClock two = waiting.claimSent("b", 11_000);
        assertThat(two.claimRead("a", true, 11_500).kafkaUntil()).isEqualTo(13_000);
        assertThat(two.claimRead("b", true, 11_500).kafkaUntil()).isEqualTo(14_000);
    }

    @Test
    void l1AcknowledgementRenewsFromSendTimeInAnyOrder() {
        LeaseClock later = BEGUN.acknowledged(beat(7, 10_900), 11_000);
        assertThat(later.kafkaUntil()).isEqualTo(13_900);
        assertThat(later.acknowledged(beat(7, 10_400), 11_001).kafkaUntil()).isEqualTo(13_900);
    }

    @Test
    void l1AcknowledgementAfterExpiryDoesNotRenew() {
        assertThat(BEGUN.acknowledged(beat(7, 12_900), 13_000).isValid(13_000)).isFalse();
        assertThat(BEGUN.acknowledged(beat(7, 12_900), 12_999).isValid(15_899)).isTrue();
    }

    @Test
    void l1AcknowledgementDoesNotRenewExpiredKafkaRoute() {
        LeaseClock peers = peers(BEGUN, 12_500);
        LeaseClock late = peers.acknowledged(beat(7, 12_900), 13_100);
        assertThat(late.kafkaRouteValid(13_100)).isFalse();
        assertThat(late.kafkaUntil()).isEqualTo(13_000);
        assertThat(late.isValid(15_499)).isTrue();
        assertThat(late.isValid(15_500)).isFalse();
    }

    @Test
    void l1IgnoresHeartbeatOfAnotherTerm() {
        assertThat(BEGUN.acknowledged(beat(6, 11_000), 11_010).kafkaUntil()).isEqualTo(13_000);
    }

    @Test
    void l1cClaimRestoresKafkaRouteWhilePeerRouteHolds() {
        LeaseClock peers = peers(BEGUN, 12_500);
        assertThat(peers.claimDue(12_999)).isFalse();
        assertThat(peers.claimDue(13_000)).isTrue();
        LeaseClock back = peers.claimSent("b", 13_100).claimRead("b", true, 13_200);
        assertThat(back.kafkaUntil()).isEqualTo(16_100);
        assertThat(back.acknowledged(beat(7, 13_300), 13_310).kafkaUntil()).isEqualTo(16_300);
    }

    @Test
    void l1cClaimDoesNotRestoreExpiredLease() {
        LeaseClock claimed = BEGUN.claimSent("b", 12_900).claimRead("b", true, 13_000);
        assertThat(claimed.isValid(13_000)).isFalse();
        assertThat(claimed.claimDue(13_100)).isFalse();
    }

    @Test
    void l2PeerRouteStartsAtEarliestRequestOnceAllGranted() {
        LeaseClock one = BEGUN.granted(grantRequest(TWO, 10_600), true, 10_610);
        assertThat(one.peerRouteValid(10_610)).isFalse();
        LeaseClock both = one.granted(grantRequest(THREE, 10_500), true, 10_700);
        assertThat(both.peerUntil()).isEqualTo(13_500);
        assertThat(both.granted(grantRequest(TWO, 11_000), true, 11_010).peerUntil())
                .isEqualTo(13_500);
        assertThat(both.granted(grantRequest(TWO, 11_000), true, 11_010)
                        .granted(grantRequest(THREE, 11_100), true, 11_110)
                        .peerUntil())
                .isEqualTo(14_000);
    }

    @Test
    void l2GrantDoesNotRestoreExpiredLease() {
        LeaseClock one = BEGUN.granted(grantRequest(TWO, 12_900), true, 12_910);
        assertThat(one.granted(grantRequest(THREE, 12_900), true, 13_000).isValid(13_000))
                .isFalse();
        assertThat(peers(BEGUN, 12_500)
                        .granted(grantRequest(TWO, 15_499), true, 15_500)
                        .isValid(15_500))
                .isFalse();
    }

    @Test
    void l2RequestsGrantsOnlyWithLeaseAndStandbys() {
        assertThat(CANDIDATE.grantsWanted(10_000)).isEmpty();
        assertThat(BEGUN.grantsWanted(10_100)).containsExactlyInAnyOrder(TWO, THREE);
        assertThat(BEGUN.grantsWanted(13_000)).isEmpty();
        LeaseClock alone = BEGUN.lead(reign(7, 5), 10_100);
        assertThat(alone.granted(grantRequest(TWO, 10_100), true, 10_110).peerUntil())
                .isEqualTo(LeaseClock.NEVER);
    }

    @Test
    void m1NewerViewRequiresGrantsFromAllItsStandbys() {
        NodeId four = new NodeId(4);
        LeaseClock one = BEGUN.granted(grantRequest(TWO, 10_500), true, 10_510);
        LeaseClock more =
                one.lead(reign(7, 5, TWO, THREE, four), 10_520).granted(grantRequest(THREE, 10_500), true, 10_530);
        assertThat(more.peerRouteValid(10_530)).isFalse();
        // the earlier grant of node 2 still applies
        assertThat(more.granted(grantRequest(four, 10_540), true, 10_550).peerUntil())
                .isEqualTo(13_500);
        LeaseClock fewer = one.lead(reign(7, 5, THREE), 10_520);
        assertThat(fewer.granted(grantRequest(TWO, 10_540), true, 10_550).peerUntil())
                .isEqualTo(LeaseClock.NEVER);
        assertThat(fewer.granted(grantRequest(THREE, 10_540), true, 10_550).peerUntil())
                .isEqualTo(13_540);
        // a node that left and rejoined must grant again
        assertThat(fewer.lead(reign(7, 6, TWO, THREE), 10_560)
                        .granted(grantRequest(THREE, 10_570), true, 10_580)
                        .peerRouteValid(10_580))
                .isFalse();
    }

    @Test
    void m1NewerViewKeepsExistingDeadline() {
        assertThat(peers(BEGUN, 11_000).lead(reign(7, 5, TWO), 11_100).peerUntil())
                .isEqualTo(14_000);
        assertThat(BEGUN.lead(reign(7, 3, TWO), 11_100).leadership().view()).isEqualTo(4);
    }

    @Test
    void f10HolderAdoptsNewerTermWithoutGap() {
        LeaseClock newer = peers(BEGUN, 10_500).lead(reign(8, 6, TWO, THREE), 11_000);
        assertThat(newer.term()).isEqualTo(new Term(8));
        assertThat(newer.begun()).isTrue();
        assertThat(newer.kafkaUntil()).isEqualTo(13_000);
        assertThat(newer.peerUntil()).isEqualTo(13_500);
        assertThat(newer.claimDue(11_000)).isFalse();
        assertThat(newer.acknowledged(beat(7, 10_900), 11_010).kafkaUntil()).isEqualTo(13_000);
        assertThat(newer.acknowledged(beat(8, 11_000), 11_010).kafkaUntil()).isEqualTo(14_000);
    }

    @Test
    void f10NodeWithoutLeaseMustClaimNewerTerm() {
        LeaseClock newer = BEGUN.lead(reign(8, 6, TWO, THREE), 13_000);
        assertThat(newer.begun()).isFalse();
        assertThat(newer.isValid(13_000)).isFalse();
        assertThat(newer.claimDue(13_000)).isTrue();
    }

    @Test
    void f10IgnoresClaimOfOldTerm() {
        LeaseClock newer = CANDIDATE.claimSent("a", 10_000).lead(reign(8, 6, TWO), 10_010);
        assertThat(newer.claimRead("a", true, 10_020).begun()).isFalse();
    }

    @Test
    void f7IgnoresOlderTerm() {
        assertThat(BEGUN.lead(reign(6, 9), 11_000)).isSameAs(BEGUN);
    }

    @Test
    void l3AgentFencesBeforeDeadline() {
        assertThat(BEGUN.fenceAt()).isEqualTo(12_400);
        assertThat(BEGUN.fenceDue(12_399)).isFalse();
        assertThat(BEGUN.fenceDue(12_400)).isTrue();
        assertThat(CANDIDATE.fenceDue(99_000)).isFalse();
        assertThat(peers(BEGUN, 12_000).fenceDue(12_400)).isFalse();
    }

    @Test
    void l3FastShutdownIsLimitedByGuardMargin() {
        assertThat(BEGUN.fastShutdownMillis(12_400)).isEqualTo(300);
        assertThat(BEGUN.fastShutdownMillis(12_600)).isEqualTo(100);
        assertThat(BEGUN.fastShutdownMillis(12_700)).isZero();
        assertThat(BEGUN.fastShutdownMillis(19_000)).isZero();
        assertThat(LeaseClock.none(RULES).fastShutdownMillis(19_000)).isZero();
    }

    @Test
    void l3IgnoresInFlightRenewalsAfterEnd() {
        LeaseClock ended = BEGUN.claimSent("b", 12_000).ended();
        assertThat(ended.claimRead("b", true, 12_010)
                        .acknowledged(beat(7, 12_000), 12_010)
                        .leads())
                .isFalse();
    }

    @Test
    void l7RestartKeepsDeadlinesAndDropsInFlightRenewals() {
        LeaseRecord written = peers(BEGUN, 11_000).record("boot", "/data");
        LeaseClock again = LeaseClock.resumed(RULES, written);
        assertThat(again.kafkaUntil()).isEqualTo(13_000);
        assertThat(again.peerUntil()).isEqualTo(14_000);
        assertThat(again.term()).isEqualTo(new Term(7));
        assertThat(again.claimRead("b", true, 12_010).kafkaUntil()).isEqualTo(13_000);
        assertThat(again.grantsWanted(12_000)).isEmpty();
        assertThat(again.lead(reign(7, 4, TWO, THREE), 12_000).grantsWanted(12_000))
                .hasSize(2);
    }

    private static LeaseClock peers(LeaseClock clock, long sentAt) {
        return clock.granted(grantRequest(TWO, sentAt), true, sentAt + 1)
                .granted(grantRequest(THREE, sentAt), true, sentAt + 2);
    }
}
