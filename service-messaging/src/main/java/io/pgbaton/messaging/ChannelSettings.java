package io.pgbaton.messaging;

import io.pgbaton.kafka.BusAddress;
import io.pgbaton.kafka.ClientSettings;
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

    private final BusAddress bus;
    private final String application;

    ChannelSettings(
            @ConfigProperty(name = "pgbaton.bus") String servers,
            @ConfigProperty(name = "quarkus.application.name") String application,
            ServiceCredentials credentials) {
        this.bus = credentials.bus(servers);
        this.application = application;
    }

    @Override
    public Map<String, Object> customize(String channel, Config own, Map<String, Object> settings) {
        Map<String, Object> ours = settings.containsKey(ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG)
                ? ClientSettings.producer(bus, client(channel))
                : consumer(channel);
        if (isOurs(own)) {
            countedBy(own.getValue(PolledBatches.COUNT, AtomicLong.class), ours);
        }
        Map<String, Object> all = new HashMap<>(settings);
        ours.forEach((name, value) -> {
            if (own.getOptionalValue(name, String.class).isEmpty()) {
                all.put(name, asWritten(value));
            }
        });
        return all;
    }

    /// Returns the settings for a consumer of the given channel.
    Map<String, Object> consumer(String channel) {
        return ClientSettings.consumer(bus, client(channel));
    }

    TopicInspector topicInspector() {
        return new TopicInspector(bus, client("topics"));
    }

    private String client(String channel) {
        return application + "-" + channel;
    }

    /// Whether the channel uses [BusConnector]. Other channels have no batch counter and no converter to read one.
    private static boolean isOurs(Config channel) {
        return StreamSupport.stream(channel.getPropertyNames().spliterator(), false)
                .anyMatch(PolledBatches.COUNT::equals);
    }

    private static void countedBy(AtomicLong count, Map<String, Object> settings) {
        List<Object> interceptors = new ArrayList<>();
        if (settings.get(ConsumerConfig.INTERCEPTOR_CLASSES_CONFIG) instanceof List<?> verifying) {
            interceptors.addAll(verifying);
        }
        interceptors.add(PolledBatches.class.getName());
        settings.put(ConsumerConfig.INTERCEPTOR_CLASSES_CONFIG, interceptors);
        settings.put(PolledBatches.COUNT, count);
    }

    /// SmallRye reads some of these settings itself and accepts only strings.
    private static Object asWritten(Object value) {
        return switch (value) {
            case Class<?> type -> type.getName();
            case Boolean yes -> yes.toString();
            case Integer number -> number.toString();
            default -> value;
        };
    }
}
