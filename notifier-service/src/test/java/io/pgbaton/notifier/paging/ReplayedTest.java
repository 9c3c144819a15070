package io.pgbaton.notifier.paging;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.deliverylog.LogUnavailable;
import io.pgbaton.notifier.deliverylog.ReplayFilter;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/// Tests that a replay neither opens an alert that is never resolved nor resolves an active one.
class ReplayedTest extends OneClusterCase {

    private void isLost(EventKind kind) {
        AttemptOutcome before = cluster.answer;
        cluster.answer = new AttemptOutcome.Refused("HTTP 400");
        cluster.happens(kind, 2);
        cluster.answer = before;
    }

    private int replay() throws LogUnavailable {
        int replayed = cluster.table.replay(new ReplayFilter("", "", cluster.name, Instant.EPOCH, false));
        cluster.tellWhatIsDue();
        return replayed;
    }

    @Test
    void replaysOpenIncidentAndResolvesItLater() throws LogUnavailable {
        cluster.subscribed("pagerduty", Severity.WARNING);
        isLost(EventKind.SERVER_DOWN);

        assertThat(replay()).isOne();
        cluster.happens(EventKind.SERVER_UP, 2);

        assertThat(cluster.heard()).containsExactly("opens node_down/2", "resolves node_down/2");
    }

    @Test
    void doesNotReplayAlertOfResolvedIncident() throws LogUnavailable {
        cluster.subscribed("pagerduty", Severity.WARNING);
        isLost(EventKind.FAILOVER_STARTED);
        cluster.happens(EventKind.FAILOVER_PROMOTE, 2);

        assertThat(replay()).isZero();
        assertThat(cluster.heard()).containsExactly("resolves primary_lost");
    }

    @Test
    void replaysResolutionUnlessProblemRecurred() throws LogUnavailable {
        cluster.subscribed("pagerduty", Severity.WARNING);
        cluster.happens(EventKind.SERVER_DOWN, 2);
        isLost(EventKind.SERVER_UP);
        assertThat(replay()).isOne();
        assertThat(cluster.heard()).containsExactly("opens node_down/2", "resolves node_down/2");

        cluster.happens(EventKind.FAILOVER_STARTED, 2);
        isLost(EventKind.FAILOVER_PROMOTE);
        cluster.happens(EventKind.FAILOVER_STARTED, 2);
        assertThat(replay()).isZero();
    }

    @Test
    void replaysEmailRegardlessOfIncidentState() throws LogUnavailable {
        cluster.subscribed("mail", Severity.WARNING);
        isLost(EventKind.SERVER_DOWN);
        cluster.happens(EventKind.SERVER_UP, 2);

        assertThat(replay()).isOne();
        assertThat(cluster.heard()).containsExactly("opens node_down/2");
    }
}
