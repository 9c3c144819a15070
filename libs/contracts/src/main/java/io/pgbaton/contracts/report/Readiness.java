package io.pgbaton.contracts.report;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.pgbaton.contracts.vitals.ServerVitals;
import org.jspecify.annotations.Nullable;

/// A server's readiness for a switchover, as measured by its agent within the last ten seconds.
///
/// `archiveReady` is the number of WAL segments waiting for `archive_command`, or null if unknown.
/// `preparedTransactions` and `oldestTransactionMillis` apply to a primary. `unconfirmed` is set only if a
/// primary's commits are waiting for standbys that are not connected. Older agents do not send `vitals`.
/// `promotionBlocker` is why the agent would be unable to promote this server, or null. `oldestSession`
/// identifies the session of the oldest transaction; older agents omit it.
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Readiness(
        @Nullable Long archiveReady,
        int preparedTransactions,
        long oldestTransactionMillis,
        Spare spare,
        @Nullable Unconfirmed unconfirmed,
        @Nullable ServerVitals vitals,
        @Nullable String promotionBlocker,
        @Nullable String oldestSession) {

    @JsonCreator
    public Readiness {}

    public Readiness(
            @Nullable Long archiveReady,
            int preparedTransactions,
            long oldestTransactionMillis,
            Spare spare,
            @Nullable Unconfirmed unconfirmed,
            @Nullable ServerVitals vitals,
            @Nullable String promotionBlocker) {
        this(
                archiveReady,
                preparedTransactions,
                oldestTransactionMillis,
                spare,
                unconfirmed,
                vitals,
                promotionBlocker,
                null);
    }

    public Readiness(
            @Nullable Long archiveReady,
            int preparedTransactions,
            long oldestTransactionMillis,
            Spare spare,
            @Nullable Unconfirmed unconfirmed,
            @Nullable ServerVitals vitals) {
        this(archiveReady, preparedTransactions, oldestTransactionMillis, spare, unconfirmed, vitals, null);
    }

    public Readiness(
            @Nullable Long archiveReady,
            int preparedTransactions,
            long oldestTransactionMillis,
            Spare spare,
            @Nullable Unconfirmed unconfirmed) {
        this(archiveReady, preparedTransactions, oldestTransactionMillis, spare, unconfirmed, null);
    }

    public Readiness(@Nullable Long archiveReady, int preparedTransactions, long oldestTransactionMillis, Spare spare) {
        this(archiveReady, preparedTransactions, oldestTransactionMillis, spare, null);
    }

    /// Commits need `required` standbys from `names` (the value of `synchronous_standby_names`), but only
    /// `attached` are connected. `waiting` is the number of blocked sessions.
    public record Unconfirmed(String names, int required, int attached, int waiting) {

        /// Returns a one-line description.
        public String words() {
            return "synchronous_standby_names = '" + names + "' requires " + required
                    + (required == 1 ? " standby" : " standbys") + ", but "
                    + (attached == 0 ? "none" : "only " + attached) + (attached > 1 ? " are" : " is") + " connected";
        }
    }

    /// Free WAL senders, free replication slots, and free bytes on the file system of `pg_wal`.
    public record Spare(int walSenders, int slots, long walBytes) {}
}
