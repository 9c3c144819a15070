package io.pgbaton.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class BundleRedactorTest {

    @Test
    void removesSecretsFromSettingsAndFromLogsThatQuoteThem() {
        Random random = new Random(1);
        for (int round = 0; round < 200; round++) {
            String secret = Long.toHexString(random.nextLong() | Long.MIN_VALUE);
            BundleRedactor redactor = new BundleRedactor();

            assertThat(List.of(
                            "host=db password='a %s'",
                            "postgresql://u:a@%s@db/x",
                            "?user=u&Password=%s",
                            "Authorization: Bearer %s",
                            "pgbaton-join.%s"))
                    .allSatisfy(form -> assertThat(redactor.redact(form.replace("%s", secret)))
                            .doesNotContain(secret));
            assertThat(redactor.settings(Map.of("cluster_secret", secret, "lease", "3s")))
                    .isEqualTo("cluster_secret ********\nlease 3s\n");
            assertThat(redactor.redact("login with " + secret + " failed")).isEqualTo("login with ******** failed");
        }
    }
}
