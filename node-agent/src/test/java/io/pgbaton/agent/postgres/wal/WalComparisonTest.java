package io.pgbaton.agent.postgres.wal;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.postgres.Sessions;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.postgres.StopMode;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Rule R4: two servers that were promoted at the same LSN to the same timeline ID.
@Tag("agent")
class WalComparisonTest {

    private static final Timeline SECOND = new Timeline(2);

    @Test
    void distinguishesTimelinesWithSameIdAndStartByWalContent() throws SQLException, IOException {
        try (PostgresServer primary = PostgresServer.running();
                PostgresServer one = standbyOf(primary);
                PostgresServer two = standbyOf(primary)) {
            // both standbys receive the shutdown checkpoint, and nothing is written after it
            primary.stop(StopMode.FAST);
            promote(one);
            promote(two);
            assertThat(files(one).history(SECOND)).isEqualTo(files(two).history(SECOND));
            assertThat(compare(two, one, end(two))).contains(false);
            assertThat(compare(two, two, end(two))).contains(true);
            // up to the first record of timeline 2, the WAL is identical
            Lsn begin = files(one).history(SECOND).beginOf(SECOND).orElseThrow();
            assertThat(compare(two, one, begin)).contains(true);

            try (PostgresServer third = standbyOf(one)) {
                one.execute("CREATE TABLE t AS SELECT generate_series(1, 5000) AS n");
                caughtUp(one, third);
                assertThat(compare(third, one, end(one))).contains(true);
                Lsn shared = end(one);
                promote(third);
                third.execute("CREATE TABLE u AS SELECT generate_series(1, 5000) AS n");
                // the other server has moved to timeline 3
                assertThat(new WalComparison(sessions(), files(one))
                                .matches(conninfo(third), files(third).history(new Timeline(3)), SECOND, shared))
                        .contains(true);
                // the segment does not exist
                assertThat(compare(one, third, new Lsn(shared.bytes() + (1L << 30))))
                        .isEmpty();
            }
        }
    }

    /// Whether `other` has the same WAL as `own` on timeline 2. Both servers must be on that timeline.
    private static Optional<Boolean> compare(PostgresServer own, PostgresServer other, Lsn end)
            throws SQLException, IOException {
        return new WalComparison(sessions(), files(own))
                .matches(conninfo(other), files(other).history(SECOND), SECOND, end);
    }

    private static PostgresServer standbyOf(PostgresServer upstream) {
        PostgresServer standby = PostgresServer.in(TestDirectories.temporary("standby"));
        standby.cloneFrom(upstream);
        standby.start();
        caughtUp(upstream, standby);
        return standby;
    }

    private static void caughtUp(PostgresServer upstream, PostgresServer standby) {
        String end = upstream.query("SELECT pg_current_wal_flush_lsn()");
        Awaitility.await()
                .atMost(Duration.ofSeconds(60))
                .until(() -> "t".equals(standby.query("SELECT pg_last_wal_replay_lsn() >= '" + end + "'")));
    }

    private static void promote(PostgresServer server) {
        assertThat(server.query("SELECT pg_promote(true, 60)")).isEqualTo("t");
        server.execute("CHECKPOINT");
    }

    private static Lsn end(PostgresServer server) {
        return Lsn.parse(server.query("SELECT pg_current_wal_flush_lsn()"));
    }

    private static DataDirectory files(PostgresServer server) {
        return new DataDirectory(server.dataDirectory());
    }

    private static Sessions sessions() {
        return new Sessions(Optional.empty());
    }

    private static Conninfo conninfo(PostgresServer server) {
        return Conninfo.parse(server.conninfo());
    }
}
