package io.pgbaton.notifier.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.notifier.route.GroupingWindow.SendAlone;
import io.pgbaton.notifier.route.GroupingWindow.SendGrouped;
import io.pgbaton.notifier.route.GroupingWindow.Wait;
import java.time.Instant;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class GroupingWindowTest {

    private static final Instant NOON = Instant.parse("2026-11-23T12:00:00Z");

    private GroupingWindow window = GroupingWindow.IDLE;

    private GroupingWindow.Action alert(String cluster, int second) {
        ClusterId id = new ClusterId(cluster);
        GroupingWindow.Action action = window.decide(id, NOON.plusSeconds(second));
        window = window.after(action, id, NOON.plusSeconds(second));
        return action;
    }

    @Test
    void sendsSingleClusterImmediately() {
        assertThat(alert("orders", 0)).isEqualTo(new SendAlone());
        assertThat(alert("orders", 1)).isEqualTo(new SendAlone());
        assertThat(alert("billing", 60)).isEqualTo(new SendAlone());
    }

    @Test
    void groupsBurstAndThenSendsOncePerMinute() {
        assertThat(alert("a", 0)).isEqualTo(new SendAlone());
        assertThat(alert("b", 0)).isEqualTo(new Wait(NOON.plusSeconds(5)));
        assertThat(alert("c", 3)).isEqualTo(new Wait(NOON.plusSeconds(5)));
        assertThat(alert("a", 4)).isEqualTo(new Wait(NOON.plusSeconds(5)));
        assertThat(alert("b", 5)).isEqualTo(new SendGrouped());
        window = window.afterGroup(NOON.plusSeconds(6));

        assertThat(alert("b", 10)).isEqualTo(new Wait(NOON.plusSeconds(66)));
        assertThat(alert("b", 66)).isEqualTo(new SendGrouped());
    }

    @Test
    void returnsToIndividualMessagesWhenFewRemain() {
        window = window.afterGroup(NOON);
        assertThat(alert("a", 100)).isEqualTo(new SendGrouped());
        window = window.afterIndividual(new ClusterId("a"), NOON.plusSeconds(100));

        assertThat(alert("a", 101)).isEqualTo(new SendAlone());
    }

    private static Set<ClusterId> clusters(String... names) {
        return Arrays.stream(names).map(ClusterId::new).collect(Collectors.toSet());
    }

    @Test
    void countsRecentlyNotifiedClustersTowardGroupSize() {
        alert("a", 0);
        alert("b", 1);

        assertThat(window.decide(clusters("b", "c"), NOON.plusSeconds(6))).isEqualTo(new SendAlone());
        assertThat(window.decide(clusters("b", "c", "d"), NOON.plusSeconds(6))).isEqualTo(new SendGrouped());
    }

    /// On a loaded machine some deliveries arrive just after the group was sent.
    @Test
    void lateAlertsWaitForNextGroupInterval() {
        alert("a", 0);
        alert("b", 0);
        Instant sent = NOON.plusSeconds(6);
        window = window.after(new SendGrouped(), clusters("b", "c", "d"), sent);

        assertThat(window.decide(clusters("e", "f"), sent.plusSeconds(1))).isEqualTo(new Wait(sent.plusSeconds(60)));
    }

    @Test
    void retriesFailedGroupSoon() {
        window = window.failed(NOON);

        assertThat(alert("a", 5)).isEqualTo(new Wait(NOON.plusSeconds(6)));
        assertThat(alert("a", 6)).isEqualTo(new SendGrouped());
    }
}
