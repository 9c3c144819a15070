package io.pgbaton.monitor.history.table;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;

/// The history tables that are partitioned by time, in UTC. Tables with shorter retention have shorter partitions.
public enum PartitionedTable {
    SAMPLES("samples", ChronoUnit.HOURS, "uuuuMMdd_HH"),
    MINUTES("lag_by_minute", ChronoUnit.DAYS, "uuuuMMdd"),
    HOURS("lag_by_hour", ChronoUnit.MONTHS, "uuuuMM"),
    EVENTS("events", ChronoUnit.MONTHS, "uuuuMM"),
    SERVERS("server_samples", ChronoUnit.DAYS, "uuuuMMdd");

    private final String relation;
    private final ChronoUnit length;
    private final DateTimeFormatter suffix;

    PartitionedTable(String relation, ChronoUnit length, String suffix) {
        this.relation = relation;
        this.length = length;
        this.suffix = DateTimeFormatter.ofPattern(suffix, Locale.ROOT);
    }

    public String relation() {
        return relation;
    }

    /// Returns the partition that contains this instant.
    public Partition at(Instant instant) {
        OffsetDateTime time = instant.atOffset(ZoneOffset.UTC);
        return new Partition(
                this,
                length == ChronoUnit.MONTHS
                        ? time.truncatedTo(ChronoUnit.DAYS).withDayOfMonth(1)
                        : time.truncatedTo(length));
    }

    public record Partition(PartitionedTable table, OffsetDateTime begin) {

        public String name() {
            return table.relation + "_" + table.suffix.format(begin);
        }

        public OffsetDateTime end() {
            return begin.plus(1, table.length);
        }

        public Partition next() {
            return new Partition(table, end());
        }

        public Partition previous() {
            return new Partition(table, begin.minus(1, table.length));
        }
    }
}
