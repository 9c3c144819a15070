package io.pgbaton.contracts.id;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// A PostgreSQL major version and the version differences that pgbaton depends on. They are also listed in
/// docs/installation/postgresql-versions.md. A `major` of 0 is an unknown version, which has none of the features.
public record PostgresVersion(int major) {

    /// The oldest supported version. Older ones cannot change their upstream without a restart.
    public static final PostgresVersion OLDEST = new PostgresVersion(13);

    private static final int NUMBERS_PER_MAJOR = 10_000;

    /// The connection keywords that the agent accepts and an older libpq rejects, with the version that added each.
    private static final Map<String, Integer> LIBPQ_KEYWORDS =
            Map.of("sslsni", 14, "load_balance_hosts", 16, "require_auth", 16, "sslnegotiation", 17);

    /// A behavior that exists from one major version on.
    public enum Feature {
        /// The setting `idle_session_timeout`.
        IDLE_SESSION_TIMEOUT(14),
        /// `ALTER SYSTEM` and `CHECKPOINT` can be granted to a role that is not a superuser.
        GRANTABLE_ADMINISTRATION(15),
        /// libpq matches an IP address with a certificate's `iPAddress` names, not only with its `dNSName`
        /// names.
        IP_ADDRESS_VERIFICATION(15),
        /// libpq can refuse to send a password in cleartext (`require_auth`).
        REQUIRE_AUTH(16),
        /// libpq understands `sslrootcert=system`.
        SYSTEM_ROOT_CERTIFICATES(16),
        /// `promote_trigger_file` is removed, and the server does not start if it is set.
        NO_PROMOTE_TRIGGER_FILE(16),
        /// `pg_rewind` detects a promotion before its first checkpoint, from the minimum recovery point.
        REWIND_DETECTS_PROMOTION(16),
        /// `reserved_connections` and the role `pg_use_reserved_connections`.
        RESERVED_CONNECTIONS(16),
        /// Logical replication slots on a standby, and `pg_log_standby_snapshot()`.
        DECODING_ON_STANDBY(16),
        /// `sync_replication_slots` and `synchronized_standby_slots`.
        SLOT_SYNCHRONIZATION(17),
        /// The setting `transaction_timeout`.
        TRANSACTION_TIMEOUT(17);

        private final int since;

        Feature(int since) {
            this.since = since;
        }

        /// Returns an SQL condition that is true on a server that has this feature.
        public String sqlCondition() {
            return "pg_catalog.current_setting('server_version_num')::integer >= " + since * NUMBERS_PER_MAJOR;
        }
    }

    /// Converts a `server_version_num`, such as 170002.
    public static PostgresVersion ofNumber(int serverVersionNum) {
        return new PostgresVersion(serverVersionNum / NUMBERS_PER_MAJOR);
    }

    /// Formats `server_version_num` values in ascending order, such as `17.2`.
    public static List<String> format(Stream<Integer> serverVersionNums) {
        return serverVersionNums
                .distinct()
                .sorted()
                .map(number -> number / NUMBERS_PER_MAJOR + "." + number % NUMBERS_PER_MAJOR)
                .toList();
    }

    public boolean isSupported() {
        return major >= OLDEST.major;
    }

    public boolean has(Feature feature) {
        return major >= feature.since;
    }

    /// Whether this version's libpq knows a connection keyword that the agent accepts.
    public boolean knowsLibpqKeyword(String keyword) {
        return major >= LIBPQ_KEYWORDS.getOrDefault(keyword, 0);
    }

    /// Whether a standby can have logical replication slots.
    public boolean decodesOnStandby() {
        return has(Feature.DECODING_ON_STANDBY);
    }

    /// Whether PostgreSQL copies failover slots to its standbys (`sync_replication_slots`).
    public boolean synchronizesSlots() {
        return has(Feature.SLOT_SYNCHRONIZATION);
    }
}
