package io.pgbaton.messaging;

import java.time.Duration;

/// Receives state changes of the channels of [BusConnector]. Methods are called on the channels' threads and must
/// not block.
public interface ChannelWatch {

    /// The channel is about to create a consumer for the topic with this ID. It reopens if the ID changes.
    void opens(String channel, String topicId);

    /// The channel has started reading `partitions` partitions of its topic. In a consumer group, this is the size
    /// of its assignment.
    void reads(String channel, int partitions);

    /// The channel has failed and will reopen automatically.
    void lost(String channel, Throwable why);

    /// Every record that was in the channel's partitions `ago` ago has been processed.
    void tookAll(String channel, Duration ago);
}
