package io.pgbaton.agent.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.agent.postgres.Jdbc;
import io.pgbaton.contracts.report.Readiness;
import io.pgbaton.contracts.vitals.ServerVitals;
import io.pgbaton.fleet.junit.RealPostgres;
import io.pgbaton.fleet.postgres.PostgresServer;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@RealPostgres
@Tag("agent")
class ReadinessQueryTest {

    private static final List<ServerVitals.Volume> DISKS = List.of(new ServerVitals.Volume("data", 5, 9));

    @Test
    void namesTheSessionOfTheOldestTransaction(PostgresServer server) throws Exception {
        ReadinessQuery.HostFacts host =
                new ReadinessQuery.HostFacts(0L, 1, DISKS, true, List.of(), List.of(), 0, List.of(), null);
        try (Connection agent = DriverManager.getConnection(server.jdbcUrl());
                Connection client = DriverManager.getConnection(server.jdbcUrl() + "&ApplicationName=nightly")) {
            assertThat(ReadinessQuery.run(agent, host).oldestSession()).isNull();

            client.setAutoCommit(false);
            String pid = Jdbc.column(client, "SELECT pg_backend_pid(), txid_current()")
                    .getFirst();

            assertThat(ReadinessQuery.run(agent, host).oldestSession())
                    .isEqualTo("PID " + pid + ", user postgres, database postgres, application nightly");
        }
    }

    @Test
    void collectsVitalsWithoutSuperuser(PostgresServer server) throws Exception {
        server.execute("CREATE ROLE watcher LOGIN; GRANT pg_monitor TO watcher");
        server.execute("SELECT pg_create_physical_replication_slot('left_behind', true)");
        server.execute("CREATE TABLE t (n int); INSERT INTO t SELECT generate_series(1, 1000)");

        ServerVitals vitals;
        try (Connection connection =
                DriverManager.getConnection(server.jdbcUrl().replace("=postgres", "=watcher"))) {
            Readiness readiness = ReadinessQuery.run(
                    connection,
                    new ReadinessQuery.HostFacts(0L, 1, DISKS, true, List.of(), List.of(), 0, List.of(), null));
            vitals = Objects.requireNonNull(readiness.vitals());
        }

        assertThat(vitals.volumes()).isEqualTo(DISKS);
        assertThat(vitals.slots()).singleElement().satisfies(slot -> {
            assertThat(slot.name()).isEqualTo("left_behind");
            assertThat(slot.active()).isFalse();
            assertThat(slot.retained()).isPositive();
        });
        assertThat(vitals.archiveFailedAt()).isNull();
        assertThat(vitals.ages().transactions()).isPositive();
        assertThat(vitals.ages().preparedMillis()).isZero();
        assertThat(vitals.settings())
                .containsEntry("wal_level", "replica")
                .containsEntry("max_wal_senders", "10")
                .containsEntry("wal_log_hints", "on");
    }
}
