package io.pgbaton.service.listen;

import io.pgbaton.service.SecurityConfig.Choice;
import io.smallrye.config.ConfigSourceInterceptor;
import io.smallrye.config.ConfigSourceInterceptorContext;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.Priorities;
import jakarta.annotation.Priority;
import java.io.Serial;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Derives Quarkus settings from pgbaton's unless they are set explicitly. With TLS, the service has a single port
/// that accepts only HTTPS. OIDC is enabled when the provider's URL is set.
@Priority(Priorities.APPLICATION)
public final class TlsSettings implements ConfigSourceInterceptor {

    @Serial
    private static final long serialVersionUID = 1;

    /// The lowest ordinal of a configuration file or environment variable. Quarkus defaults rank below it.
    private static final int EXPLICIT_ORDINAL = 100;

    @Override
    public @Nullable ConfigValue getValue(ConfigSourceInterceptorContext context, String name) {
        ConfigValue found = context.proceed(name);
        if (found != null && found.getConfigSourceOrdinal() >= EXPLICIT_ORDINAL) {
            return found;
        }
        String derived = switch (name) {
            case "quarkus.http.insecure-requests" -> wantsTls(context) ? "disabled" : null;
            case "quarkus.http.ssl-port" -> wantsTls(context) ? text(context, "quarkus.http.port") : null;
            case "quarkus.http.test-ssl-port" -> wantsTls(context) ? text(context, "quarkus.http.test-port") : null;
            case "quarkus.oidc.tenant-enabled" ->
                Boolean.toString(text(context, "quarkus.oidc.auth-server-url") != null);
            default -> null;
        };
        return derived == null
                ? found
                : ConfigValue.builder()
                        .withName(name)
                        .withValue(derived)
                        .withRawValue(derived)
                        .withConfigSourceName("pgbaton")
                        .withConfigSourceOrdinal(EXPLICIT_ORDINAL)
                        .build();
    }

    private static boolean wantsTls(ConfigSourceInterceptorContext context) {
        String https = text(context, "pgbaton.security.https");
        String host = text(context, "quarkus.http.host");
        return Exposure.wantsTls(
                https == null ? Choice.AUTO : Choice.valueOf(https.strip().toUpperCase(Locale.ROOT)),
                text(context, "pgbaton.security.credentials") != null,
                host == null ? "" : host);
    }

    /// Returns null if the setting is missing or blank.
    private static @Nullable String text(ConfigSourceInterceptorContext context, String name) {
        ConfigValue found = context.proceed(name);
        return found == null || found.getValue() == null || found.getValue().isBlank() ? null : found.getValue();
    }
}
