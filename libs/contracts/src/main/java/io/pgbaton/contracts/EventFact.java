package io.pgbaton.contracts;

import static io.pgbaton.contracts.EventKind.ACCESS_DENIED;
import static io.pgbaton.contracts.EventKind.ACCESS_GRANTED;
import static io.pgbaton.contracts.EventKind.CHILD_NODE_DISCONNECT;
import static io.pgbaton.contracts.EventKind.CHILD_NODE_NEW_CONNECT;
import static io.pgbaton.contracts.EventKind.CHILD_NODE_RECONNECT;
import static io.pgbaton.contracts.EventKind.CLUSTER_CLEANUP;
import static io.pgbaton.contracts.EventKind.CREDENTIALS_REVOKED;
import static io.pgbaton.contracts.EventKind.DECISION_EXPLAINED;
import static io.pgbaton.contracts.EventKind.DELIVERY_EXHAUSTED;
import static io.pgbaton.contracts.EventKind.FAILOVER_FOLLOW;
import static io.pgbaton.contracts.EventKind.FAILOVER_HALTED;
import static io.pgbaton.contracts.EventKind.FAILOVER_PROMOTE;
import static io.pgbaton.contracts.EventKind.FAILOVER_REFUSED;
import static io.pgbaton.contracts.EventKind.FINDING_OPENED;
import static io.pgbaton.contracts.EventKind.FINDING_RESOLVED;
import static io.pgbaton.contracts.EventKind.INCIDENT_ACKNOWLEDGED;
import static io.pgbaton.contracts.EventKind.INCIDENT_RESOLVED;
import static io.pgbaton.contracts.EventKind.KEY_ROTATED;
import static io.pgbaton.contracts.EventKind.NODE_ENROLLED;
import static io.pgbaton.contracts.EventKind.NODE_FENCED;
import static io.pgbaton.contracts.EventKind.NODE_REJOIN;
import static io.pgbaton.contracts.EventKind.NODE_SERVICE;
import static io.pgbaton.contracts.EventKind.PRIMARY_AGENT_UNREACHABLE;
import static io.pgbaton.contracts.EventKind.PRIMARY_REGISTER;
import static io.pgbaton.contracts.EventKind.REQUEST_ACCEPTED;
import static io.pgbaton.contracts.EventKind.SERVER_DEGRADED;
import static io.pgbaton.contracts.EventKind.SERVER_DOWN;
import static io.pgbaton.contracts.EventKind.SERVER_RESTORED;
import static io.pgbaton.contracts.EventKind.SETTING_OVERRULED;
import static io.pgbaton.contracts.EventKind.SIGNATURE_REFUSED;
import static io.pgbaton.contracts.EventKind.STANDBY_FOLLOW;
import static io.pgbaton.contracts.EventKind.STANDBY_PROMOTE;
import static io.pgbaton.contracts.EventKind.STANDBY_REGISTER;
import static io.pgbaton.contracts.EventKind.STANDBY_SWITCHOVER;
import static io.pgbaton.contracts.EventKind.SYNCHRONOUS_CHANGED;
import static io.pgbaton.contracts.EventKind.SYNCHRONOUS_DEGRADED;
import static io.pgbaton.contracts.EventKind.WITNESS_REGISTER;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// The keys of an event's `data`, and the event kinds that use them. Every value is a string, and any key is absent
/// if its value is unknown. The keys are a public interface: a released key is never removed or redefined.
public enum EventFact {
    REASON("the reason code (see docs/reference/reasons.md), or why a signature was rejected"),
    TRACEPARENT("the trace of the failover or switchover that the event belongs to (W3C Trace Context)"),
    NODE_NAME("the name of the node that the event is about"),
    ADVICE("the recommended action", FAILOVER_HALTED, FAILOVER_REFUSED, EventKind.PROMOTE_ERROR, FINDING_OPENED),
    OBSTACLE(
            "the reason code of the cluster's current obstacle",
            FAILOVER_HALTED,
            FAILOVER_REFUSED,
            EventKind.PROMOTE_ERROR),
    EVIDENCE("the facts behind the obstacle", FAILOVER_HALTED, FAILOVER_REFUSED, EventKind.PROMOTE_ERROR),
    AUTOMATIC(
            "true if pgbaton continues without an operator",
            FAILOVER_HALTED,
            FAILOVER_REFUSED,
            EventKind.PROMOTE_ERROR),
    COMMAND("the command that the advice refers to", FAILOVER_HALTED, FAILOVER_REFUSED, EventKind.PROMOTE_ERROR),
    VIEW("the version of the view that the obstacle applies to", FAILOVER_HALTED, FAILOVER_REFUSED),
    ALIVE("the nodes that are still in contact with the primary", PRIMARY_AGENT_UNREACHABLE),
    CANDIDATES("each standby, and why it was or was not selected", PromotionKinds.and(FAILOVER_HALTED)),
    LSN_GAP_BYTES(
            "bytes of the old primary's known WAL that the new timeline lacks; absent if unknown",
            PromotionKinds.and()),
    FORMER_PRIMARY("the ID of the previous primary", PromotionKinds.and()),
    DETECTED_MS("milliseconds from the last successful write until the election started", PromotionKinds.and()),
    FROZEN_MS("milliseconds from the last successful write until the standbys were frozen", PromotionKinds.and()),
    ANSWERED_MS(
            "milliseconds from the last successful write until the standbys reported their WAL positions",
            PromotionKinds.and()),
    DECIDED_MS("milliseconds from the last successful write until a candidate was selected", PromotionKinds.and()),
    PROMOTED_MS("milliseconds from the last successful write until the candidate was promoted", PromotionKinds.and()),
    TIMELINE("the new primary's timeline", PromotionKinds.and(STANDBY_PROMOTE)),
    LSN("the new primary's WAL position at promotion", STANDBY_PROMOTE),
    MILLIS("the duration of the promotion in PostgreSQL, in milliseconds", STANDBY_PROMOTE),
    TAIL_BYTES("bytes of WAL fetched from the old primary before the promotion", STANDBY_PROMOTE),
    TAIL_FAILED("why the remaining WAL could not be fetched from the old primary", STANDBY_PROMOTE),
    EXPLANATION("the full explanation as JSON (see docs/monitoring/explaining-decisions.md)", DECISION_EXPLAINED),
    PRIMARY("the ID of the cluster's primary", STANDBY_REGISTER, WITNESS_REGISTER),
    PRIMARY_NAME("the name of the primary", STANDBY_REGISTER, WITNESS_REGISTER),
    PRIMARY_CONNINFO("the connection string of the primary", STANDBY_REGISTER, WITNESS_REGISTER),
    UPSTREAM("the ID of the upstream node", STANDBY_FOLLOW, FAILOVER_FOLLOW),
    UPSTREAM_NAME("the name of the upstream node", STANDBY_FOLLOW, FAILOVER_FOLLOW),
    UPSTREAM_CONNINFO("the connection string of the upstream node", STANDBY_FOLLOW, FAILOVER_FOLLOW),
    STANDBY_NODE(
            "the ID of the standby",
            CHILD_NODE_DISCONNECT,
            CHILD_NODE_RECONNECT,
            CHILD_NODE_NEW_CONNECT,
            INCIDENT_RESOLVED),
    CLONED("true if the node could not be rewound and was cloned again", NODE_REJOIN),
    DIVERGED_TIMELINE("the timeline on which the node diverged from the primary", NODE_REJOIN),
    DIVERGED_AT("the LSN at which the node diverged", NODE_REJOIN),
    DISCARDED_TO("the LSN at which the discarded WAL ends", NODE_REJOIN),
    DISCARDED_BYTES("bytes of WAL that the rewind or clone discarded; absent if unknown", NODE_REJOIN),
    DISCARDED_TRANSACTIONS("the number of committed transactions in the discarded WAL", NODE_REJOIN),
    DISCARDED_KEPT_IN("the directory on the node that holds a copy of the discarded WAL", NODE_REJOIN),
    REQUIRED("the number of standbys that must acknowledge a commit", SYNCHRONOUS_CHANGED, SYNCHRONOUS_DEGRADED),
    STANDBYS("the names of the synchronous standbys", SYNCHRONOUS_CHANGED, SYNCHRONOUS_DEGRADED),
    FENCED("the term in which the node was fenced", NODE_FENCED),
    HOW("how PostgreSQL was stopped", NODE_FENCED),
    BY("the user or component that performed the action", NODE_FENCED, INCIDENT_ACKNOWLEDGED, INCIDENT_RESOLVED),
    STATE("the state of the PostgreSQL server", SERVER_DOWN),
    SLOT("the name of the unused replication slot", SERVER_DEGRADED, SERVER_RESTORED),
    BYTES("bytes of WAL that the slot retains", SERVER_DEGRADED),
    SETTING("the name of the setting", SETTING_OVERRULED),
    ACTION("the requested action", NODE_SERVICE, ACCESS_GRANTED, ACCESS_DENIED),
    TOOK_MS("the duration of the action in milliseconds", NODE_SERVICE),
    DRY_RUN("true if the request is a dry run", REQUEST_ACCEPTED),
    SAMPLES("the number of samples deleted", CLUSTER_CLEANUP),
    KEEP_DAYS("the number of days of samples kept", CLUSTER_CLEANUP),
    TARGET("the receiver, as kind:name", DELIVERY_EXHAUSTED),
    DELIVERY("the ID of the delivery", DELIVERY_EXHAUSTED),
    EVENT("the ID of the undelivered event", DELIVERY_EXHAUSTED),
    EVENT_KIND("the kind of the undelivered event", DELIVERY_EXHAUSTED),
    INCIDENT_WHAT("the kind of incident", INCIDENT_ACKNOWLEDGED, INCIDENT_RESOLVED),
    INCIDENT_ABOUT("the node or object that the incident is about", INCIDENT_ACKNOWLEDGED, INCIDENT_RESOLVED),
    FINDING("the finding code (see docs/reference/findings.md)", FINDING_OPENED, FINDING_RESOLVED),
    FINDING_ID("an ID shared by the events that open and resolve the finding", FINDING_OPENED, FINDING_RESOLVED),
    THING("the affected slot, setting or disk", FINDING_OPENED, FINDING_RESOLVED),
    FIGURE("the measured value when the finding was opened", FINDING_OPENED, FINDING_RESOLVED),
    THRESHOLD("the threshold for the measured value", FINDING_OPENED, FINDING_RESOLVED),
    UNIT("the unit of the measured value and the threshold", FINDING_OPENED, FINDING_RESOLVED),
    SECONDS("how long the finding was open, in seconds", FINDING_RESOLVED),
    PRINCIPAL(
            "the user or component that made the request",
            ACCESS_GRANTED,
            ACCESS_DENIED,
            CREDENTIALS_REVOKED,
            KEY_ROTATED),
    RIGHTS("the roles of the principal", ACCESS_GRANTED, ACCESS_DENIED),
    PROOF("the authentication method", ACCESS_GRANTED, ACCESS_DENIED),
    ADDRESS("the source address of the request", ACCESS_GRANTED, ACCESS_DENIED),
    CLIENT("the original client address, as reported by a proxy", ACCESS_GRANTED, ACCESS_DENIED),
    WHY("why access was denied", ACCESS_DENIED),
    MORE("the number of further denials for this address that were not reported individually", ACCESS_DENIED),
    NODE("the ID of the node that tried to enroll", ACCESS_DENIED),
    TOPIC("the Kafka topic that contained the records", SIGNATURE_REFUSED),
    COUNT("the number of records", SIGNATURE_REFUSED),
    DROPPED("false if the records were accepted because signatures are in warn mode", SIGNATURE_REFUSED),
    IDENTITY("the identity in the certificates", NODE_ENROLLED, CREDENTIALS_REVOKED),
    HOSTS("the hosts in the certificate, separated by commas", NODE_ENROLLED),
    PERSON("the user whose tokens were revoked", CREDENTIALS_REVOKED),
    KEY("the key that was rotated", KEY_ROTATED),
    STEP("the rotation step", KEY_ROTATED),
    OPERATION(
            "the ID of the operation",
            EventKind.OPERATION_CHANGED,
            EventKind.OPERATION_PLANNED,
            EventKind.OPERATION_CANCELLED,
            EventKind.OPERATION_APPLIED,
            EventKind.OPERATION_FAILED),
    OPERATION_STATUS("the new status, such as running or done", EventKind.OPERATION_CHANGED),
    DUE("the earliest time at which a server is stopped, in ISO 8601", EventKind.OPERATION_PLANNED);

    private final String meaning;

    @SuppressWarnings("ImmutableEnumChecker") // immutable: created by List.of
    private final List<EventKind> kinds;

    /// An empty `kinds` means that any event can have this key.
    EventFact(String meaning, EventKind... kinds) {
        this.meaning = meaning;
        this.kinds = List.of(kinds);
    }

    private static final class PromotionKinds {

        /// Returns the event kinds that announce a new primary, plus `more`.
        static EventKind[] and(EventKind... more) {
            return Stream.concat(Stream.of(PRIMARY_REGISTER, FAILOVER_PROMOTE, STANDBY_SWITCHOVER), Stream.of(more))
                    .toArray(EventKind[]::new);
        }
    }

    /// Returns the key in `data`.
    public String wireName() {
        return this == KEEP_DAYS ? "keepDays" : name().toLowerCase(Locale.ROOT);
    }

    public String meaning() {
        return meaning;
    }

    /// Returns the keys that an event of this kind can have.
    public static List<EventFact> of(EventKind kind) {
        return Arrays.stream(values())
                .filter(fact -> fact.kinds.isEmpty() || fact.kinds.contains(kind))
                .toList();
    }
}
