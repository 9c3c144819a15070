package io.pgbaton.agent.postgres;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The local PostgreSQL server. All operations are idempotent. Only [#promote] makes the server writable.
public interface Postgres {

    /// Starts the server as a standby and waits until its postmaster is running.
    Outcome start(Duration timeout);

    /// Like [#start], but creates no `standby.signal`. Only a detached server may start so (rule C3).
    Outcome startAsConfigured(Duration timeout);

    /// Shuts down with a checkpoint that standbys receive in full. Kills the server if the checkpoint makes no
    /// progress for `timeout`.
    Outcome stopCleanly(Duration timeout);

    /// Shuts down a primary, but waits only until the named standbys have the shutdown checkpoint. Call [#kill]
    /// afterwards.
    void handOver(Set<String> standbys, Duration timeout);

    /// Writes lowered limits, such as `max_connections`, to the control file of a cleanly stopped primary. This
    /// writes WAL, so the caller must hold the lease.
    void recordLoweredSettings(Duration timeout);

    /// Requests a fast shutdown and waits up to `timeout`, which may be less than a second. Call [#kill]
    /// afterwards.
    void stopFast(Duration timeout);

    /// Kills every process of the data directory.
    Outcome kill(Duration timeout);

    /// Connects to the server over any route that works. `timeout` applies to each operation.
    Connection connect(Duration timeout) throws SQLException;

    /// Connects through `conninfo` only, as other nodes do, and leaves `default_transaction_read_only` as they see
    /// it.
    Connection connectAsClient(Duration timeout) throws SQLException;

    /// Tests whether the postmaster responds at all. Called before a server is declared hung.
    Ping.Result ping(Duration timeout);

    /// Describes the settings in `running` that are lower on this standby than on its primary, if any. PostgreSQL
    /// pauses replay in that case.
    Optional<String> settingsBelowPrimary(Map<String, Integer> running);

    /// Raises those settings to the primary's values at the next start.
    void raiseSettings();

    /// Calls `pg_promote` on a connection that is already open (rule L6).
    void promote(Connection connection) throws SQLException;

    /// Reloads the configuration with a signal, because the current configuration may be rejecting the agent's
    /// connections.
    Outcome reload();

    /// Runs a checkpoint, or a restartpoint on a standby.
    void checkpoint(Duration timeout) throws SQLException;

    /// Changes settings with `ALTER SYSTEM` and a reload. Edits `postgresql.auto.conf` if the server is down or
    /// refuses `ALTER SYSTEM`.
    void configure(Map<String, String> settings) throws SQLException, IOException;

    /// Like [#configure], on a connection that is already open.
    void configure(Connection open, Map<String, String> settings) throws SQLException, IOException;

    /// Reverts a setting made by [#configure].
    void reset(String setting) throws SQLException, IOException;

    /// Returns the error in the server log if the last run of the server ended because recovery failed.
    Optional<String> recoveryError();

    /// Whether an operation succeeded, with a one-line message for operators.
    record Outcome(boolean done, String message) {
        public static Outcome done(String message) {
            return new Outcome(true, message);
        }

        public static Outcome failed(String message) {
            return new Outcome(false, message);
        }
    }
}
