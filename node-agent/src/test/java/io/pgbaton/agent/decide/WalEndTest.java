package io.pgbaton.agent.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.Heartbeat;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Rule F4a.
class WalEndTest {
    @Test
    void restartedStandbyReportsItsFilesOrNothing() {
        assertThat(end(null, new Lsn(900))).contains(new Lsn(900));
        assertThat(end(null, null)).isEmpty();
    }

    @Test
    void neverReportsLessThanTheServer() {
        assertThat(end(new Lsn(950), new Lsn(900))).contains(new Lsn(950));
        assertThat(end(new Lsn(950), null)).contains(new Lsn(950));
        assertThat(end(new Lsn(64), null)).contains(new Lsn(100));
    }

    private static Optional<Lsn> end(@Nullable Lsn received, @Nullable Lsn inFiles) {
        Heartbeat.Wal wal = new Heartbeat.Wal(new Timeline(1), null, received, received, new Lsn(100));
        return WalEnd.of(wal, null, Optional.ofNullable(inFiles)).map(FreezeAnswer.Position::furthest);
    }
}
