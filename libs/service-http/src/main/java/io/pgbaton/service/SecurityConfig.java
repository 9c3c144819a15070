package io.pgbaton.service;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/// The `pgbaton.security.…` settings, which all services share.
@ConfigMapping(prefix = "pgbaton.security")
public interface SecurityConfig {

    /// The directory with this service's certificates and keys, as created by `pgbaton security`.
    Optional<Path> credentials();

    /// Failover service only: the CA directory, used to enroll nodes and renew certificates.
    /// Every control host has a copy. In a manual installation, set it on one instance.
    Optional<Path> authority();

    /// How to handle Kafka records without a valid signature: `require`, `warn` or `off`. Individual clusters can
    /// be overridden, as in `require, orders=warn`. Signatures are not verified without credentials.
    @WithDefault("require")
    String signatures();

    /// Allows the service to accept remote connections without TLS and authentication.
    @WithDefault("false")
    boolean insecure();

    /// Whether HTTP uses TLS. With `auto`, TLS is enabled if the service has credentials and listens on a
    /// non-loopback address. The other values are `on` and `off`.
    @WithDefault("auto")
    Choice https();

    /// Whether callers must authenticate. With `auto`, authentication is required if credentials or an OIDC
    /// provider (`quarkus.oidc.auth-server-url`) are configured. The other values are `on` and `off`.
    @WithDefault("auto")
    Choice login();

    /// Maps a group or role of the OIDC provider to pgbaton grants, as in
    /// `pgbaton.security.roles.dba=operator:orders-*`.
    Map<String, String> roles();

    enum Choice {
        AUTO,
        ON,
        OFF
    }
}
