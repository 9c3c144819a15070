package io.pgbaton.notifier;

import io.pgbaton.notifier.kafka.EventsReader;
import io.pgbaton.notifier.kafka.EventsSource;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.mutiny.Uni;
import io.smallrye.reactive.messaging.kafka.IncomingKafkaRecord;
import io.smallrye.reactive.messaging.kafka.KafkaConnectorIncomingConfiguration;
import io.smallrye.reactive.messaging.kafka.KafkaConsumerRebalanceListener;
import io.smallrye.reactive.messaging.kafka.commit.KafkaCommitHandler;
import io.smallrye.reactive.messaging.kafka.impl.ReactiveKafkaConsumer;
import io.smallrye.reactive.messaging.kafka.impl.RuntimeKafkaSourceConfiguration;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;

/// Runs the `events` channel without Quarkus, using SmallRye's client and the service's settings.
final class PlainChannel implements EventsSource, AutoCloseable {

    private static final String PREFIX = "mp.messaging.incoming." + NotifierChannel.NAME + ".";

    static {
        // Mutiny sets up context propagation on first use, and fails if two channels trigger that at once.
        var _ = Uni.createFrom().item(() -> "");
    }

    private final Map<String, String> settings = new HashMap<>();
    private final Vertx vertx = Vertx.vertx();
    private Optional<ReactiveKafkaConsumer<byte[], byte[]>> client = Optional.empty();

    PlainChannel(String servers, String group, Map<String, String> overrides) {
        Properties service = new Properties();
        try (InputStream file = Objects.requireNonNull(
                NotifierChannel.class.getResourceAsStream("/application.properties"), "the service's properties")) {
            service.load(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        service.stringPropertyNames().stream()
                .filter(name -> name.startsWith(PREFIX))
                .forEach(name -> settings.put(name.substring(PREFIX.length()), service.getProperty(name)));
        settings.putAll(Map.of(
                "channel-name", NotifierChannel.NAME,
                "bootstrap.servers", servers,
                "group.id", group,
                "client.id", "notifier-test",
                "auto.offset.reset", "earliest",
                "allow.auto.create.topics", "false",
                "metadata.max.age.ms", "2000",
                "default.api.timeout.ms", "5000"));
        settings.putAll(overrides);
    }

    @Override
    public synchronized void open(EventsReader reader) {
        KafkaConnectorIncomingConfiguration config = new KafkaConnectorIncomingConfiguration(new SmallRyeConfigBuilder()
                .withSources(new PropertiesConfigSource(settings, "channel", 100))
                .build());
        ReactiveKafkaConsumer<byte[], byte[]> opened = new ReactiveKafkaConsumer<>(
                new HashMap<>(settings),
                null,
                null,
                RuntimeKafkaSourceConfiguration.buildFromConfiguration(config),
                true,
                config.getPollTimeout(),
                true,
                false,
                _ -> {},
                (_, _) -> {},
                vertx.getOrCreateContext());
        opened.setRebalanceListener(new Listener(reader), new NoCommits());
        opened.subscribeBatch(Set.of(config.getTopic().orElseThrow()))
                .onItem()
                .transformToUniAndConcatenate(
                        records -> Uni.createFrom().completionStage(() -> reader.consume(records)))
                .subscribe()
                .with(_ -> {}, _ -> {});
        client = Optional.of(opened);
    }

    private record Listener(EventsReader reader) implements KafkaConsumerRebalanceListener {

        @Override
        public void onPartitionsAssigned(Consumer<?, ?> consumer, Collection<TopicPartition> partitions) {
            reader.assigned(consumer);
        }

        @Override
        public void onPartitionsRevoked(Consumer<?, ?> consumer, Collection<TopicPartition> partitions) {
            reader.revoked(consumer, partitions);
        }
    }

    private record NoCommits() implements KafkaCommitHandler {

        @Override
        public <K, V> Uni<Void> handle(IncomingKafkaRecord<K, V> record) {
            return Uni.createFrom().voidItem();
        }
    }

    @Override
    public synchronized void runOnPollingThread(java.util.function.Consumer<Consumer<?, ?>> work) {
        client.ifPresent(one -> one.runOnPollingThread(
                        (java.util.function.Consumer<Consumer<byte[], byte[]>>) work::accept)
                .subscribe()
                .with(_ -> {}, _ -> {}));
    }

    @Override
    public void close() {
        Optional<ReactiveKafkaConsumer<byte[], byte[]>> opened;
        synchronized (this) {
            opened = client;
        }
        opened.ifPresent(ReactiveKafkaConsumer::close);
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }
}
