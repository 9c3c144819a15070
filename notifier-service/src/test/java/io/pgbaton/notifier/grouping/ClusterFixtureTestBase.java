package io.pgbaton.notifier.grouping;

import io.pgbaton.fleet.junit.RealPostgres;
import io.pgbaton.fleet.postgres.PostgresServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/// Gives each test a new [ClusterFixture] and deletes its rows afterwards.
@RealPostgres
abstract class ClusterFixtureTestBase {

    ClusterFixture cluster;

    @BeforeEach
    void setUp(PostgresServer postgres) {
        cluster = new ClusterFixture(postgres);
    }

    @AfterEach
    void cleanUp() {
        cluster.cleanUp();
    }
}
