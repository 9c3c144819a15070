package io.pgbaton.agent.rejoin;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.postgres.Postgres;
import io.pgbaton.contracts.id.PostgresVersion;
import org.junit.jupiter.api.Test;

class CertificateAdviceTest {

    private static final Postgres.Outcome MISMATCH = Postgres.Outcome.failed(
            "pg_basebackup: error: server certificate" + " for \"localhost\" does not match host name \"10.0.0.1\"");
    private static final Conninfo BY_ADDRESS = Conninfo.parse("host=10.0.0.1");

    @Test
    void addsRemedyIfLibpqMayBeOld() {
        for (int major : new int[] {0, 13, 14}) {
            assertThat(CertificateAdvice.addTo(MISMATCH, BY_ADDRESS, new PostgresVersion(major))
                            .message())
                    .startsWith(MISMATCH.message())
                    .contains("On 10.0.0.1, run `pgbaton security renew --now");
        }
    }

    @Test
    void leavesOtherFailuresUnchanged() {
        PostgresVersion old = new PostgresVersion(13);
        Postgres.Outcome refused = Postgres.Outcome.failed("Connection refused");

        assertThat(CertificateAdvice.addTo(MISMATCH, BY_ADDRESS, new PostgresVersion(15)))
                .isEqualTo(MISMATCH);
        assertThat(CertificateAdvice.addTo(MISMATCH, Conninfo.parse("host=db1"), old))
                .isEqualTo(MISMATCH);
        assertThat(CertificateAdvice.addTo(refused, BY_ADDRESS, old)).isEqualTo(refused);
    }
}
