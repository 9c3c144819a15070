package io.pgbaton.kafka;

import io.pgbaton.credentials.LiveCredentials;
import java.security.KeyStore;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.apache.kafka.common.security.auth.SslEngineFactory;
import org.jspecify.annotations.Nullable;

/// Creates TLS engines from [LiveCredentials], so that a renewed certificate applies to the next connection.
/// Kafka's default factory would keep the old one until a restart. Instantiated by the Kafka client.
public final class ReloadingSslEngineFactory implements SslEngineFactory {

    /// The configuration key of the [LiveCredentials].
    static final String CREDENTIALS = "pgbaton.credentials";

    private @Nullable LiveCredentials credentials;

    @Override
    public void configure(Map<String, ?> settings) {
        credentials = (LiveCredentials) settings.get(CREDENTIALS);
    }

    @Override
    public SSLEngine createClientSslEngine(String host, int port, @Nullable String identification) {
        LiveCredentials own = Objects.requireNonNull(credentials, CREDENTIALS);
        own.discoveredHosts().connectingTo(host, port);
        SSLEngine engine = own.context().createSSLEngine(host, port);
        engine.setUseClientMode(true);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        engine.setSSLParameters(parameters);
        return engine;
    }

    @Override
    public SSLEngine createServerSslEngine(String host, int port) {
        throw new IllegalStateException("This factory supports only clients");
    }

    /// Returns false, because the credentials reload themselves.
    @Override
    public boolean shouldBeRebuilt(Map<String, Object> next) {
        return false;
    }

    @Override
    public Set<String> reconfigurableConfigs() {
        return Set.of();
    }

    @Override
    public @Nullable KeyStore keystore() {
        return null;
    }

    @Override
    public @Nullable KeyStore truststore() {
        return null;
    }

    @Override
    public void close() {
        // nothing to close
    }
}
