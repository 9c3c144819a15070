package io.pgbaton.notifier.paging;

import io.pgbaton.fleet.junit.RealPostgres;
import io.pgbaton.fleet.postgres.PostgresServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/// Gives each test a new [OneCluster] and deletes its rows afterwards.
@RealPostgres
abstract class OneClusterCase {

    OneCluster cluster;

    @BeforeEach
    void putTogether(PostgresServer postgres) {
        cluster = new OneCluster(postgres);
    }

    @AfterEach
    void forget() {
        cluster.forget();
    }
}
