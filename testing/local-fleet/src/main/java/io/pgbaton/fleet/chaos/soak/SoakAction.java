package io.pgbaton.fleet.chaos.soak;

/// What a step of the soak does. A fault lasts until the end of its round, unless pgbaton repairs it earlier.
enum SoakAction {
    /// Kills the host's processes and discards the data that they have not synced.
    POWER_OFF(Category.FAULT),
    /// Stops the agent as systemd does, and then turns the host off.
    SHUT_DOWN(Category.FAULT),
    KILL_POSTMASTER(Category.FAULT),
    /// Makes the postmaster terminate all other processes of the server.
    KILL_CHECKPOINTER(Category.FAULT),
    FREEZE_SERVER(Category.FAULT),
    KILL_AGENT(Category.FAULT),
    /// Kills the failover service and starts it again.
    KILL_SERVICE(Category.FAULT),
    KILL_KAFKA(Category.FAULT),
    FREEZE_KAFKA(Category.FAULT),
    /// Cuts a node off from Kafka and the other nodes. Clients still reach it.
    ISOLATE(Category.FAULT),
    CUT_FROM_KAFKA(Category.FAULT),
    CUT_FROM_NODES(Category.FAULT),
    /// Freezes the WAL sender that serves a standby.
    STALL_STREAM(Category.FAULT),
    /// Freezes the startup process of a standby, which still receives and confirms WAL.
    STALL_REPLAY(Category.FAULT),
    /// Lets the startup process run for only a few milliseconds at a time, also after a restart.
    SLOW_REPLAY(Category.FAULT),
    /// Sets a slow `restore_command`, which delays every segment that a restarted standby reads from `pg_wal`.
    SLOW_ARCHIVE(Category.FAULT),

    SWITCH_OVER_TO(Category.COMMAND),
    RESTART(Category.COMMAND),
    REJOIN(Category.COMMAND),
    ACKNOWLEDGE(Category.COMMAND),
    /// Pauses automatic failover for a few seconds.
    PAUSE(Category.COMMAND),
    /// Reinitializes a standby from the round's backup, and waits until its data is replaced.
    REINIT(Category.COMMAND),
    TAG_NOSYNC(Category.COMMAND),
    SET_LONGER_LEASE(Category.COMMAND),
    SET_RESTART_ON_CRASH(Category.COMMAND),
    SET_STRICT_MODE(Category.COMMAND),
    SET_PRIORITY_SELECTION(Category.COMMAND),

    POWER_ON(Category.SUPPORT),
    BACK_UP(Category.SUPPORT),
    CHECKPOINT(Category.SUPPORT),
    /// Writes three segments of WAL at once.
    WAL_BURST(Category.SUPPORT),
    /// Starts an `INSERT` that blocks all other writers, so that the flushed WAL ends inside a record.
    LARGE_INSERT(Category.SUPPORT),
    /// Waits until another node acknowledges a write, for at most the step's time.
    AWAIT_SUCCESSOR_OF(Category.SUPPORT);

    enum Category {
        FAULT,
        COMMAND,
        SUPPORT
    }

    private final Category category;

    SoakAction(Category category) {
        this.category = category;
    }

    Category category() {
        return category;
    }
}
