package io.pgbaton.agent.web;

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
        OpenConnections connections = new OpenConnections(10);
        List<Channel> crowd = Stream.<Channel>generate(EmbeddedChannel::new)
                .limit(5)
                .peek(channel -> assertThat(connections.admits(channel)).isTrue())
                .toList();
        connections.asked(crowd.getFirst());

        connections.closeOverdue(System.nanoTime());
        assertThat(crowd).allMatch(Channel::isOpen);
        connections.closeOverdue(System.nanoTime() + Duration.ofSeconds(11).toNanos());
        assertThat(crowd).noneMatch(Channel::isOpen);
    }
}
