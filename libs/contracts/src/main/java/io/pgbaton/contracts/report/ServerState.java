package io.pgbaton.contracts.report;

/// The state of a PostgreSQL server, as last observed by its agent.
public enum ServerState {
    /// The data directory is missing or empty.
    NO_DATA,
    /// No server process is running, after a clean shutdown or before the first start.
    STOPPED,
    /// The postmaster exited without a clean shutdown.
    CRASHED,
    /// Starting, or in recovery and not yet consistent.
    STARTING,
    RUNNING,
    STOPPING,
    /// The postmaster is running but does not respond in time.
    HUNG,
    /// Its agent is rewinding or cloning the data directory.
    REBUILDING
}
