package io.pgbaton.fleet.chaos.soak;

/// What a step of the soak does. A fault lasts until the end of its round, unless pgbaton repairs it earlier.
enum SoakAction {
    POWER_OFF(Category.FAULT),
    KILL_POSTMASTER(Category.FAULT),
    /// Makes the postmaster terminate all other processes of the server.
    KILL_CHECKPOINTER(Category.FAULT),
    FREEZE_SERVER(Category.FAULT),
    KILL_AGENT(Category.FAULT),
    /// Kills the failover service and starts it again.
    KILL_SERVICE(Category.FAULT),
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

    POWER_ON(Category.SUPPORT),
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
