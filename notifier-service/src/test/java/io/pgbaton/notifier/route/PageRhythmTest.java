package io.pgbaton.notifier.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.notifier.route.PageRhythm.Alone;
import io.pgbaton.notifier.route.PageRhythm.Together;
import io.pgbaton.notifier.route.PageRhythm.Wait;
import java.time.Instant;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class PageRhythmTest {

    private static final Instant NOON = Instant.parse("2026-11-23T12:00:00Z");

    private PageRhythm rhythm = PageRhythm.QUIET;

    private PageRhythm.Way comes(String cluster, int second) {
        ClusterId id = new ClusterId(cluster);
        PageRhythm.Way way = rhythm.way(id, NOON.plusSeconds(second));
        rhythm = rhythm.going(way, id, NOON.plusSeconds(second));
        return way;
    }

    @Test
    void sendsSingleClusterImmediately() {
        assertThat(comes("orders", 0)).isEqualTo(new Alone());
        assertThat(comes("orders", 1)).isEqualTo(new Alone());
        assertThat(comes("billing", 60)).isEqualTo(new Alone());
    }

    @Test
    void groupsBurstAndThenSendsOncePerMinute() {
        assertThat(comes("a", 0)).isEqualTo(new Alone());
        assertThat(comes("b", 0)).isEqualTo(new Wait(NOON.plusSeconds(5)));
        assertThat(comes("c", 3)).isEqualTo(new Wait(NOON.plusSeconds(5)));
        assertThat(comes("a", 4)).isEqualTo(new Wait(NOON.plusSeconds(5)));
        assertThat(comes("b", 5)).isEqualTo(new Together());
        rhythm = rhythm.toldTogether(NOON.plusSeconds(6));

        assertThat(comes("b", 10)).isEqualTo(new Wait(NOON.plusSeconds(66)));
        assertThat(comes("b", 66)).isEqualTo(new Together());
    }

    @Test
    void returnsToIndividualMessagesWhenFewRemain() {
        rhythm = rhythm.toldTogether(NOON);
        assertThat(comes("a", 100)).isEqualTo(new Together());
        rhythm = rhythm.toldAlone(new ClusterId("a"), NOON.plusSeconds(100));

        assertThat(comes("a", 101)).isEqualTo(new Alone());
    }

    private static Set<ClusterId> clusters(String... names) {
        return Arrays.stream(names).map(ClusterId::new).collect(Collectors.toSet());
    }

    @Test
    void countsRecentlyNotifiedClustersTowardGroupSize() {
        comes("a", 0);
        comes("b", 1);

        assertThat(rhythm.way(clusters("b", "c"), NOON.plusSeconds(6))).isEqualTo(new Alone());
        assertThat(rhythm.way(clusters("b", "c", "d"), NOON.plusSeconds(6))).isEqualTo(new Together());
    }

    /// On a loaded machine some deliveries arrive just after the group was sent.
    @Test
    void lateAlertsWaitForNextGroupInterval() {
        comes("a", 0);
        comes("b", 0);
        Instant sent = NOON.plusSeconds(6);
        rhythm = rhythm.going(new Together(), clusters("b", "c", "d"), sent);

        assertThat(rhythm.way(clusters("e", "f"), sent.plusSeconds(1))).isEqualTo(new Wait(sent.plusSeconds(60)));
    }

    @Test
    void retriesFailedGroupSoon() {
        rhythm = rhythm.failed(NOON);

        assertThat(comes("a", 5)).isEqualTo(new Wait(NOON.plusSeconds(6)));
        assertThat(comes("a", 6)).isEqualTo(new Together());
    }
}
