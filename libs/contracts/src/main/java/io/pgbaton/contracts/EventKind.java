package io.pgbaton.contracts;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The event kinds that this version emits. Where repmgr has an equivalent event, the kind uses repmgr's name.
public enum EventKind {
    PRIMARY_REGISTER(Severity.NOTICE, "primary_register", "a primary was registered"),
    STANDBY_REGISTER(Severity.NOTICE, "standby_register", "a standby joined the cluster"),
    STANDBY_UNREGISTER(Severity.NOTICE, "standby_unregister", "a standby was removed from the cluster"),
    WITNESS_REGISTER(Severity.NOTICE, "witness_register", "a witness joined the cluster"),
    WITNESS_UNREGISTER(Severity.NOTICE, "witness_unregister", "a witness was removed from the cluster"),
    STANDBY_CLONE(Severity.NOTICE, "standby_clone", "a standby was cloned from its upstream node or from a backup"),
    STANDBY_PROMOTE(Severity.NOTICE, "standby_promote", "a standby was promoted to primary"),
    STANDBY_FOLLOW(Severity.NOTICE, "standby_follow", "a standby switched to a different upstream node"),
    STANDBY_SWITCHOVER(Severity.NOTICE, "standby_switchover", "a switchover completed"),
    SWITCHOVER_PLANNED(Severity.NOTICE, "", "a switchover was scheduled, or a scheduled switchover was canceled"),
    NODE_REJOIN(Severity.NOTICE, "node_rejoin", "a node rejoined the cluster as a standby"),
    NODE_SERVICE(Severity.NOTICE, "", "a server was started, stopped, restarted or reloaded at an operator's request"),
    NODE_FENCED(Severity.WARNING, "", "a node was fenced and cannot accept writes"),
    FAILOVER_STARTED(
            Severity.CRITICAL, "repmgrd_upstream_disconnect", "the primary is unavailable and a failover started"),
    FAILOVER_PROMOTE(
            Severity.CRITICAL, "repmgrd_failover_promote", "a failover completed and a new primary was promoted"),
    FAILOVER_FOLLOW(
            Severity.NOTICE, "repmgrd_failover_follow", "a standby switched to the new primary after a failover"),
    FAILOVER_REFUSED(Severity.ERROR, "", "the primary is unavailable and automatic failover is blocked"),
    FAILOVER_ABORTED(
            Severity.NOTICE, "repmgrd_failover_aborted", "a failover was aborted because the primary recovered"),
    FAILOVER_HALTED(Severity.CRITICAL, "", "the cluster is halted and requires operator action"),
    FAILOVER_PAUSED(Severity.NOTICE, "", "automatic failover was paused"),
    FAILOVER_RESUMED(Severity.NOTICE, "", "automatic failover was resumed, on request or because the pause expired"),
    FAILOVER_ACKNOWLEDGED(Severity.NOTICE, "", "an operator acknowledged the last failover"),
    VIEW_RESTORED(Severity.WARNING, "", "the decision log was lost, and the cluster's view was restored"),
    TERM_ADOPTED(
            Severity.WARNING,
            "",
            "a primary resumed or was promoted without the failover service, which has adopted its term"),
    CLUSTER_LABELLED(Severity.NOTICE, "", "an operator set or removed cluster labels"),
    NODE_TAGGED(Severity.NOTICE, "", "an operator set or removed tags of a node"),
    CLUSTER_DETACHED(Severity.WARNING, "", "pgbaton stopped managing the cluster, whose servers keep running"),
    CLUSTER_ATTACHED(Severity.NOTICE, "", "pgbaton manages a detached cluster again"),
    CLUSTER_REMOVED(Severity.NOTICE, "", "an operator removed the cluster from the fleet"),
    SYNCHRONOUS_CHANGED(Severity.NOTICE, "", "the set of synchronous standbys changed"),
    SYNCHRONOUS_DEGRADED(
            Severity.WARNING, "", "no synchronous standby is available: commits are either asynchronous or blocked"),
    DECISION_EXPLAINED(Severity.INFO, "", "the explanation of a failover, switchover, blocked failover or halt"),
    PROMOTE_ERROR(Severity.CRITICAL, "repmgrd_promote_error", "a promotion failed"),
    PRIMARY_AGENT_UNREACHABLE(
            Severity.WARNING,
            "",
            "the primary's agent is unreachable, but another node is still in contact with its host"),
    SERVER_DOWN(Severity.ERROR, "repmgrd_local_disconnect", "PostgreSQL stopped responding to its agent"),
    SERVER_UP(Severity.NOTICE, "repmgrd_local_reconnect", "PostgreSQL is responding to its agent again"),
    SERVER_DEGRADED(Severity.WARNING, "", "PostgreSQL is running, but its agent detected a problem"),
    AGENT_TURNED_AWAY(
            Severity.ERROR,
            "",
            "PostgreSQL rejects its agent's login, or rejects connections that use the node's conninfo"),
    SERVER_RESTORED(Severity.NOTICE, "", "a problem with a server was resolved"),
    SETTING_OVERRULED(Severity.WARNING, "", "the agent overrode a conflicting setting in the PostgreSQL configuration"),
    ARCHIVE_GAP(Severity.ERROR, "", "WAL that a former primary had not archived may be missing from the archive"),
    UNLOGGED_TABLES_RESET(Severity.NOTICE, "", "starting a cleanly stopped primary emptied its unlogged tables"),
    LOGICAL_SUBSCRIBER_AHEAD(
            Severity.ERROR, "", "a logical replication client has changes that a failover lost, and skips new ones"),
    ROLE_HOOK_FAILED(Severity.ERROR, "", "a node's role_change_command failed or timed out"),
    STANDBY_FAILURE(Severity.ERROR, "standby_failure", "a standby is down"),
    STANDBY_RECOVERY(Severity.NOTICE, "standby_recovery", "a standby recovered"),
    CHILD_NODE_DISCONNECT(Severity.WARNING, "child_node_disconnect", "a standby disconnected from its upstream node"),
    CHILD_NODE_RECONNECT(Severity.NOTICE, "child_node_reconnect", "a standby reconnected to its upstream node"),
    CHILD_NODE_NEW_CONNECT(
            Severity.INFO, "child_node_new_connect", "a standby connected to its upstream node for the first time"),
    AGENT_START(Severity.INFO, "repmgrd_start", "an agent started"),
    AGENT_SHUTDOWN(Severity.INFO, "repmgrd_shutdown", "an agent stopped"),
    AGENT_REFUSED(Severity.ERROR, "", "an agent refused to execute a command or to manage its server"),
    REQUEST_ACCEPTED(Severity.INFO, "", "an operator request was accepted"),
    REQUEST_STEP(Severity.INFO, "", "an operator request completed a step"),
    REQUEST_REFUSED(Severity.WARNING, "", "an operator request was rejected"),
    REQUEST_FAILED(Severity.ERROR, "", "an operator request failed"),
    OPERATION_CHANGED(Severity.NOTICE, "", "an operation changed its status; reported for its first cluster"),
    OPERATION_PLANNED(
            Severity.INFO, "", "an operation will restart a server or switch over in a cluster, or was postponed"),
    OPERATION_CANCELLED(
            Severity.INFO, "", "an operation was canceled before it completed the steps announced for a cluster"),
    OPERATION_APPLIED(Severity.INFO, "", "an operation was completed on a cluster"),
    OPERATION_FAILED(Severity.ERROR, "", "an operation failed on a cluster, and stopped"),
    CLUSTER_CLEANUP(Severity.NOTICE, "cluster_cleanup", "history samples were deleted at an operator's request"),
    DELIVERY_EXHAUSTED(
            Severity.ERROR, "", "a notification could not be delivered and was written to the dead-letter topic"),
    INCIDENT_ACKNOWLEDGED(Severity.NOTICE, "", "a user acknowledged an incident"),
    INCIDENT_RESOLVED(Severity.NOTICE, "", "an incident was marked as resolved"),
    FINDING_OPENED(
            Severity.WARNING,
            "",
            "the monitor service detected a persistent problem or risk (see docs/reference/findings.md)"),
    FINDING_RESOLVED(Severity.NOTICE, "", "a finding was resolved"),
    ACCESS_GRANTED(Severity.INFO, "", "a user was authorized to make a change"),
    ACCESS_DENIED(Severity.WARNING, "", "a request failed authentication or authorization"),
    SIGNATURE_REFUSED(Severity.ERROR, "", "Kafka records did not have a valid signature from an authorized sender"),
    NODE_ENROLLED(Severity.NOTICE, "", "a node was enrolled and received its certificates and keys"),
    CREDENTIALS_REVOKED(Severity.WARNING, "", "a certificate or token was revoked"),
    KEY_ROTATED(Severity.NOTICE, "", "a key or password was rotated"),
    CONFIG_INSECURE(Severity.WARNING, "", "a component is reachable over the network without TLS or authentication"),
    KAFKA_UNREACHABLE(Severity.CRITICAL, "", "a notifier cannot reach Kafka; sent only to its receivers"),
    KAFKA_RESTORED(Severity.NOTICE, "", "a notifier can reach Kafka again; sent only to its receivers");

