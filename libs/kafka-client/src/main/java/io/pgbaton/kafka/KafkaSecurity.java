package io.pgbaton.kafka;

import io.pgbaton.credentials.LiveCredentials;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.oauthbearer.ClientJwtValidator;

/// How a client connects to Kafka: `security.protocol`, `sasl.*`, `ssl.*`, the reconnect back-off and the connection
/// setup timeout, with the names and meaning that Kafka's clients give them. Nothing else is configurable, because the
/// lease depends on request timeouts and acknowledgements. Secrets are held as Kafka `Password`s, which print nothing.
public record KafkaSecurity(Map<String, Object> settings) {

    /// Kafka's default: plain text without authentication.
    public static final KafkaSecurity NONE = new KafkaSecurity(Map.of());

    private static final String PROTOCOL = CommonClientConfigs.SECURITY_PROTOCOL_CONFIG;

    private static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";
    private static final int TOKEN_TIMEOUT_MILLIS = 5_000;

    public KafkaSecurity {
        settings = Map.copyOf(settings);
    }

    /// Parses settings by their Kafka names, which have `prefix` in the configuration file. Throws
    /// `IllegalArgumentException` with a one-line message that names the setting and contains no secret.
    public static KafkaSecurity of(Map<String, String> configured, String prefix) {
        return of(configured, prefix, Optional.empty());
    }

    /// As [#of(Map, String)], but authenticates with `credentials` if no security settings are configured.
    public static KafkaSecurity of(
            Map<String, String> configured, String prefix, Optional<LiveCredentials> credentials) {
        Map<String, Object> settings = ClientSettings.backoffs(configured, prefix);
        Map<String, String> security = new TreeMap<>(configured);
        security.keySet().removeAll(settings.keySet());
        // without security settings, Kafka's configuration classes are not loaded
        KafkaSecurity login =
                security.isEmpty() ? credentials.map(KafkaSecurity::of).orElse(NONE) : parse(security, prefix);
        settings.putAll(login.settings());
        return new KafkaSecurity(settings);
    }

    private static KafkaSecurity parse(Map<String, String> configured, String prefix) {
        Map<String, ConfigDef.ConfigKey> known = AdminClientConfig.configDef().configKeys();
        Map<String, Object> settings = new TreeMap<>();
        new TreeMap<>(configured).forEach((name, value) -> {
            ConfigDef.ConfigKey key = known.get(name);
            if (key == null || !isSecuritySetting(name)) {
                throw new IllegalArgumentException(prefix + name + " cannot be set: the configurable Kafka settings are"
                        + " security.protocol, sasl.*, ssl.*, reconnect.backoff[.max].ms and"
                        + " socket.connection.setup.timeout[.max].ms");
            }
            settings.put(name, parsed(key, value, prefix));
        });
        if (!settings.containsKey(PROTOCOL)) {
            throw new IllegalArgumentException(prefix + PROTOCOL + " is missing: without it " + prefix
                    + settings.keySet().iterator().next() + " has no effect, and everything is sent in plain text");
        }
        Object tokenEndpoint = settings.get(SaslConfigs.SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL);
        if (tokenEndpoint != null) {
            allow(tokenEndpoint);
            // The default validator delegates to this one, but needs a library that the agent does not have.
            settings.putIfAbsent(SaslConfigs.SASL_OAUTHBEARER_JWT_VALIDATOR_CLASS, ClientJwtValidator.class);
            // By default, one request that gets no response would end all renewals of the token.
            settings.putIfAbsent(SaslConfigs.SASL_LOGIN_CONNECT_TIMEOUT_MS, TOKEN_TIMEOUT_MILLIS);
            settings.putIfAbsent(SaslConfigs.SASL_LOGIN_READ_TIMEOUT_MS, TOKEN_TIMEOUT_MILLIS);
        }
        KafkaSecurity security = new KafkaSecurity(settings);
        if (security.protocol().startsWith("SASL_")) {
            security.checkLogin(prefix);
        }
        return security;
    }

    /// Kafka's client requests tokens only from the URLs in a system property, for applications whose users supply
    /// client settings. Here they come from the administrator's own file.
    private static void allow(Object url) {
        System.getProperties().merge(ALLOWED_URLS, url, (allowed, _) -> allowed + "," + url);
    }

    /// Uses TLS and authenticates with the component's certificate.
    public static KafkaSecurity of(LiveCredentials credentials) {
        return new KafkaSecurity(Map.of(
                PROTOCOL,
                "SSL",
                SslConfigs.SSL_ENGINE_FACTORY_CLASS_CONFIG,
                ReloadingSslEngineFactory.class,
                ReloadingSslEngineFactory.CREDENTIALS,
                credentials));
    }

    private static boolean isSecuritySetting(String name) {
        return name.equals(PROTOCOL) || name.startsWith("sasl.") || name.startsWith("ssl.");
    }

    private static Object parsed(ConfigDef.ConfigKey key, String value, String prefix) {
        try {
            Object parsed = ConfigDef.parseType(key.name, value, key.type);
            if (key.validator != null) {
                key.validator.ensureValid(key.name, parsed);
            }
            return parsed;
        } catch (ConfigException e) {
            throw new IllegalArgumentException(prefix + key.name + ": "
                    + (key.type == ConfigDef.Type.PASSWORD ? "invalid value" : e.getMessage()));
        }
    }

    /// Validates the JAAS configuration early. Kafka would do so only on connecting, and might quote the password.
    private void checkLogin(String prefix) {
        try {
            JaasContext.loadClientContext(settings);
        } catch (IllegalArgumentException | SecurityException _) {
            throw new IllegalArgumentException(prefix + SaslConfigs.SASL_JAAS_CONFIG
                    + (settings.containsKey(SaslConfigs.SASL_JAAS_CONFIG) ? " is invalid" : " is missing")
                    + ": the expected format is org.apache.kafka.common.security.scram.ScramLoginModule required"
                    + " username=\"...\" password=\"...\";");
        }
    }

    private String protocol() {
        return String.valueOf(settings.getOrDefault(PROTOCOL, CommonClientConfigs.DEFAULT_SECURITY_PROTOCOL))
                .toUpperCase(Locale.ROOT);
    }

    /// Whether the connection uses TLS.
    public boolean isEncrypted() {
        return protocol().endsWith("SSL");
    }

    /// Lists only the setting names, because values can be secrets.
    @Override
    public String toString() {
        return "KafkaSecurity" + new TreeMap<>(settings).keySet();
    }
}
