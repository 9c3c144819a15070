package io.pgbaton.notifier.receiver;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.notifier.delivery.AttemptOutcome;
import org.junit.jupiter.api.Test;

class SecretMaskerTest {

    private final SecretMasker secrets = new SecretMasker();

    @Test
    void masksCompleteAndTruncatedSecrets() {
        secrets.add("0123456789abcdef0123456789ABCDEF");
        secrets.add("https://hooks.example.com/services/T00000000/XXXXXXXXXXXXXXXXXXXXXXXX");
        secrets.add("whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw");
        secrets.add("ab");

        assertThat(secrets.masked("routing_key 0123456789abcdef0123456789ABCDEF is invalid"))
                .isEqualTo("routing_key *** is invalid");
        assertThat(secrets.masked("no_service at /services/T00000000/XXXXXXXXXXXXXXXXXXXXXXXX"))
                .isEqualTo("no_service at /services/T00000000/***");
        assertThat(secrets.masked("key MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw")).isEqualTo("key ***");
        assertThat(secrets.masked("you sent 0123456789abc")).isEqualTo("you sent ***");
        assertThat(secrets.masked(AttemptOutcome.Failed.because("HTTP 500: ab")).reply())
                .as("too short to mask")
                .isEqualTo("HTTP 500: ab");
    }
}
