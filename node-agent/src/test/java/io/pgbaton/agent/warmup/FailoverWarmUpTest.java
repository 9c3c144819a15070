package io.pgbaton.agent.warmup;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.agent.lease.LeaseRules;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// The warm-up must execute every action and step of a failover.
class FailoverWarmUpTest {

    @Test
    void coversEveryFailoverStep() {
        assertThat(FailoverWarmUp.run(LeaseRules.of(Duration.ofSeconds(3), Duration.ofMillis(500))))
                .contains("Fence", "Freeze", "Promote", "Follow", "Rejoin")
                .containsSubsequence("FetchTail", "Accept", "Claim", "Arm", "Call", "Await", "Done");
    }
}
