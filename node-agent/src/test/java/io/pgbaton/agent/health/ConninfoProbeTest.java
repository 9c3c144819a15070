package io.pgbaton.agent.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.agent.postgres.Postgres;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.fleet.junit.RealPostgres;
import io.pgbaton.fleet.postgres.PostgresServer;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@RealPostgres
@Tag("agent")
class ConninfoProbeTest {

    private final PostgresServer server;
    private final ConninfoProbe probe;
    private Observation observation = Observation.NOTHING;
    private boolean rejects;
    private int logins;

    ConninfoProbeTest(PostgresServer server) {
        this.server = server;
        Postgres postgres = (Postgres) Proxy.newProxyInstance(
                Postgres.class.getClassLoader(), new Class<?>[] {Postgres.class}, (_, _, _) -> logIn());
        this.probe = new ConninfoProbe(postgres, () -> observation);
    }

    @Test
    void unchangedServerIsCheckedAtEverySixthTurn() throws SQLException {
        observeInNewSession();

        turns(12);

        assertThat(logins).isEqualTo(2);
    }

    @Test
    void newSessionOrReloadCausesCheck() throws SQLException {
        observeInNewSession();
        turns(1);

        try (Connection session = DriverManager.getConnection(server.jdbcUrl());
                Statement statement = session.createStatement()) {
            observe(session);
            turns(2);
            assertThat(logins).isEqualTo(2);

            String before = generation(session);
            statement.execute("SELECT pg_reload_conf()");
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> !generation(session).equals(before));
            observe(session);
            turns(2);
            assertThat(logins).isEqualTo(3);
        }
    }

    @Test
    void rejectionIsReportedAndClearedWithoutChangeOfServer() throws SQLException {
        observeInNewSession();
        turns(1);

        rejects = true;
        turns(7);
        assertThat(probe.rejection()).isPresent();

        rejects = false;
        turns(1);
        assertThat(probe.rejection()).isEmpty();
    }

    private Connection logIn() throws SQLException {
        logins++;
        if (rejects) {
            throw new SQLException("password authentication failed", "28P01");
        }
        return DriverManager.getConnection(server.jdbcUrl());
    }

    private void turns(int count) {
        IntStream.range(0, count).forEach(_ -> probe.probe());
    }

    private void observeInNewSession() throws SQLException {
        try (Connection session = DriverManager.getConnection(server.jdbcUrl())) {
            observe(session);
        }
    }

    private void observe(Connection session) throws SQLException {
        observation = new Observation(ServerState.RUNNING, Role.PRIMARY, null, status(session), null);
    }

    private static String generation(Connection session) throws SQLException {
        return status(session).generation();
    }

    private static ServerStatus status(Connection session) throws SQLException {
        return new StatusQuery(session, _ -> Optional.empty()).run();
    }
}
