package io.pgbaton.agent.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.migration.assess.AdoptionFacts;
import io.pgbaton.agent.migration.assess.RequiredPrivilege;
import io.pgbaton.agent.postgres.Sessions;
import io.pgbaton.fleet.junit.RealPostgres;
import io.pgbaton.fleet.postgres.PostgresBinaries;
import io.pgbaton.fleet.postgres.PostgresServer;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/// Queries the privileges of a role on a real server.
@RealPostgres
@Tag("agent")
class PrivilegeQueryTest {

    private static PrivilegeQuery.Privileges queryRights(PostgresServer server, String role, Optional<String> streaming)
            throws SQLException {
        String url = "jdbc:postgresql://127.0.0.1:" + server.port() + "/postgres?user=" + role;
        try (Connection connection = DriverManager.getConnection(url)) {
            return PrivilegeQuery.run(connection, streaming);
        }
    }

    @Test
    void superuserLacksNothing(PostgresServer server) throws SQLException {
        assertThat(queryRights(server, "postgres", Optional.empty()))
                .isEqualTo(new PrivilegeQuery.Privileges("postgres", true, Set.of()));
    }

    @Test
    void plainRoleLacksAllButNeedsReplicationOnlyIfItStreams(PostgresServer server) throws SQLException {
        server.execute("CREATE ROLE nobody_much LOGIN");

        assertThat(queryRights(server, "nobody_much", Optional.empty()).missing())
                .isEqualTo(EnumSet.allOf(RequiredPrivilege.class));
        assertThat(queryRights(server, "nobody_much", Optional.of("streamer")).missing())
                .doesNotContain(RequiredPrivilege.REPLICATION);
    }

    static boolean hasGrantsForParameters() {
        return PostgresBinaries.find().majorVersion() >= 15;
    }

    /// The GRANT statement that each finding suggests must be valid and sufficient.
    @Test
    @EnabledIf("hasGrantsForParameters")
    void suggestedGrantsAreSufficient(PostgresServer server) throws SQLException {
        server.execute("CREATE ROLE granted LOGIN");
        List<String> grants = EnumSet.allOf(RequiredPrivilege.class).stream()
                .map(right -> right.grantTo("granted"))
                .collect(Collectors.toList());
        grants.forEach(server::execute);

        assertThat(queryRights(server, "granted", Optional.empty()).missing()).isEmpty();
    }

    /// pgbaton's own sessions override `default_transaction_read_only`. The override must not hide the server's
    /// setting.
    @Test
    void detectsReadOnlyServer(PostgresServer server) throws SQLException {
        server.execute("ALTER SYSTEM SET default_transaction_read_only = on");
        server.execute("SELECT pg_reload_conf()");
        try {
            Awaitility.await()
                    .atMost(Duration.ofSeconds(30))
                    .until(() -> readOnly(server).equals("on"));
        } finally {
            server.execute("ALTER SYSTEM RESET default_transaction_read_only");
            server.execute("SELECT pg_reload_conf()");
        }
    }

    private static String readOnly(PostgresServer server) throws SQLException {
        try (Connection connection =
                new Sessions(Optional.empty()).openReader(Conninfo.parse(server.conninfo()), Duration.ofSeconds(10))) {
            return ServerQuery.run(connection, new AdoptionFacts.StartCommand("", List.of(), null))
                    .settings()
                    .getOrDefault("default_transaction_read_only", "");
        }
    }

    @Test
    void countsUnloggedRelations(PostgresServer server) throws SQLException {
        server.execute("CREATE UNLOGGED TABLE cache (id int)");
        try (Connection connection = DriverManager.getConnection(server.jdbcUrl())) {
            AdoptionFacts.Server found =
                    ServerQuery.run(connection, new AdoptionFacts.StartCommand("", List.of(), null));

            assertThat(found.unreplicated()).isEqualTo(new AdoptionFacts.Unreplicated(1, List.of()));
        }
    }

    @Test
    void readsServerSettings(PostgresServer server) throws SQLException {
        try (Connection connection = DriverManager.getConnection(server.jdbcUrl())) {
            AdoptionFacts.Server found =
                    ServerQuery.run(connection, new AdoptionFacts.StartCommand("", List.of(), null));

            assertThat(found.standby()).isFalse();
            assertThat(found.settings())
                    .containsEntry("wal_log_hints", "on")
                    .containsEntry("data_directory", server.dataDirectory().toString())
                    .containsEntry("wal_keep_size", "128");
        }
    }
}
