package io.pgbaton.contracts;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;

/// The reason for a decision, or for taking none. The codes are stable: they appear in events, in the decision log
/// and in the documentation.
public enum Reason {
    PRIMARY_REGISTERED("an operator registered the primary"),
    NODE_REGISTERED("a node joined the cluster"),
    NODE_UNREGISTERED("an operator removed a node from the cluster"),
    NODE_RESTING("an operator stopped a standby or started it again"),
    NODE_CHANGED("a node's configuration changed"),
    NODE_ELECTABLE("a standby reported in the current term and is eligible for promotion"),
    NODE_NOT_ELECTABLE("a standby is currently not eligible for promotion"),
    PRIMARY_RELEASED("PostgreSQL on the primary stopped and its agent released the lease"),
    PRIMARY_SILENT("no heartbeat was received from the primary's agent before the timeout"),
    PRIMARY_CAME_BACK("the primary recovered after the election had started"),
    PRIMARY_AGENT_UNREACHABLE("the primary's agent is unreachable, but another node is still in contact with its host"),
    FURTHEST_LSN("no other candidate has more WAL than the node"),
    ONLY_CANDIDATE("the node is the only eligible candidate"),
    CHOSEN_BY_OPERATOR("an operator selected the node"),
    OLD_PRIMARY_AGAIN("no other node can be promoted, and the old primary was fenced and is available again"),
    ALONE_ON_TIMELINE("no standby had switched to the old primary's timeline, and the old primary is available again"),
    NO_CANDIDATE("no node is eligible for promotion"),
    LAG_ABOVE_LIMIT("the replication lag of every candidate exceeds maximum-lag"),
    PROMOTED("the candidate was promoted and accepts writes"),
    PROMOTION_TIMED_OUT("the promotion of the candidate timed out"),
    SWITCHOVER_REQUESTED("an operator requested a switchover"),
    SWITCHOVER_PLANNED("an operator scheduled a switchover or canceled a scheduled one"),
    SWITCHOVER_REFUSED("the preconditions for a switchover are not met"),
    SWITCHOVER_TIMED_OUT("the primary did not shut down before the timeout"),
    POOLER_NOT_PAUSED("PgBouncer could not be paused in time, for example because of an open transaction"),
    REQUEST_REFUSED("the preconditions for the request are not met"),
    SYSTEM_ID_MISMATCH("the data directory has a different database system identifier than the cluster"),
    DUPLICATE_NODE("two agents use the same node ID"),
    FAILOVER_MANUAL("all eligible nodes are configured with failover=manual"),
    SERVER_CRASHED("the postmaster exited without a clean shutdown"),
    SERVER_HUNG("the postmaster is running but did not respond within the hang timeout"),
    STORAGE_STALLED("the server responds to queries, but a commit did not complete within the write timeout"),
    READ_ONLY_FILE_SYSTEM("the file system of the data directory is mounted read-only"),
    WAL_DISK_FULL("the file system of pg_wal has no space for another WAL segment"),
    WRITE_REFUSED("the server rejects writes with an error"),
    TOO_MANY_CONNECTIONS("the server has no free connection for its agent (this does not trigger a failover)"),
    AGENT_TURNED_AWAY("the server rejects its agent's login (this does not trigger a failover)"),
    IN_CRASH_RECOVERY(
            "the server has been starting up or in crash recovery for a long time, and the agent is waiting for it"),
    STANDBY_DETACHED("the standby's WAL receiver has not been streaming for a long time"),
    REPLICATION_STALLED("the standby is connected, but outstanding WAL is not being received or replayed"),
    PAUSED("automatic failover is paused"),
    RESUMED("automatic failover was resumed"),
    FAILED_OVER_LATELY("the cluster failed over recently, and that failover has not been acknowledged"),
    ACKNOWLEDGED("an operator acknowledged the last failover"),
    LABELLED("an operator changed the cluster's labels"),
    LOSS_ACCEPTED("an operator accepted the possible loss of committed transactions"),
    SYNCHRONOUS_SET_CHANGED("the set of synchronous standbys changed"),
    SYNCHRONOUS_SET_EMPTY("no standby is available to acknowledge commits"),
    SYNCHRONOUS_QUORUM_MISSING(
            "too few synchronous standbys responded to guarantee that no acknowledged commit is lost"),
    COMMITS_WAIT_FOR_NOBODY(
            "commits are blocked because too few standbys listed in synchronous_standby_names are connected"),
    UPSTREAM_CHANGED("a standby was assigned a different upstream node"),
    VIEW_REPEATED("the current view was written to the decision log again, unchanged"),
    STATE_NOT_WRITABLE("the agent cannot write to its state directory"),
    SLOT_UNUSED("an unused replication slot on a standby is retaining WAL"),
    TIMELINE_TAKEN("the node's timeline has the same number as a different timeline created in another term"),
    VALIDATION_REFUSED("failover_validation_command rejected the candidate, or its agent is unable to promote it"),
    LEASE_TERMS_CHANGED("the voters or limits of the primary's lease changed, or the primary acknowledged them"),
    GRACE_PERIOD("too few voters have responded, so the primary may hold its lease until the grace period expires"),
    PRIMARY_MAY_BE_RUNNING("the unreachable primary may still hold its lease and accept writes"),
    LAG_UNKNOWN("the primary's last WAL position is unknown, so the lag of the standbys cannot be checked"),
    VIEW_RESTORED("the decision log was lost, and the view was restored from a stored copy"),
    VIEW_UNCONFIRMED("the decision log was lost, and an unreachable node may hold a newer view"),
    RESTORE_IN_PROGRESS("the server is replaying WAL toward the recovery target of a point-in-time recovery"),
    RESTORE_COMPLETE("the server is paused at its recovery target until an operator registers it as the primary"),
    CLUSTER_REMOVED("an operator removed the cluster"),
    OPERATION_ADVANCED("an operation, such as a rolling restart, made progress"),
    REQUESTED_NODE_FAILED("the node that an operator selected could not be promoted"),
    NODE_STOPPING("the node's agent or host was shut down cleanly"),
    RESTART_IN_PLACE("a failed primary is restarted in place, by policy or because no standby is fit"),
    LEASE_EXPIRED("pgbaton stopped the server because it had no valid lease"),
    RESUMED_BY_PEERS(
            "the primary resumed with the consent of all other servers while the failover service was unavailable"),
    EMERGENCY_PROMOTION("an administrator promoted the node on its host, without the failover service"),
    CLUSTER_DETACHED("an administrator detached the cluster"),
    CLUSTER_ATTACHED("pgbaton manages the cluster again"),
    PRIMARY_BEHIND("the old primary lacks WAL that it had written, so its data was restored or reverted"),
    ELECTION_WAITING("the election is waiting for more nodes to respond"),

    STANDBY_UNFIT("every standby that can be promoted has a defect"),
    NO_PRIMARY_REGISTERED("no primary is registered"),
    KAFKA_UNAVAILABLE("the monitor has no current data from Kafka"),
    FAILOVER_SERVICE_UNAVAILABLE("no failover service is making decisions for the cluster"),
    /// A code from a newer version. This version never writes it.
    @JsonEnumDefaultValue
    UNKNOWN("the reason code is not known to this version");

    private final String meaning;

    Reason(String meaning) {
        this.meaning = meaning;
    }

    /// Returns a lower-case clause that can follow "because".
    public String meaning() {
        return meaning;
    }
}
