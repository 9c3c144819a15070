package io.pgbaton.notifier.post;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClientsByWayTest {

    private final List<String> opened = new ArrayList<>();
    private final List<String> closed = new ArrayList<>();
    private long nanoTime;
    private final ClientsByWay<String, String> clients = new ClientsByWay<>(this::opened, closed::add, () -> nanoTime);

    private String opened(String way) {
        opened.add(way);
        return way;
    }

    private void pass(Duration time) {
        nanoTime += time.toNanos();
    }

    @Test
    void closesIdleClientOnlyAfterItsLastRequest() {
        try (var old = clients.enter("old")) {
            pass(Duration.ofHours(1));
            clients.enter("new").close();
            assertThat(closed).as("%s is still in use", old.client()).isEmpty();
        }
        pass(Duration.ofHours(1));
        clients.enter("newest").close();

        assertThat(closed).containsExactlyInAnyOrder("old", "new");
    }

    @Test
    void keepsRecentlyUsedClients() {
        for (String way : List.of("one", "two", "one", "two")) {
            clients.enter(way).close();
            pass(Duration.ofSeconds(5));
        }

        assertThat(opened).containsExactly("one", "two");
        assertThat(closed).isEmpty();
    }
}
