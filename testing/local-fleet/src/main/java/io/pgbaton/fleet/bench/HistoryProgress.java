package io.pgbaton.fleet.bench;

import io.pgbaton.fleet.postgres.PostgresServer;

/// Measures how current the history database is. Reads only the end of the newest partition, so the cost does not
/// depend on the database size.
public record HistoryProgress(PostgresServer history) {

    /// More pages than all monitors write in one transaction, because uncommitted rows are not visible.
    private static final int LAST_PAGES = 4_000;

    /// Returns the age of the newest sample, or infinity if there is none.
    public double ageSeconds() {
        String location = history.query("""
                SELECT relname || ' ' || greatest(0, pg_relation_size(oid) / 8192 - %d) FROM pg_class
                 WHERE relname ~ '^samples_[0-9]{8}_[0-9]{2}$' AND pg_relation_size(oid) > 0 ORDER BY relname DESC LIMIT 1
                """.formatted(LAST_PAGES));
        if (location.isEmpty()) {
            return Double.POSITIVE_INFINITY;
        }
        String[] parts = location.split(" ", 2);
        String age = history.query(
                "SELECT extract(epoch FROM clock_timestamp() - max(last_monitor_time)) FROM repmgr.%s WHERE ctid >= '(%s,0)'"
                        .formatted(parts[0], parts[1]));
        return age.isEmpty() ? Double.POSITIVE_INFINITY : Double.parseDouble(age);
    }

    public long heartbeatsStored() {
        String sum = history.query("SELECT sum(next_offset) FROM repmgr.positions WHERE topic = 'pgbaton.heartbeats'");
        return sum.isEmpty() ? 0 : Long.parseLong(sum);
    }
}
