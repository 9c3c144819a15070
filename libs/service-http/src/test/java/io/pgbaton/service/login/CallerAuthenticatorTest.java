package io.pgbaton.service.login;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.credentials.AccessRole;
import io.pgbaton.service.SecurityConfig;
import io.pgbaton.service.ServiceCredentials;
import io.pgbaton.service.access.Caller;
import io.pgbaton.service.access.CommandLabels;
import io.quarkus.security.runtime.QuarkusPrincipal;
import io.quarkus.security.runtime.QuarkusSecurityIdentity;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CallerAuthenticatorTest {

    private record Settings(Map<String, String> roles) implements SecurityConfig {

        @Override
        public Optional<Path> credentials() {
            return Optional.empty();
        }

        @Override
        public Optional<Path> authority() {
            return Optional.empty();
        }

        @Override
        public String signatures() {
            return "require";
        }

        @Override
        public boolean insecure() {
            return false;
        }

        @Override
        public Choice https() {
            return Choice.AUTO;
        }

        @Override
        public Choice login() {
            return Choice.AUTO;
        }
    }

    /// A blank name must not be mistaken for the anonymous caller, which has all permissions.
    @Test
    void limitsUnnamedOidcUserToMappedRole() {
        CallerAuthenticator logins = new CallerAuthenticator(
                new Settings(Map.of("on-call", "operator:orders")),
                ServiceCredentials.none(),
                CommandLabels.NONE,
                Optional.of("https://id.example.com"));

        Caller caller = logins.ofProvider(QuarkusSecurityIdentity.builder()
                .setPrincipal(new QuarkusPrincipal(""))
                .addRole("on-call")
                .build());

        assertThat(caller.isKnown()).isTrue();
        assertThat(caller.name()).isEqualTo("(no name)");
        assertThat(caller.hasRoleOnAnyCluster(AccessRole.OPERATOR)).isTrue();
        assertThat(caller.hasRoleOnAnyCluster(AccessRole.ADMIN)).isFalse();
    }
}
