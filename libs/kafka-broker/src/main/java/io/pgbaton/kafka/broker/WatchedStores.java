package io.pgbaton.kafka.broker;

import java.io.File;
import java.security.KeyStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.security.auth.SslEngineFactory;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;

/// Kafka's default TLS factory, rebuilt when its key store or trust store changes. Kafka itself reads them only at
/// startup, so a renewal or a CA rotation would require a restart.
public final class WatchedStores implements SslEngineFactory {

    private static final System.Logger LOG = System.getLogger(WatchedStores.class.getName());

    private Map<String, Object> settings = Map.of();
    private DefaultSslEngineFactory factory = new DefaultSslEngineFactory();
    private List<Long> loaded = List.of();

    @Override
    public synchronized void configure(Map<String, ?> configured) {
        settings = new HashMap<>(configured);
        load();
    }

    private void load() {
        loaded = modified();
        DefaultSslEngineFactory next = new DefaultSslEngineFactory();
        next.configure(settings);
        factory = next;
    }

    private List<Long> modified() {
        return Stream.of(SslConfigs.SSL_KEYSTORE_LOCATION_CONFIG, SslConfigs.SSL_TRUSTSTORE_LOCATION_CONFIG)
                .map(name -> settings.get(name) instanceof String file ? new File(file).lastModified() : 0L)
                .toList();
    }

    private synchronized SslEngineFactory current() {
        if (!loaded.equals(modified())) {
            try {
                load();
            } catch (KafkaException e) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "Failed to load the new certificates; still using the previous ones",
                        e);
            }
        }
        return factory;
    }

    @Override
    public SSLEngine createClientSslEngine(String host, int port, String identification) {
        return current().createClientSslEngine(host, port, identification);
    }

    @Override
    public SSLEngine createServerSslEngine(String host, int port) {
        return current().createServerSslEngine(host, port);
    }

    @Override
    public boolean shouldBeRebuilt(Map<String, Object> next) {
        return current().shouldBeRebuilt(next);
    }

    @Override
    public Set<String> reconfigurableConfigs() {
        return SslConfigs.RECONFIGURABLE_CONFIGS;
    }

    @Override
    public KeyStore keystore() {
        return current().keystore();
    }

    @Override
    public KeyStore truststore() {
        return current().truststore();
    }

    @Override
    public synchronized void close() {
        factory.close();
    }
}
