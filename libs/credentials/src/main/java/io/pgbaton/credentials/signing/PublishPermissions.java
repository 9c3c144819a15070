package io.pgbaton.credentials.signing;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Topic;
import io.pgbaton.credentials.Identity;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Defines which component may publish which records (rule D3). A node may publish only about itself, and only the
/// failover service may publish decisions.
public final class PublishPermissions {

    private static final Set<String> REPORTS = Set.of("heartbeat", "node", "freeze-answer", "view-offer");
    private static final String CLAIM = "claim";

    /// The events that an agent may publish about its own node.
    private static final Set<String> AGENT_EVENTS = names(
            EventKind.AGENT_START,
            EventKind.AGENT_SHUTDOWN,
            EventKind.AGENT_REFUSED,
            EventKind.AGENT_TURNED_AWAY,
            EventKind.SERVER_DOWN,
            EventKind.SERVER_UP,
            EventKind.SERVER_DEGRADED,
            EventKind.SERVER_RESTORED,
            EventKind.SETTING_OVERRULED,
            EventKind.UNLOGGED_TABLES_RESET,
            EventKind.ARCHIVE_GAP,
            EventKind.LOGICAL_SUBSCRIBER_AHEAD,
            EventKind.ROLE_HOOK_FAILED,
            EventKind.NODE_FENCED,
            EventKind.NODE_SERVICE,
            EventKind.NODE_REJOIN,
            EventKind.STANDBY_CLONE,
            EventKind.STANDBY_PROMOTE,
            EventKind.STANDBY_FOLLOW,
            EventKind.FAILOVER_FOLLOW,
            EventKind.PROMOTE_ERROR,
            EventKind.CHILD_NODE_DISCONNECT,
            EventKind.CHILD_NODE_RECONNECT,
            EventKind.CHILD_NODE_NEW_CONNECT,
            EventKind.ACCESS_DENIED,
            EventKind.SIGNATURE_REFUSED,
            EventKind.CONFIG_INSECURE);

    /// The events that every service may publish. The failover service publishes the CA's events: enrollment,
    /// revocation and key rotation.
    private static final Set<String> SERVICE_EVENTS = names(
            EventKind.ACCESS_GRANTED, EventKind.ACCESS_DENIED, EventKind.SIGNATURE_REFUSED, EventKind.CONFIG_INSECURE);
    private static final Set<String> MONITOR_EVENTS =
            names(EventKind.CLUSTER_CLEANUP, EventKind.FINDING_OPENED, EventKind.FINDING_RESOLVED);
    private static final Set<String> NOTIFIER_EVENTS =
            names(EventKind.DELIVERY_EXHAUSTED, EventKind.INCIDENT_ACKNOWLEDGED, EventKind.INCIDENT_RESOLVED);

    private PublishPermissions() {}

    private static Set<String> names(EventKind... kinds) {
        return Stream.of(kinds).map(EventKind::wireName).collect(Collectors.toUnmodifiableSet());
    }

    public static boolean mayWrite(Identity sender, Topic topic, RecordSummary record) {
        return switch (sender) {
            case Identity.Node node ->
                record.cluster().equals(node.cluster().name())
                        && record.node().equals(node.node().toString())
                        && agentMayWrite(topic, record);
            case Identity.Service service ->
                switch (service.kind()) {
                    case FAILOVER -> failoverServiceMayWrite(topic, record);
                    case MONITOR ->
                        topic == Topic.EVENTS
                                && (isUnsolicitedEventOf(SERVICE_EVENTS, record)
                                        || isUnsolicitedEventOf(MONITOR_EVENTS, record));
                    case NOTIFIER ->
                        topic == Topic.DEAD_LETTERS
                                // acknowledging an incident can also acknowledge the failover
                                || (topic == Topic.REQUESTS && record.type().equals("acknowledge"))
                                || (topic == Topic.EVENTS
                                        && (isUnsolicitedEventOf(SERVICE_EVENTS, record)
                                                // may refer to the request of the undelivered event
                                                || NOTIFIER_EVENTS.contains(record.type())));
                };
            case Identity.Server _, Identity.Person _ -> false;
        };
    }

    /// An event that refers to a request is a response to it, which only the failover service may send.
    private static boolean isUnsolicitedEventOf(Set<String> kinds, RecordSummary event) {
        return !event.answers() && kinds.contains(event.type());
    }

    /// Whether the record is a node's report on the heartbeat topic.
    static boolean isReport(RecordSummary record) {
        return REPORTS.contains(record.type());
    }

    private static boolean agentMayWrite(Topic topic, RecordSummary record) {
        return switch (topic) {
            case HEARTBEATS -> isReport(record);
            case DECISIONS -> record.type().equals(CLAIM);
            case REQUESTS -> record.type().equals("repeat-view");
            case EVENTS -> isUnsolicitedEventOf(AGENT_EVENTS, record);
            case VIEWS, DEAD_LETTERS -> false;
        };
    }

    /// The failover service may not publish claims or heartbeats on behalf of a node.
    private static boolean failoverServiceMayWrite(Topic topic, RecordSummary record) {
        return switch (topic) {
            case HEARTBEATS -> record.type().equals("marker");
            case DECISIONS -> !record.type().equals(CLAIM);
            case VIEWS, REQUESTS, EVENTS -> true;
            case DEAD_LETTERS -> false;
        };
    }
}
