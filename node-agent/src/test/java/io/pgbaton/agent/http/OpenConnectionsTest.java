package io.pgbaton.agent.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OpenConnectionsTest {

    /// Otherwise, two new connections per second would be enough to keep every slot occupied.
    @Test
    void closesAllOverdueConnectionsAtOnce() {
        ConnectionLimiter connections = new ConnectionLimiter(10);
        List<Channel> channels = Stream.<Channel>generate(EmbeddedChannel::new)
                .limit(5)
                .peek(channel -> assertThat(connections.admit(channel)).isTrue())
                .toList();
        connections.onRequest(channels.getFirst());

        connections.closeOverdue(System.nanoTime());
        assertThat(channels).allMatch(Channel::isOpen);
        connections.closeOverdue(System.nanoTime() + Duration.ofSeconds(11).toNanos());
        assertThat(channels).noneMatch(Channel::isOpen);
    }
}
