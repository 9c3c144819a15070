package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.agent.migration.assess.RequiredPrivilege;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.fleet.postgres.PostgresBinaries;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

@RealCluster
@Tag("agent")
class BlockedReplayTest {

    private static final int ROWS = 1000;

    /// With `max_standby_streaming_delay = -1`, replay waits for a conflicting query indefinitely.
    @Test
    void reportsQueryThatBlocksReplayAndTerminatesItOnPromotion(TestCluster cluster) throws SQLException {
        TestNode first = cluster.primary(1);
        TestNode second = cluster.standby(2);
        first.server.execute("CREATE TABLE t AS SELECT generate_series(1, " + ROWS + ") AS n");
        second.set("max_standby_streaming_delay = -1");
        second.awaitValue("SELECT count(*) FROM t", Integer.toString(ROWS));
        try (Connection report = DriverManager.getConnection(second.server.jdbcUrl());
                Statement statement = report.createStatement()) {
            report.setAutoCommit(false);
            report.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            statement.executeQuery("SELECT count(*) FROM t").close();
            first.server.execute("DELETE FROM t WHERE n > 500");
            first.server.execute("VACUUM t");
            first.server.execute("INSERT INTO t SELECT generate_series(2001, 2500)");
            Heartbeat heartbeat = cluster.await(2, beat -> TestCluster.replayBlocker(beat) != null);
            assertThat(TestCluster.replayBlocker(heartbeat)).contains("a query needs rows");
            cluster.crashPostmaster(first);

            List<FreezeAnswer> answers = cluster.freeze(true, 1);
            FreezeAnswer.Position end =
                    Objects.requireNonNull(answers.getFirst().position());
            assertThat(end.replayBlockedBy()).contains("a query needs rows");
            assertThat(end.leftToReplay()).isPositive();
            cluster.promote(2, first);
        }
        assertThat(second.server.query("SELECT count(*) FROM t")).isEqualTo("1000");
        assertThat(cluster.awaitEvent(2, EventKind.STANDBY_PROMOTE).details())
                .contains("terminated 1 sessions that blocked replay");
    }

    static boolean hasGrantsForParameters() {
        return PostgresBinaries.find().majorVersion() >= 15;
    }

    /// Even `pg_signal_backend` would not allow terminating a superuser's session.
    @Test
    @EnabledIf("hasGrantsForParameters")
    void terminatesBlockingSuperuserSessionWithoutSignalPrivilege(TestCluster cluster) throws SQLException {
        TestNode first = cluster.primary(1);
        first.server.execute("CREATE ROLE baton LOGIN REPLICATION");
        EnumSet.allOf(RequiredPrivilege.class).stream()
                .map(right -> right.grantTo("baton"))
                .filter(grant -> !grant.contains("pg_signal_backend"))
                .forEach(first.server::execute);
        first.server.execute("CREATE TABLE t AS SELECT generate_series(1, " + ROWS + ") AS n");
        TestNode second = cluster.standby(2, "conninfo = '@conninfo user=baton'");
        second.set("max_standby_streaming_delay = -1");
        second.awaitValue("SELECT count(*) FROM t", Integer.toString(ROWS));
        try (Connection report = DriverManager.getConnection(second.server.jdbcUrl());
                Statement statement = report.createStatement()) {
            report.setAutoCommit(false);
            statement.executeQuery("SELECT count(*) FROM t").close();
            String holder = pid(statement);
            first.server.execute("ALTER TABLE t ADD COLUMN m integer");
            first.server.execute("INSERT INTO t VALUES (2001, 1)");
            Heartbeat heartbeat = cluster.await(2, beat -> TestCluster.replayBlocker(beat) != null);
            assertThat(TestCluster.replayBlocker(heartbeat))
                    .isEqualTo("a session holds a lock that replay needs (pid " + holder + ")");
            cluster.crashPostmaster(first);

            cluster.freeze(true, 1);
            cluster.promote(2, first);
        }
        assertThat(second.server.query("SELECT sum(m) FROM t")).isEqualTo("1");
        assertThat(cluster.awaitEvent(2, EventKind.STANDBY_PROMOTE).details())
                .contains("terminated 1 sessions that blocked replay");
        assertThat(cluster.events(2, EventKind.PROMOTE_ERROR)).isEmpty();
    }

    private static String pid(Statement statement) throws SQLException {
        try (ResultSet row = statement.executeQuery("SELECT pg_backend_pid()")) {
            row.next();
            return row.getString(1);
        }
    }
}
