package io.pgbaton.fleet.simulated;

import io.pgbaton.fleet.postgres.PostgresServer;

/// Generates one day of past rollups for the first clusters of a [SimulatedFleet].
public final class SimulatedDay {

    /// Enough clusters that the rows of one minute fill a database page. Each minute of a cluster is then on a
    /// separate page, as in a fleet of thousands, whose full day would take an hour to write.
    private static final int CLUSTERS = 30;

    private SimulatedDay() {}

    /// Inserts the rollups. The monitor must already have created its tables.
    public static void write(PostgresServer history) {
        history.execute("""
                SET TimeZone = 'UTC';
                SELECT repmgr.add_partition(parent, parent || to_char(day, '_YYYYMMDD'), day, day + interval '1 day')
                  FROM unnest(ARRAY['lag_by_minute', 'server_samples']) AS parent,
                       generate_series(date_trunc('day', now()) - interval '1 day', now(), '1 day') AS day;
                CREATE TEMPORARY VIEW past AS
                SELECT minute, 'cluster-' || to_char(number, 'FM00000') AS cluster, node,
                       '0/0'::pg_lsn + extract(epoch FROM minute)::bigint * 1000 AS lsn, (random() * 1e6)::bigint AS lag
                  FROM generate_series(date_trunc('minute', now()) - interval '1 day', now() - interval '10 minutes',
                                       '1 minute') AS minute,
                       generate_series(0, %d - 1) AS number, generate_series(1, 3) AS node
                 ORDER BY minute;
                INSERT INTO repmgr.lag_by_minute
                SELECT cluster, node, minute, 1, 60, minute, lsn, lsn, 0, lag, lag / 2, lag, 0, lag, lag / 2, lag
                  FROM past WHERE node > 1;
                INSERT INTO repmgr.server_samples
                SELECT cluster, node, minute, 5e10 - lag, 1e11, lag FROM past WHERE extract(minute FROM minute) %% 5 = 0;
                ANALYZE repmgr.lag_by_minute, repmgr.server_samples
                """.formatted(CLUSTERS));
    }
}
