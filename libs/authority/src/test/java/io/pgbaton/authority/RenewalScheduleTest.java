package io.pgbaton.authority;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.credentials.Credentials;
import io.pgbaton.credentials.TrustedAuthorities;
import io.pgbaton.credentials.renewal.RenewalSchedule;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the renewal schedule with 90-day certificates.
class RenewalScheduleTest {

    private static final Instant NOW = Instant.parse("2026-11-27T12:00:00Z");

    @TempDir
    private Path temporary;

    @Test
    void renewsAfterTwoThirdsOfValidityAndWarnsInLastNinth() throws Exception {
        Credentials credentials = Credentials.read(new TestCa(temporary).credentialsFor(TestCa.node(1)));
        X509Certificate certificate = credentials.tls().certificate();
        Instant issuedAt = Instant.now();

        assertThat(RenewalSchedule.isDue(certificate, credentials.trusted(), issuedAt.plus(Duration.ofDays(59))))
                .isFalse();
        assertThat(RenewalSchedule.isDue(certificate, credentials.trusted(), issuedAt.plus(Duration.ofDays(61))))
                .isTrue();
        assertThat(RenewalSchedule.warning(credentials, issuedAt.plus(Duration.ofDays(79))))
                .isEmpty();
        assertThat(RenewalSchedule.warning(credentials, issuedAt.plus(Duration.ofDays(81))))
                .get()
                .asString()
                .contains("pgbaton://prod/node/orders/1 expires at");
        assertThat(RenewalSchedule.warning(credentials, issuedAt.plus(Duration.ofDays(91))))
                .get()
                .asString()
                .contains("Kafka rejects this component. Enroll it again");
        assertThat(RenewalSchedule.warning(credentials, Instant.EPOCH))
                .get()
                .asString()
                .startsWith("This host's time is 1970-01-01T00:00:00Z, but the certificate");
    }

    @Test
    void renewsImmediatelyWhenIssuingCaChanges() throws Exception {
        X509Certificate certificate = Credentials.read(
                        new TestCa(temporary.resolve("one")).credentialsFor(TestCa.node(1)))
                .tls()
                .certificate();
        X509Certificate other = new TestCa(temporary.resolve("two")).authority().certificate();

        assertThat(RenewalSchedule.isDue(certificate, new TrustedAuthorities(List.of(other), List.of()), Instant.now()))
                .isTrue();
    }

    @Test
    void backsOffAfterFailuresUpToPollInterval() {
        RenewalSchedule schedule = new RenewalSchedule(NOW, 0);
        assertThat(schedule.delay(NOW)).isEqualTo(RenewalSchedule.POLL_INTERVAL);
        assertThat(schedule.delay(NOW.plus(RenewalSchedule.POLL_INTERVAL))).isZero();

        schedule = schedule.after(false, NOW);
        assertThat(schedule.delay(NOW)).isEqualTo(Duration.ofSeconds(10));
        schedule = schedule.after(false, NOW);
        assertThat(schedule.delay(NOW)).isEqualTo(Duration.ofSeconds(20));
        for (int failure = 0; failure < 100; failure++) {
            schedule = schedule.after(false, NOW);
        }
        assertThat(schedule.delay(NOW)).isEqualTo(RenewalSchedule.POLL_INTERVAL);
        assertThat(schedule.after(true, NOW).delay(NOW)).isEqualTo(RenewalSchedule.POLL_INTERVAL);
        assertThat(schedule.delay(NOW.minus(Duration.ofDays(365))))
                .as("a clock that was set back")
                .isEqualTo(RenewalSchedule.POLL_INTERVAL);
    }
}
