package io.pgbaton.messaging;

import java.time.Duration;

/// Receives state changes of the channels of [ReconnectingKafkaConnector]. Methods are called on the channels' threads
/// and must not block.
public interface ChannelListener {

    /// The channel is about to create a consumer for the topic with this ID. It reopens if the ID changes.
    void onOpening(String channel, String topicId);

    /// The channel has started reading `partitions` partitions of its topic. In a consumer group, this is the size
    /// of its assignment.
    void onReading(String channel, int partitions);

    /// The channel has failed and will reopen automatically.
    void onFailure(String channel, Throwable cause);

    /// Every record that was in the channel's partitions `ago` ago has been processed.
    void onCaughtUp(String channel, Duration ago);
}
