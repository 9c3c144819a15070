package io.pgbaton.agent.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class GrantsTest {

    private static final LeaseRules RULES = LeaseRules.of(Duration.ofSeconds(3), Duration.ofMillis(500));
    private static final NodeState AT_SEVEN = NodeState.NEW.adopt(new Term(7), 4);
    private static final LeaseClock NO_LEASE = LeaseClock.none(RULES);

    private static Grants.Response ask(NodeState standing, long term, boolean leads) {
        return Grants.NONE.evaluate(
                new Grants.Request(new Term(term), 4, new NodeId(1)), standing, leads, RULES, 10_000);
    }

    private static FreezeReply freeze(long term, boolean released, Grants grants, @Nullable Long received, long now) {
        Decision.Freeze freeze = new Decision.Freeze(new ClusterId("c"), 9, new Term(term), released);
        return FreezeReply.to(freeze, AT_SEVEN, new FreezeReply.LeaseContext(grants, NO_LEASE), received, now);
    }

    @Test
    void l2GrantLastsForLeasePlusDrift() {
        Grants.Response answer = ask(AT_SEVEN, 7, false);
        assertThat(answer.granted()).isTrue();
        assertThat(answer.promised()).isEqualTo(new Term(7));
        assertThat(answer.updated().isActive(13_029)).isTrue();
        assertThat(answer.updated().isActive(13_030)).isFalse();
    }

    @Test
    void l2NoGrantAfterPromisingHigherTerm() {
        Grants.Response answer = ask(AT_SEVEN.promise(new Term(8)), 7, false);
        assertThat(answer.granted()).isFalse();
        assertThat(answer.promised()).isEqualTo(new Term(8));
        assertThat(answer.updated()).isEqualTo(Grants.NONE);
    }

    @Test
    void l2PrimaryDoesNotGrant() {
        assertThat(ask(AT_SEVEN, 7, true).granted()).isFalse();
        assertThat(ask(NodeState.NEW, 0, false).granted()).isFalse();
    }

    @Test
    void l2GrantsPromisedTermToElectedNode() {
        assertThat(ask(AT_SEVEN.promise(new Term(8)), 8, false).granted()).isTrue();
    }

    @Test
    void f3NoPromiseWhileGrantIsActive() {
        Grants granted = ask(AT_SEVEN, 7, false).updated();
        assertThat(freeze(8, false, granted, null, 11_000)).isEqualTo(new FreezeReply.Alive(1_000));
        assertThat(freeze(8, false, granted, null, 13_030)).isEqualTo(new FreezeReply.Promise());
    }

    @Test
    void f3NoPromiseWhileReceivingFromPrimary() {
        assertThat(freeze(8, false, Grants.NONE, 2_699L, 11_000)).isEqualTo(new FreezeReply.Alive(2_699));
        assertThat(freeze(8, false, Grants.NONE, 2_700L, 11_000)).isEqualTo(new FreezeReply.Promise());
        assertThat(freeze(8, false, Grants.NONE, null, 11_000)).isEqualTo(new FreezeReply.Promise());
    }

    @Test
    void f3ReleaseSkipsWait() {
        Grants granted = ask(AT_SEVEN, 7, false).updated();
        assertThat(freeze(8, true, granted, 1L, 11_000)).isEqualTo(new FreezeReply.Promise());
    }

    @Test
    void f4IgnoresFreezeBelowPromise() {
        assertThat(freeze(6, true, Grants.NONE, null, 11_000)).isEqualTo(new FreezeReply.Ignore());
    }

    @Test
    void f10LeaseHolderIgnoresFreeze() {
        LeaseClock begun = NO_LEASE.lead(new LeaseClock.Leadership(new Term(7), 4, java.util.Set.of()), 10_000)
                .claimSent("a", 10_000)
                .claimRead("a", true, 10_010);
        Decision.Freeze freeze = new Decision.Freeze(new ClusterId("c"), 9, new Term(8), true);
        assertThat(FreezeReply.to(freeze, AT_SEVEN, new FreezeReply.LeaseContext(Grants.NONE, begun), null, 10_020))
                .isEqualTo(new FreezeReply.Ignore());
    }

    @Test
    void l7RestartCountsAsGrant() {
        Grants restarted = Grants.atStart(RULES, 50_000);
        assertThat(freeze(8, false, restarted, null, 53_029)).isEqualTo(new FreezeReply.Alive(3_029));
        assertThat(freeze(8, false, restarted, null, 53_030)).isEqualTo(new FreezeReply.Promise());
    }
}
