package io.pgbaton.contracts.decision;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.id.Term;
import org.jspecify.annotations.Nullable;

/// A cluster's progress in a primary change. The phase is stored in the view, so that any failover service instance
/// can finish what another started (rule O2).
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "in")
@JsonSubTypes({
    @JsonSubTypes.Type(value = Phase.Unregistered.class, name = "unregistered"),
    @JsonSubTypes.Type(value = Phase.Steady.class, name = "steady"),
    @JsonSubTypes.Type(value = Phase.Stopping.class, name = "stopping"),
    @JsonSubTypes.Type(value = Phase.Freezing.class, name = "freezing"),
    @JsonSubTypes.Type(value = Phase.Promoting.class, name = "promoting"),
    @JsonSubTypes.Type(value = Phase.Halted.class, name = "halted"),
})
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public sealed interface Phase {

    /// No primary has been registered yet, or the cluster was removed.
    record Unregistered() implements Phase {}

    /// The cluster has a primary and no change is in progress.
    record Steady() implements Phase {}

    /// A switchover is waiting for the primary to shut down cleanly.
    record Stopping(Switchover switchover) implements Phase {}

    /// The election of term `next` is open (rule F4): standbys promise the term and report their WAL positions.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    record Freezing(
            Term next,
            Reason cause,
            boolean released,
            @Nullable Switchover switchover) implements Phase {}

    /// The view's primary is the candidate and has been sent the promote command. `former` is the previous primary.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    record Promoting(
            @Nullable NodeId former, Reason cause, @Nullable Switchover switchover) implements Phase {}

    /// Operator action is required. Only an operator request ends this phase; it never times out.
    record Halted(Reason reason, String advice) implements Phase {}

    /// A switchover request. `to` is the standby to promote, or null for the best candidate. If it is the primary,
    /// the switchover restarts it in place. `emergency` is true if an administrator requested the promotion
    /// after the primary was lost, and thereby overrode the lag limit.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    record Switchover(
            RequestId request,
            @Nullable NodeId to,
            @Nullable Boolean emergency) {

        @JsonCreator
        public Switchover {}

        public Switchover(RequestId request, @Nullable NodeId to) {
            this(request, to, null);
        }

        public boolean inEmergency() {
            return Boolean.TRUE.equals(emergency);
        }
    }
}
