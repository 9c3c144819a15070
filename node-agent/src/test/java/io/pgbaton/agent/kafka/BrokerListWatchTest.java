package io.pgbaton.agent.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BrokerListWatchTest {

    private final BrokerListWatch watch = new BrokerListWatch("a");

    @Test
    void outageAloneKeepsTheProducer() {
        assertThat(watch.shouldReconnect("a", 600_000)).isFalse();
    }

    @Test
    void reconnectsOncePerChangeDuringAnOutage() {
        assertThat(watch.shouldReconnect("a,b,c", 500)).isFalse();
        assertThat(watch.shouldReconnect("a,b,c", 60_000)).isTrue();
        assertThat(watch.shouldReconnect("a,b,c", 65_000)).isFalse();
        assertThat(watch.shouldReconnect("a", 70_000)).isTrue();
    }
}
