package io.pgbaton.agent.real;

import static io.pgbaton.contracts.report.Defect.Impact.CLIENTS;
import static io.pgbaton.contracts.report.Defect.Impact.RESTART;
import static io.pgbaton.contracts.report.Defect.Impact.WARNING;

import io.pgbaton.fleet.postgres.PostgresBinaries;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledIf;

/// Databases that need something from the host. The tests edit the catalog, because both servers are on one host.
@RealCluster
@Tag("agent")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DatabaseDefectsTest {

    private final TestNode primary;
    private final Inspection standby;

    DatabaseDefectsTest(TestCluster cluster) {
        primary = cluster.primary(1);
        standby = new Inspection(cluster, cluster.standby(2));
    }

    @BeforeEach
    void createDatabase() {
        primary.server.createDatabase("regional");
        standby.node().awaitValue("SELECT count(*) FROM pg_database WHERE datname = 'regional'", "1");
        standby.awaitFit();
    }

    @AfterEach
    void dropDatabase() {
        primary.server.execute("DROP DATABASE regional WITH (FORCE)");
        standby.node().awaitValue("SELECT count(*) FROM pg_database WHERE datname = 'regional'", "0");
    }

    @Test
    void missingLocaleOfDatabase() {
        primary.server.execute("UPDATE pg_database SET datcollate = 'xx_XX.UTF-8' WHERE datname = 'regional'");

        standby.awaitDefect("locale", CLIENTS, "cannot open database regional");
    }

    /// The agent's open sessions keep working.
    @Test
    void missingLocaleOfAgentDatabase() throws SQLException {
        inRegional("UPDATE pg_database SET datctype = 'xx_XX.UTF-8' WHERE datname = 'postgres'");
        try {
            standby.awaitDefect("agent_login", RESTART, "locale");
        } finally {
            inRegional("UPDATE pg_database SET datctype = 'C' WHERE datname = 'postgres'");
        }
    }

    @Test
    void missingLocaleOfColumn() throws SQLException {
        inRegional("CREATE COLLATION \"Names\" (locale = 'C.UTF-8'); CREATE TABLE item (name text COLLATE \"Names\")");
        standby.awaitFit();

        inRegional("UPDATE pg_collation SET collcollate = 'xx_XX.UTF-8' WHERE collname = 'Names'");

        standby.awaitDefect("locale", CLIENTS, "\"Names\" in database regional");
    }

    static boolean recordsDatabaseCollationVersions() {
        return PostgresBinaries.find().majorVersion() >= 15;
    }

    @Test
    @EnabledIf("recordsDatabaseCollationVersions")
    void otherVersionOfDefaultCollation() {
        primary.server.execute("CREATE DATABASE sorted TEMPLATE template0 LOCALE_PROVIDER icu ICU_LOCALE 'de'");
        try {
            primary.server.execute("UPDATE pg_database SET datcollversion = '1' WHERE datname = 'sorted'");

            standby.awaitDefect("collation", CLIENTS, "the default collation of database sorted");
        } finally {
            primary.server.execute("DROP DATABASE sorted WITH (FORCE)");
        }
    }

    @Test
    void failedVisitIsUnknownAndKeepsEarlierDefect() throws SQLException {
        inRegional("CREATE COLLATION names (locale = 'C.UTF-8'); CREATE TABLE item (name text COLLATE names);"
                + " UPDATE pg_collation SET collcollate = 'xx_XX.UTF-8' WHERE collname = 'names'");
        standby.awaitDefect("locale", CLIENTS, "names in database regional");

        primary.server.execute("ALTER DATABASE regional SET session_preload_libraries = 'absent'");

        standby.awaitDefect("unknown", WARNING, "could not check its database regional");
        standby.awaitDefect("locale", CLIENTS, "names in database regional");
    }

    @Test
    void failedLoginOfAgentIsUnknown() throws SQLException {
        inRegional("ALTER DATABASE postgres SET session_preload_libraries = 'absent'");
        try {
            standby.awaitDefect("unknown", WARNING, "could not check its own login");
        } finally {
            inRegional("ALTER DATABASE postgres RESET ALL");
        }
    }

    private void inRegional(String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(primary.server.jdbcUrl("regional"));
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
