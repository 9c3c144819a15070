package io.pgbaton.service.listen;

import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TlsSettingsTest {

    private static final String PLAIN = "quarkus.http.insecure-requests";

    /// Builds the configuration as Quarkus does: its defaults rank lowest, followed by this module's.
    private static SmallRyeConfig config(Map<String, String> file) {
        Map<String, String> all = new HashMap<>(file);
        all.putIfAbsent("quarkus.http.host", "127.0.0.1");
        return new SmallRyeConfigBuilder()
                .withInterceptors(new TlsSettings())
                .addDefaultInterceptors()
                .withDefaultValue("quarkus.http.ssl-port", "8443")
                .withDefaultValue("quarkus.http.port", "8080")
                .withSources(new PropertiesConfigSource(all, "file", 250))
                .build();
    }

    @ParameterizedTest
    @CsvSource({
        "auto, 127.0.0.1, /pki, ''",
        "auto, localhost, /pki, ''",
        "auto, 0.0.0.0, /pki, disabled",
        "auto, services, /pki, disabled",
        "auto, 0.0.0.0, '', ''",
        "on, 127.0.0.1, /pki, disabled",
        "off, 0.0.0.0, /pki, ''",
    })
    void servesOnlyHttpsWhenTlsIsEnabled(String https, String host, String credentials, String expected) {
        SmallRyeConfig config = config(Map.of(
                "pgbaton.security.https",
                https,
                "quarkus.http.host",
                host,
                "pgbaton.security.credentials",
                credentials,
                "quarkus.http.port",
                "${base}1",
                "base",
                "874"));
        assertThat(config.getOptionalValue(PLAIN, String.class).orElse("")).isEqualTo(expected);
        assertThat(config.getValue("quarkus.http.ssl-port", Integer.class)).isEqualTo(expected.isEmpty() ? 8443 : 8741);
    }

    @Test
    void keepsExplicitSetting() {
        SmallRyeConfig config = config(Map.of("pgbaton.security.https", "on", PLAIN, "redirect"));
        assertThat(config.getValue(PLAIN, String.class)).isEqualTo("redirect");
    }

    @Test
    void enablesOidcWhenProviderUrlIsSet() {
        String enabled = "quarkus.oidc.tenant-enabled";
        assertThat(config(Map.of()).getValue(enabled, Boolean.class)).isFalse();
        assertThat(config(Map.of("quarkus.oidc.auth-server-url", "https://id.example.com"))
                        .getValue(enabled, Boolean.class))
                .isTrue();
    }

    @Test
    void requiresTlsAndAuthenticationOnNonLoopbackAddress() {
        assertThat(new Exposure("127.0.0.1", false, false).problem()).isEmpty();
        assertThat(new Exposure("::1", false, false).problem()).isEmpty();
        assertThat(new Exposure("0.0.0.0", true, true).problem()).isEmpty();
        assertThat(new Exposure("0.0.0.0", true, false).problem())
                .hasValueSatisfying(
                        line -> assertThat(line).startsWith("This service listens on 0.0.0.0 without authentication."));
        assertThat(new Exposure("10.0.0.7", false, false).problem())
                .hasValueSatisfying(
                        line -> assertThat(line).contains("without TLS and authentication", "pgbaton.security"));
    }
}
