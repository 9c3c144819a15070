package io.pgbaton.contracts.id;

/// A PostgreSQL major version and the version differences that pgbaton depends on. They are also listed in
/// docs/installation/postgresql-versions.md. A `major` of 0 is an unknown version, which has none of the features.
public record PostgresVersion(int major) {

    /// Converts a `server_version_num`, such as 170002.
    public static PostgresVersion ofNumber(int serverVersionNum) {
        return new PostgresVersion(serverVersionNum / 10_000);
    }

    /// Whether a standby can have logical replication slots.
    public boolean decodesOnStandby() {
        return major >= 16;
    }

    /// Whether PostgreSQL copies failover slots to its standbys (`sync_replication_slots`).
    public boolean synchronizesSlots() {
        return major >= 17;
    }
}
