package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.Term;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A primary that serves its open sessions while a lock on `pg_authid` blocks every login and every query of
/// `pg_stat_activity`. A `VACUUM FULL` that waits for an open transaction can cause this.
@RealCluster
@Tag("agent-long")
class BlockedLoginsTest {

    /// Several times as long as the timeouts of these nodes.
    private static final String LONG_SLEEP = "SELECT pg_sleep(10)";

    private static final String AGENT_SESSIONS = " FROM pg_stat_activity WHERE application_name = 'pgbaton-agent'";

    /// Between writes, the probe's last query is the one that looks for sessions waiting for standbys.
    private static final String IS_WRITE_PROBE =
            "(query LIKE '%pg_logical_emit_message%' OR query LIKE '%wait_event = ''SyncRep''%')";

    @Test
    void blockedStatusQueryDoesNotCountAsHang(TestCluster cluster) throws Exception {
        TestNode node = cluster.primary(1, "write_timeout = 2s");
        staysPrimaryWhileLocked(cluster, node, LONG_SLEEP);
    }

    @Test
    void writablePrimaryIsNotHungWhileLoginsAreBlocked(TestCluster cluster) throws Exception {
        TestNode node = cluster.primary(1, "write_timeout = 2s");
        // the status probe cannot reconnect, so only the write probe's session is left
        staysPrimaryWhileLocked(
                cluster,
                node,
                "SELECT pg_terminate_backend(pid)" + AGENT_SESSIONS + " AND NOT " + IS_WRITE_PROBE,
                LONG_SLEEP);
    }

    private static void staysPrimaryWhileLocked(TestCluster cluster, TestNode node, String... meanwhile)
            throws SQLException, IOException {
        node.awaitValue("SELECT count(*)" + AGENT_SESSIONS + " AND " + IS_WRITE_PROBE, "1");
        long postmaster = node.postmasterPid();
        try (Connection client = DriverManager.getConnection(node.server.jdbcUrl());
                Statement statement = client.createStatement()) {
            client.setAutoCommit(false);
            statement.execute("LOCK TABLE pg_authid");
            for (String sql : meanwhile) {
                statement.execute(sql);
            }
            client.commit();
        }
        cluster.await(1, TestCluster::isObservedPrimary);
        assertThat(node.postmasterPid()).isEqualTo(postmaster);
        assertThat(cluster.last(1).standing().fenced()).isEqualTo(Term.NONE);
        assertThat(cluster.events(1, EventKind.SERVER_DOWN)).isEmpty();
        assertThat(cluster.events(1, EventKind.NODE_FENCED)).isEmpty();
    }
}
