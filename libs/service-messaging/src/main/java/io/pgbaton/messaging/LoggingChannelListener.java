package io.pgbaton.messaging;

import io.quarkus.arc.DefaultBean;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The default listener, for services that do not track their channels. It only logs state changes.
@DefaultBean
@ApplicationScoped
class LoggingChannelListener implements ChannelListener {

    private static final Logger LOG = LoggerFactory.getLogger(LoggingChannelListener.class);

    @Override
    public void onOpening(String channel, String topicId) {
        LOG.debug("Channel {} is opening the topic with ID {}", channel, topicId);
    }

    @Override
    public void onReading(String channel, int partitions) {
        LOG.info("Channel {} is reading {} partitions", channel, partitions);
    }

    @Override
    public void onFailure(String channel, Throwable why) {
        LOG.warn("Failed to read channel {}; reopening it: {}", channel, why.toString());
    }

    @Override
    public void onCaughtUp(String channel, Duration ago) {
        // progress is not tracked
    }
}
