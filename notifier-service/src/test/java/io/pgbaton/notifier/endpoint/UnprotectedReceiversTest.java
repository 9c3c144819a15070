package io.pgbaton.notifier.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.notifier.config.SubscriptionsFile;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Receivers that are told without TLS are named when the subscriptions are read.
class UnprotectedReceiversTest {

    private static final Map<String, String> ENVIRONMENT = Map.of("KEY", "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw");

    private static EndpointDirectory directory(String tls, String mailHost) throws Exception {
        return new SubscriptionsFile(Path.of("subscriptions.yaml"), ENVIRONMENT::get)
                .check("""
                        smtp: {host: %s, tls: %s, from: pgbaton@example.com}
                        subscriptions:
                          - name: all
                            to:
                              - email: a@example.com
                              - {webhook: "http://hooks.example/T0P-S3CRET", name: far, secret: "${env:KEY}"}
                              - {webhook: "https://hooks.example/", name: safe, secret: "${env:KEY}"}
                              - {alertmanager: ["http://localhost:9093", "http://127.0.0.1:9094"]}
                        """.formatted(mailHost, tls))
                .directory();
    }

    @Test
    void whoIsToldWithoutTlsIsNamedByHostAlone() throws Exception {
        assertThat(directory("disabled", "mail.example").unprotected())
                .containsExactly("http://hooks.example/…", "smtp://mail.example");
    }

    @Test
    void onThisHostNobodyListensIn() throws Exception {
        assertThat(directory("disabled", "localhost").unprotected()).containsExactly("http://hooks.example/…");
        assertThat(directory("required", "mail.example").unprotected()).containsExactly("http://hooks.example/…");
    }
}
