package io.pgbaton.agent.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LoginBackoffTest {

    private static final long TICK = Duration.ofMillis(100).toNanos();

    private final LoginBackoff backoff = new LoginBackoff();
    private long now;

    @ParameterizedTest
    @ValueSource(strings = {"28000", "28P01", "53300", "55000"})
    void slowsDownToOneAttemptInThreeSeconds(String state) {
        assertThat(attempts(1, state, 3)).isEqualTo(3);
        attempts(1, state, 100);
        assertThat(attempts(1, state, 300)).isEqualTo(10);
    }

    @ParameterizedTest
    @ValueSource(strings = {"57P03", "08001"})
    void neverDelaysTheLoginToAStartingServer(String state) {
        assertThat(attempts(1, state, 100)).isEqualTo(100);
    }

    @Test
    void startsOverAfterARestartOrALogin() {
        attempts(1, "28000", 100);
        assertThat(attempts(2, "28000", 3)).isEqualTo(3);
        attempts(2, "28000", 100);
        backoff.succeeded();
        assertThat(attempts(2, "28000", 3)).isEqualTo(3);
    }

    private int attempts(long postmaster, String state, int ticks) {
        int attempts = 0;
        for (int tick = 0; tick < ticks; tick++) {
            now += TICK;
            try {
                backoff.check(postmaster, now);
                attempts++;
                backoff.failed(postmaster, new SQLException("rejected", state), now);
            } catch (SQLException e) {
                assertThat(e.getSQLState()).isEqualTo(state);
            }
        }
        return attempts;
    }
}
