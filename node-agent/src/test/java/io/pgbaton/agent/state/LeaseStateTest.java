package io.pgbaton.agent.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.agent.lease.LeaseClock;
import io.pgbaton.agent.lease.LeaseRules;
import io.pgbaton.agent.lease.Voters;
import io.pgbaton.contracts.id.Term;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LeaseStateTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @Test
    void promotionWakesEveryIdleThreadAndAPrimaryNeverWaits(@TempDir Path directory) throws InterruptedException {
        LeaseState leases = new LeaseState(
                LeaseRules.of(Duration.ofSeconds(3), Duration.ofMillis(500)),
                new LeaseState.Host(new ProcUptime(), new LeaseFile(directory), "/none"),
                new DurableNodeState(new NodeStateFile(directory)));
        List<Thread> idle = List.of(startWaiting(leases), startWaiting(leases));
        await().atMost(TIMEOUT)
                .until(() -> idle.stream().allMatch(each -> each.getState() == Thread.State.TIMED_WAITING));

        Voters none = new Voters(Set.of(), Set.of(), 0, false);
        leases.change((lease, now) -> lease.lead(new LeaseClock.Leadership(new Term(2), 1, none), now));

        await().atMost(TIMEOUT).until(() -> idle.stream().noneMatch(Thread::isAlive));
        assertThat(startWaiting(leases).join(TIMEOUT)).isTrue();
    }

    private static Thread startWaiting(LeaseState leases) {
        return Thread.ofPlatform()
                .daemon()
                .start(() -> leases.awaitLeadership(Duration.ofHours(1).toMillis()));
    }
}
