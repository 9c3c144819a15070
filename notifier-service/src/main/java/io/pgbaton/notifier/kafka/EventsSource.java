package io.pgbaton.notifier.kafka;

import org.apache.kafka.clients.consumer.Consumer;

/// The channel that consumes events from Kafka.
public interface EventsSource {

    /// Starts consuming and passes all records to `reader`.
    void open(EventsReader reader);

    /// Runs `work` asynchronously on the consumer's polling thread. It does not run once the channel is closed.
    void runOnPollingThread(java.util.function.Consumer<Consumer<?, ?>> work);
}
