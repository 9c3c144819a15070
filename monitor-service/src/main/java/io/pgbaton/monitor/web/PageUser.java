package io.pgbaton.monitor.web;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.credentials.AccessRole;
import io.pgbaton.service.access.Caller;

/// The user who views a page. The page shows only the links and actions that the user is authorized for. `name` is
/// empty if authentication is disabled. `seesAll`, `operates` and `administers` refer to all clusters. A user who
/// authenticated with a certificate needs a token to reach the proxied services.
public record PageUser(
        String name,
        String rights,
        boolean seesAll,
        boolean operates,
        boolean operatesSome,
        boolean administers,
        boolean byCertificate) {

    public static PageUser of(Caller caller) {
        return new PageUser(
                caller.name(),
                caller.rights(),
                caller.sees(ClusterId.FLEET),
                caller.may(AccessRole.OPERATOR, ClusterId.FLEET),
                caller.hasRoleOnAnyCluster(AccessRole.OPERATOR),
                caller.may(AccessRole.ADMIN, ClusterId.FLEET),
                caller.certificate().isPresent());
    }
}
