package io.pgbaton.simulation.faults;

/// The kinds of temporary fault. `weight` is the relative frequency.
public enum Fault {
    POSTMASTER_KILLED(6),
    SERVER_KILLED(3),
    SERVER_STOPPED(4),
    AGENT_KILLED(5),
    AGENT_STOPPED(6),
    GUARD_KILLED(2),
    GUARD_STOPPED(2),
    HOST_LOST(5),
    HOST_STANDS(4),
    NODE_CUT_OFF(6),
    BUS_CUT_OFF(6),
    PEERS_CUT_OFF(6),
    LINK_CUT(6),
    LINK_SLOW(10),
    SERVICE_LAGS(5),
    AMBUSH(14),
    NETWORK_DISTURBED(4),
    DISK_SLOW(3),
    DISK_FULL(3),
    BUS_AWAY(4),
    READERS_HELD(3),
    SERVICE_KILLED(4),
    SERVICE_STANDS(4),
    SERVICE_CUT_OFF(4),
    SWITCHOVER(3),
    STARTED_BY_HAND(2),
    PROMOTED_BY_HAND(1),
    BACKUP_RESTORED(1),
    REWIND_IDLE(3),
    LOG_RECYCLED(3),
    SECOND_AGENT(3),
    STATE_LOST(4),
    STATE_OLDER(2),
    MISPLACED_RECORDS(2),
    STRANGER_WRITES(4),
    REPLAY_BLOCKED(5),
    WITNESS_LOST(3),
    ZONE_LOST(6),
    HOST_AND_SERVICE_LOST(3),
    POWER_LOST(2),
    KAFKA_DATA_LOST(4),
    HOST_SHUT_DOWN(5),
    REBOOT_WITHOUT_KAFKA(5),
    POLICY_CHANGED(4),
    DISK_REVERTED(2),
    HOOK_FAILS(3),
    BACKUP_TAKEN(3);

    private final int weight;

    Fault(int weight) {
        this.weight = weight;
    }

    public int weight() {
        return weight;
    }
}
