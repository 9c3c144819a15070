package io.pgbaton.service.login;

import io.pgbaton.credentials.AccessRole;
import io.pgbaton.credentials.Grant;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Maps OIDC groups and roles to grants, as configured in `pgbaton.security.roles`. A value is a space-separated
/// list such as `operator:orders-*`. A role without clusters applies to all clusters.
record RoleGrants(Map<String, List<Grant>> grants) {

    /// Throws [IllegalArgumentException] with a message that names the invalid setting.
    static RoleGrants parse(Map<String, String> settings) {
        return new RoleGrants(settings.entrySet().stream()
                .collect(Collectors.toUnmodifiableMap(
                        Map.Entry::getKey, setting -> parse(setting.getKey(), setting.getValue()))));
    }

    private static List<Grant> parse(String name, String value) {
        return Arrays.stream(value.strip().split("\\s+"))
                .map(one -> one.split(":", 2))
                .map(fields -> new Grant(
                        AccessRole.named(fields[0])
                                .orElseThrow(() -> new IllegalArgumentException("pgbaton.security.roles." + name
                                        + " is \""
                                        + value
                                        + "\": expected viewer, operator or admin, optionally followed by clusters, such as"
                                        + " operator:orders-*")),
                        fields.length == 1 ? "*" : fields[1]))
                .toList();
    }

    /// Keycloak names a group by its path, such as `/dba`.
    List<Grant> of(Collection<String> roles) {
        return roles.stream()
                .flatMap(role -> Stream.of(role, role.replaceFirst("^/", "")))
                .flatMap(role -> grants.getOrDefault(role, List.of()).stream())
                .distinct()
                .toList();
    }
}
