package io.pgbaton.notifier;

import io.pgbaton.notifier.kafka.EventsReader;
import io.pgbaton.notifier.kafka.EventsSource;
import io.smallrye.common.annotation.Identifier;
import io.smallrye.reactive.messaging.ChannelRegistry;
import io.smallrye.reactive.messaging.kafka.KafkaClientService;
import io.smallrye.reactive.messaging.kafka.KafkaConsumerRebalanceListener;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Default;
import java.util.Collection;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.jspecify.annotations.Nullable;

/// The SmallRye Reactive Messaging channel `events`. It is configured to start paused and is resumed here.
@ApplicationScoped
@Default
@Identifier(NotifierChannel.NAME)
public class NotifierChannel implements EventsSource, KafkaConsumerRebalanceListener {

    static final String NAME = "events";

    private final ChannelRegistry channels;
    private final KafkaClientService clients;
    private volatile @Nullable EventsReader reader;

    NotifierChannel(ChannelRegistry channels, KafkaClientService clients) {
        this.channels = channels;
        this.clients = clients;
    }

    @Override
    public void open(EventsReader opened) {
        reader = opened;
        channels.getPausable(NAME).resume();
    }

    private EventsReader reader() {
        return Objects.requireNonNull(reader, "The events channel was resumed before a reader was registered");
    }

    /// Processes a batch. The next batch is delivered when the returned stage completes.
    @Incoming(NAME)
    CompletionStage<Void> take(ConsumerRecords<byte[], byte[]> records) {
        return reader().consume(records);
    }

    @Override
    public void onPartitionsAssigned(Consumer<?, ?> consumer, Collection<TopicPartition> partitions) {
        reader().assigned(consumer);
    }

    @Override
    public void onPartitionsRevoked(Consumer<?, ?> consumer, Collection<TopicPartition> partitions) {
        reader().revoked(consumer, partitions);
    }

    @Override
    public void runOnPollingThread(java.util.function.Consumer<Consumer<?, ?>> work) {
        clients.<byte[], byte[]>getConsumers(NAME)
                .getLast()
                .runOnPollingThread((java.util.function.Consumer<Consumer<byte[], byte[]>>) work::accept)
                .subscribe()
                .with(_ -> {}, _ -> {});
    }
}
