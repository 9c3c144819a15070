package io.pgbaton.messaging;

import io.pgbaton.kafka.BrokerList;
import io.pgbaton.kafka.ClientSettings;
import io.pgbaton.kafka.KafkaEndpoint;
import io.pgbaton.kafka.TopicInspector;
import io.pgbaton.service.ServiceCredentials;
import io.smallrye.reactive.messaging.ClientCustomizer;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.StreamSupport;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/// Applies pgbaton's standard Kafka client settings to each channel: bootstrap servers, authentication, and the
/// interceptors that sign and verify records. The channel's own configuration (`mp.messaging.incoming.…`) takes
/// precedence.
@ApplicationScoped
public class ChannelSettings implements ClientCustomizer<Map<String, Object>> {

    private final KafkaEndpoint kafka;
    private final String application;

    ChannelSettings(
            @ConfigProperty(name = "pgbaton.bus") String servers,
            @ConfigProperty(name = "quarkus.application.name") String application,
            ServiceCredentials credentials) {
        this.kafka = credentials.kafkaEndpoint(servers);
        this.application = application;
    }

    @Override
    public Map<String, Object> customize(String channel, Config channelConfig, Map<String, Object> settings) {
        Map<String, Object> defaults = settings.containsKey(ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG)
                ? ClientSettings.producer(kafka, clientId(channel))
                : consumer(channel);
        if (usesReconnectingConnector(channelConfig)) {
            addBatchCounter(channelConfig.getValue(BatchingInterceptor.COUNT, AtomicLong.class), defaults);
        }
        Map<String, Object> all = new HashMap<>(settings);
        defaults.forEach((name, value) -> {
            if (channelConfig.getOptionalValue(name, String.class).isEmpty()) {
                all.put(name, toConfigValue(value));
            }
        });
        // A channel's own setting may name a control host that is down or was replaced.
        all.computeIfPresent(
                ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG,
                (_, servers) -> new KafkaEndpoint(servers.toString(), kafka.security()).bootstrapServers());
        return all;
    }

    /// Returns the settings for a consumer of the given channel.
    Map<String, Object> consumer(String channel) {
        return ClientSettings.consumer(kafka, clientId(channel));
    }

    /// Returns the servers that a channel's consumer returns to when it has lost all brokers.
    BrokerList brokers(Config channel) {
        String servers = channel.getOptionalValue(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, String.class)
                .orElseGet(kafka::bootstrapServers);
        return new BrokerList(new KafkaEndpoint(servers, kafka.security())::bootstrapServers);
    }

    TopicInspector topicInspector() {
        return new TopicInspector(kafka, clientId("topics"));
    }

    private String clientId(String channel) {
        return application + "-" + channel;
    }

    /// Whether the channel uses [ReconnectingKafkaConnector]. Other channels have no batch counter and no converter
    /// to read one.
    private static boolean usesReconnectingConnector(Config channel) {
        return StreamSupport.stream(channel.getPropertyNames().spliterator(), false)
                .anyMatch(BatchingInterceptor.COUNT::equals);
    }

    private static void addBatchCounter(AtomicLong count, Map<String, Object> settings) {
        List<Object> interceptors = new ArrayList<>();
        if (settings.get(ConsumerConfig.INTERCEPTOR_CLASSES_CONFIG) instanceof List<?> verifying) {
            interceptors.addAll(verifying);
        }
        interceptors.add(BatchingInterceptor.class.getName());
        settings.put(ConsumerConfig.INTERCEPTOR_CLASSES_CONFIG, interceptors);
        settings.put(BatchingInterceptor.COUNT, count);
    }

    /// SmallRye reads some of these settings itself and accepts only strings.
    private static Object toConfigValue(Object value) {
        return switch (value) {
            case Class<?> type -> type.getName();
            case Boolean flag -> flag.toString();
            case Integer number -> number.toString();
            default -> value;
        };
    }
}
