package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `ALTER ROLE … SET` on the agent's role has no effect on the agent.
@RealCluster
@Tag("agent")
class RoleSettingsTest {

    private static final List<String> SETTINGS = List.of(
            "statement_timeout = '1ms'",
            "lock_timeout = '1ms'",
            "idle_session_timeout = '1ms'",
            "idle_in_transaction_session_timeout = '1ms'",
            "tcp_user_timeout = '1ms'",
            "search_path = liar, pg_catalog",
            "default_transaction_read_only = on",
            "default_transaction_isolation = serializable",
            "default_transaction_deferrable = on",
            "synchronous_commit = remote_apply",
            "standard_conforming_strings = off",
            "DateStyle = 'SQL, DMY'",
            "IntervalStyle = sql_standard",
            "bytea_output = escape",
            "client_encoding = latin1",
            "client_min_messages = debug1",
            "exit_on_error = on",
            "row_security = off",
            "jit_above_cost = 0",
            "default_tablespace = nowhere",
            "role = unprivileged");

    @Test
    void roleSettingsNeitherEndSessionsNorChangeResults(TestCluster cluster) throws Exception {
        TestNode first = cluster.node(1);
        first.server.initdb("max_connections = 100");
        cluster.firstPrimary(first);
        Operator.createRole(first);
        Operator.execute(
                first,
                "CREATE ROLE unprivileged",
                "CREATE SCHEMA liar",
                "GRANT USAGE ON SCHEMA liar TO public",
                "CREATE FUNCTION liar.pg_is_in_recovery() RETURNS boolean LANGUAGE sql"
                        + " AS 'SELECT NOT pg_catalog.pg_is_in_recovery()'",
                "CREATE FUNCTION liar.pg_promote(wait boolean) RETURNS boolean LANGUAGE sql AS 'SELECT true'");
        TestNode second = cluster.standby(2);
        cluster.await(2, TestCluster::streams);
        for (String setting : SETTINGS) {
            Operator.execute(first, "ALTER ROLE postgres SET " + setting);
        }

        for (TestNode node : List.of(first, second)) {
            node.replaceAgent();
        }
        cluster.await(2, beat -> TestCluster.streams(beat) && beat.server().wal() != null);
        cluster.await(1, TestCluster::isObservedPrimary);

        assertThat(cluster.events(1, EventKind.SERVER_DOWN)).isEmpty();
        assertThat(cluster.events(1, EventKind.NODE_FENCED)).isEmpty();

        // a complete failover, followed by a rejoin with a rewind
        Operator.refuseStandbysOf(first);
        Operator.execute(first, "CREATE TABLE lost AS SELECT 1");
        cluster.crashPostmaster(first);
        cluster.freeze(true, 1);
        cluster.promote(2, null);
        cluster.await(1, beat -> TestCluster.streams(beat) && beat.server().wal() != null);
        assertThat(cluster.awaitEvent(1, EventKind.NODE_REJOIN).details()).contains("rewound");
        assertThat(cluster.events(2, EventKind.SERVER_DOWN)).isEmpty();
        assertThat(cluster.events(2, EventKind.AGENT_TURNED_AWAY)).isEmpty();
    }
}
