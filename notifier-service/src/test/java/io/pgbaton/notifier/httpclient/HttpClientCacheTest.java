package io.pgbaton.notifier.httpclient;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class HttpClientCacheTest {

    private final List<String> opened = new ArrayList<>();
    private final List<String> closed = new ArrayList<>();
    private long nanoTime;
    private final HttpClientCache<String, String> clients =
            new HttpClientCache<>(this::opened, closed::add, () -> nanoTime);

    private String opened(String key) {
        opened.add(key);
        return key;
    }

    private void advance(Duration time) {
        nanoTime += time.toNanos();
    }

    @Test
    void closesIdleClientOnlyAfterItsLastRequest() {
        try (var old = clients.acquire("old")) {
            advance(Duration.ofHours(1));
            clients.acquire("new").close();
            assertThat(closed).as("%s is still in use", old.client()).isEmpty();
        }
        advance(Duration.ofHours(1));
        clients.acquire("newest").close();

        assertThat(closed).containsExactlyInAnyOrder("old", "new");
    }

    @Test
    void keepsRecentlyUsedClients() {
        for (String key : List.of("one", "two", "one", "two")) {
            clients.acquire(key).close();
            advance(Duration.ofSeconds(5));
        }

        assertThat(opened).containsExactly("one", "two");
        assertThat(closed).isEmpty();
    }
}
