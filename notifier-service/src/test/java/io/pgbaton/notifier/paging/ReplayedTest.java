package io.pgbaton.notifier.paging;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.deliverylog.LogUnavailable;
import io.pgbaton.notifier.deliverylog.ReplayFilter;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/// What is told once more leaves no alert that nothing closes, and closes none that is due.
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
    void whatIsStillWrongOpensAnAlertThatItsEndCloses() throws LogUnavailable {
        cluster.subscribed("pagerduty", Severity.WARNING);
        isLost(EventKind.SERVER_DOWN);

        assertThat(replay()).isOne();
        cluster.happens(EventKind.SERVER_UP, 2);

        assertThat(cluster.heard()).containsExactly("opens node_down/2", "resolves node_down/2");
    }

    @Test
    void whatIsOverOpensNone() throws LogUnavailable {
        cluster.subscribed("pagerduty", Severity.WARNING);
        isLost(EventKind.FAILOVER_STARTED);
        cluster.happens(EventKind.FAILOVER_PROMOTE, 2);

        assertThat(replay()).isZero();
        assertThat(cluster.heard()).containsExactly("resolves primary_lost");
    }

    @Test
    void anEndClosesItsAlertUnlessTheSameIsWrongAgain() throws LogUnavailable {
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
    void aMailIsSentAgainWhateverHasBecomeOfIt() throws LogUnavailable {
        cluster.subscribed("mail", Severity.WARNING);
        isLost(EventKind.SERVER_DOWN);
        cluster.happens(EventKind.SERVER_UP, 2);

        assertThat(replay()).isOne();
        assertThat(cluster.heard()).containsExactly("opens node_down/2");
    }
}
