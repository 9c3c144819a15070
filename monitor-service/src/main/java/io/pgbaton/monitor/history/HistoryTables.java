package io.pgbaton.monitor.history;

import io.pgbaton.monitor.history.table.Partitions;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;

/// Provides the partition manager that the writers and housekeeping share.
final class HistoryTables {

    private HistoryTables() {}

    @Produces
    @Singleton
    static Partitions partitions() {
        return new Partitions();
    }
}
