package io.pgbaton.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpMethod;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CrossSiteRulesTest {

    private static final CrossSiteRules RULES = new CrossSiteRules(Set.of("Services.example.com", "127.0.0.1"));

    /// Returns 0 if the request is allowed. Each header has the form `name: value`.
    private static int status(HttpMethod method, String... headers) {
        MultiMap sent = MultiMap.caseInsensitiveMultiMap();
        for (String header : headers) {
            sent.add(header.split(": ", 2)[0], header.split(": ", 2)[1]);
        }
        return RULES.check(method, sent).map(CrossSiteRules.Rejection::status).orElse(0);
    }

    private static int post(String... headers) {
        return status(HttpMethod.POST, headers);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "localhost",
                "LOCALHOST:8741",
                "127.0.0.1:8741",
                "10.0.0.7",
                "[::1]:8741",
                "services.example.com:8741",
                "services.example.com."
            })
    void allowsConfiguredNamesAndIpAddresses(String host) {
        assertThat(status(HttpMethod.GET, "Host: " + host)).isZero();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "evil.example",
                "evil.example:8741",
                "localhost.evil.example",
                "127.0.0.1.evil.example",
                "services"
            })
    void rejectsUnknownHostName(String host) {
        assertThat(status(HttpMethod.GET, "Host: " + host)).isEqualTo(421);
        assertThat(RULES.check(
                        HttpMethod.GET, MultiMap.caseInsensitiveMultiMap().add("Host", host)))
                .hasValueSatisfying(refusal -> assertThat(refusal.error()).contains("pgbaton.http.hosts"));
    }

    @Test
    void allowsNonBrowserClientWithoutHostHeader() {
        assertThat(post("Content-Type: application/json")).isZero();
        assertThat(post("Host: localhost", "Content-Type: application/json; charset=utf-8"))
                .isZero();
    }

    @Test
    void requiresJsonForUnsafeMethods() {
        assertThat(post("Host: localhost")).isEqualTo(415);
        assertThat(post("Host: localhost", "Content-Type: text/plain")).isEqualTo(415);
        assertThat(status(HttpMethod.DELETE, "Host: localhost")).isEqualTo(415);
        assertThat(status(HttpMethod.valueOf("PURGE"), "Host: localhost")).isEqualTo(415);
    }

    @Test
    void rejectsCrossSiteChanges() {
        String json = "Content-Type: application/json";
        assertThat(post("Host: localhost:8742", json, "Origin: http://evil.example"))
                .isEqualTo(403);
        assertThat(post("Host: localhost:8742", json, "Origin: http://localhost:3000"))
                .isEqualTo(403);
        assertThat(post("Host: localhost:8742", json, "Origin: null")).isEqualTo(403);
        assertThat(post("Host: localhost:8742", json, "Sec-Fetch-Site: cross-site"))
                .isEqualTo(403);
        assertThat(post("Host: localhost:8742", json, "Sec-Fetch-Site: same-site"))
                .isEqualTo(403);
        assertThat(post("Host: localhost:8742", json, "Origin: http://localhost:8742", "Sec-Fetch-Site: same-origin"))
                .isZero();
    }
}
