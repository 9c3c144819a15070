package io.pgbaton.agent.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.id.Term;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LeaseAfterRestartTest {

    private static final LeaseRules RULES = LeaseRules.of(Duration.ofSeconds(3), Duration.ofMillis(500));
    private static final NodeState AT_SEVEN = NodeState.NEW.adopt(new Term(7), 4);
    private static final LeaseRecord WRITTEN = new LeaseRecord("b1", new Term(7), 13_000, 14_000, 300, "/data");

    private static LeaseAfterRestart restart(NodeState standing, String text, String boot, long now) {
        return LeaseAfterRestart.from(Optional.of(text), standing, RULES, boot, now);
    }

    @Test
    void l7ResumesLeaseBeforeDeadline() {
        assertThat(restart(AT_SEVEN, WRITTEN.format(), "b1", 13_999))
                .isInstanceOfSatisfying(LeaseAfterRestart.Resumed.class, on -> {
                    assertThat(on.lease().term()).isEqualTo(new Term(7));
                    assertThat(on.lease().peerUntil()).isEqualTo(14_000);
                    assertThat(on.lease().kafkaRouteValid(13_999)).isFalse();
                });
    }

    @Test
    void l7FencesWithoutValidLease() {
        assertFenced(restart(AT_SEVEN, WRITTEN.format(), "b1", 14_000), 7, "expired 0 ms before");
        assertFenced(restart(AT_SEVEN, WRITTEN.format(), "b2", 12_000), 7, "host has rebooted");
        assertFenced(restart(NodeState.NEW.adopt(new Term(8), 4), WRITTEN.format(), "b1", 12_000), 8, "is in term 8");
        assertFenced(restart(NodeState.NEW.adopt(new Term(6), 4), WRITTEN.format(), "b1", 12_000), 7, "is in term 6");
        assertFenced(restart(AT_SEVEN.fence(new Term(7)), WRITTEN.format(), "b1", 12_000), 7, "fenced up to term 7");
        assertFenced(restart(AT_SEVEN, "boot=b1\nterm=7\n", "b1", 12_000), 7, "cannot be read");
        assertFenced(restart(AT_SEVEN, "", "b1", 12_000), 7, "cannot be read");
    }

    private static void assertFenced(LeaseAfterRestart restart, long term, String reason) {
        assertThat(restart).isInstanceOfSatisfying(LeaseAfterRestart.Fence.class, fence -> {
            assertThat(fence.term()).isEqualTo(new Term(term));
            assertThat(fence.reason()).contains(reason);
        });
    }

    @Test
    void l7DoesNotFenceWithoutLeaseFile() {
        assertThat(LeaseAfterRestart.from(Optional.empty(), AT_SEVEN, RULES, "b1", 12_000))
                .isEqualTo(new LeaseAfterRestart.NoLease());
    }

    @Test
    void leaseRecordRoundTrips() {
        assertThat(WRITTEN.format()).isEqualTo("""
                boot=b1
                term=7
                bus=13000
                peer=14000
                kill_before=300
                data_directory=/data
                """);
        assertThat(LeaseRecord.parse(WRITTEN.format())).contains(WRITTEN);
    }

    @Test
    void writesRenewalOnceDeadlineAdvancesByHalfHeartbeat() {
        assertThat(WRITTEN.isStale(new LeaseRecord("b1", new Term(7), 13_249, 14_249, 300, "/data"), RULES))
                .isFalse();
        assertThat(WRITTEN.isStale(new LeaseRecord("b1", new Term(7), 13_250, 14_000, 300, "/data"), RULES))
                .isTrue();
        assertThat(WRITTEN.isStale(new LeaseRecord("b1", new Term(7), 13_000, 14_250, 300, "/data"), RULES))
                .isTrue();
        assertThat(WRITTEN.isStale(new LeaseRecord("b1", new Term(8), 13_000, 14_000, 300, "/data"), RULES))
                .isTrue();
    }

    @Test
    void marginsFitShortestLease() {
        LeaseRules shortest = LeaseRules.of(LeaseRules.MIN_LENGTH, Duration.ofMillis(200));
        assertThat(shortest.killBefore()).isEqualTo(100);
        assertThat(shortest.actBefore()).isEqualTo(200);
        assertThat(shortest.grantDuration()).isEqualTo(1_010);
        assertThat(RULES.killBefore()).isEqualTo(300);
        assertThat(RULES.actBefore()).isEqualTo(600);
    }
}