    private static final Set<EventKind> AUDITED = EnumSet.range(ACCESS_GRANTED, CONFIG_INSECURE);

    private static final Map<String, EventKind> BY_NAME =
            Arrays.stream(values()).collect(Collectors.toUnmodifiableMap(EventKind::wireName, kind -> kind));

    private final String wireName = name().toLowerCase(Locale.ROOT);
    private final Severity severity;
    private final String repmgrName;
    private final String meaning;

    EventKind(Severity severity, String repmgrName, String meaning) {
        this.severity = severity;
        this.repmgrName = repmgrName;
        this.meaning = meaning;
    }

    /// Returns the name used in Kafka and in the history database: lower case with underscores, as in repmgr.
    public String wireName() {
        return wireName;
    }

    /// Returns the CloudEvents `type`.
    public String cloudEventType() {
        return "io.pgbaton.cluster." + wireName() + ".v1";
    }

    /// Returns the severity of a successful event of this kind.
    public Severity severity() {
        return severity;
    }

    /// Returns the name of the equivalent repmgr event, or an empty string if there is none.
    public String repmgrName() {
        return repmgrName;
    }

    public String meaning() {
        return meaning;
    }

    /// Whether events of this kind belong in the audit log.
    public boolean isAudited() {
        return AUDITED.contains(this);
    }

    public static Optional<EventKind> named(String wireName) {
        return Optional.ofNullable(BY_NAME.get(wireName));
    }
}
