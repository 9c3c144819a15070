package io.pgbaton.service.login;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class AuditRateLimiterTest {

    private static final long INTERVAL = Duration.ofSeconds(10).toNanos();

    private final AuditRateLimiter limiter = new AuditRateLimiter(Duration.ofSeconds(10));

    @Test
    void admitsOneEventPerKeyAndCountsSuppressed() {
        assertThat(limiter.admit("10.0.0.1", 0)).hasValue(0);
        assertThat(limiter.admit("10.0.0.1", 1)).isEmpty();
        assertThat(limiter.admit("10.0.0.2", 1)).hasValue(0);
        assertThat(limiter.admit("10.0.0.1", INTERVAL)).hasValue(1);
    }

    @Test
    void limitsTotalAcrossManyAddresses() {
        long admitted = 0;
        for (int each = 0; each < 1_000; each++) {
            admitted += limiter.admit("2001:db8::" + each, each).isPresent() ? 1 : 0;
        }

        assertThat(admitted).isEqualTo(AuditRateLimiter.MAX_EVENTS_PER_INTERVAL);
        assertThat(limiter.admit("another", INTERVAL)).hasValue(1_000 - AuditRateLimiter.MAX_EVENTS_PER_INTERVAL);
    }
}
