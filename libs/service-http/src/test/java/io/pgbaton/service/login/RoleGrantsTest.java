package io.pgbaton.service.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.credentials.AccessRole;
import io.pgbaton.credentials.Grant;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class RoleGrantsTest {

    @Test
    void mapsOidcGroupsToConfiguredGrants() {
        RoleGrants grants = RoleGrants.parse(Map.of("dba", "operator:orders-* viewer", "root", "admin:*"));

        assertThat(grants.of(List.of("dba", "cooks")))
                .containsExactly(new Grant(AccessRole.OPERATOR, "orders-*"), new Grant(AccessRole.VIEWER, "*"));
        assertThat(grants.of(List.of("cooks", "/cooks/root"))).isEmpty();
        assertThat(grants.of(List.of("/root"))).containsExactly(new Grant(AccessRole.ADMIN, "*"));
    }

    @Test
    void namesInvalidSetting() {
        assertThatThrownBy(() -> RoleGrants.parse(Map.of("dba", "boss:*")))
                .hasMessageStartingWith("pgbaton.security.roles.dba is \"boss:*\": expected viewer");
    }

    @Test
    void rateLimiterAdmitsOneEventPerInterval() {
        AuditRateLimiter periods = new AuditRateLimiter(Duration.ofNanos(10));

        assertThat(periods.admit("a", 0)).isEqualTo(OptionalInt.of(0));
        assertThat(periods.admit("a", 5)).isEmpty();
        assertThat(periods.admit("b", 5)).isEqualTo(OptionalInt.of(0));
        assertThat(periods.admit("a", 9)).isEmpty();
        assertThat(periods.admit("a", 10)).isEqualTo(OptionalInt.of(2));
    }
}
