package io.pgbaton.contracts.decision;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.operation.ManagedState;
import io.pgbaton.contracts.policy.PolicyDefaults;
import io.pgbaton.contracts.policy.PolicyOverrides;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The state, other than the phase, that constrains decisions about a cluster. It is stored in the view, so it
/// survives restarts and is the same for every consumer of the decision log.
///
/// @param impersonated the members whose name another replication client has used on the primary (rule E2)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ClusterPolicy(
        @Nullable Pause pause,
        @Nullable Synchronous synchronous,
        @Nullable LastFailover lastFailover,
        @Nullable StandingOrders orders,
        @Nullable Lease lease,
        @Nullable ManagedState managed,
        @Nullable PolicyDefaults defaults,
        @Nullable Provisional provisional,
        @Nullable Detached detached,
        List<NodeId> impersonated) {

    public static final ClusterPolicy NONE = new ClusterPolicy(null, null, null, null);

    @JsonCreator
    public ClusterPolicy {
        orders = StandingOrders.NONE.equals(orders) ? null : orders;
        lease = Lease.NONE.equals(lease) ? null : lease;
        managed = ManagedState.NONE.equals(managed) ? null : managed;
        impersonated = impersonated == null ? List.of() : List.copyOf(impersonated);
    }

    public ClusterPolicy(
            @Nullable Pause pause,
            @Nullable Synchronous synchronous,
            @Nullable LastFailover lastFailover,
            @Nullable StandingOrders orders,
            @Nullable Lease lease,
            @Nullable ManagedState managed,
            @Nullable PolicyDefaults defaults,
            @Nullable Provisional provisional,
            @Nullable Detached detached) {
        this(pause, synchronous, lastFailover, orders, lease, managed, defaults, provisional, detached, List.of());
    }

    public ClusterPolicy(
            @Nullable Pause pause,
            @Nullable Synchronous synchronous,
            @Nullable LastFailover lastFailover,
            @Nullable StandingOrders orders,
            @Nullable Lease lease) {
        this(pause, synchronous, lastFailover, orders, lease, null);
    }

    public ClusterPolicy(
            @Nullable Pause pause,
            @Nullable Synchronous synchronous,
            @Nullable LastFailover lastFailover,
            @Nullable StandingOrders orders) {
        this(pause, synchronous, lastFailover, orders, null);
    }

    public ClusterPolicy(
            @Nullable Pause pause, @Nullable Synchronous synchronous, @Nullable LastFailover lastFailover) {
        this(pause, synchronous, lastFailover, null);
    }

    public ClusterPolicy(
            @Nullable Pause pause,
            @Nullable Synchronous synchronous,
            @Nullable LastFailover lastFailover,
            @Nullable StandingOrders orders,
            @Nullable Lease lease,
            @Nullable ManagedState managed) {
        this(pause, synchronous, lastFailover, orders, lease, managed, null, null, null);
    }

    /// A pause of all automatic actions. A null `until` means that it lasts until an operator resumes.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Pause(
            String by,
            String reason,
            Instant since,
            @Nullable Instant until) {

        public boolean isOver(Instant now) {
            return until != null && !now.isBefore(until);
        }
    }

    /// The desired synchronous replication: a commit waits for `required` of `standbys`. The primary's
    /// `synchronous_standby_names` follows the view, never the reverse (rule F5). Without standbys, commits do not
    /// wait. If the only standby is the primary itself, all commits block (rule C1).
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Synchronous(int required, List<NodeId> standbys) {

        public Synchronous {
            standbys = standbys == null ? List.of() : List.copyOf(standbys);
            if (required < 0 || required > standbys.size()) {
                throw new IllegalArgumentException(
                        "cannot require " + required + " of " + standbys.size() + " standbys to acknowledge a commit");
            }
        }

        /// Returns the smallest number of standbys that is certain to include one with every acknowledged
        /// commit.
        public int quorum() {
            return required == 0 ? 0 : standbys.size() - required + 1;
        }

        public boolean has(NodeId node) {
            return standbys.contains(node);
        }

        /// Whether at least one of the nodes that promised is certain to have every acknowledged commit.
        public boolean isCoveredBy(Set<NodeId> promised) {
            Set<NodeId> counted = new TreeSet<>(promised);
            counted.retainAll(standbys);
            return counted.size() >= quorum();
        }
    }

    /// The last automatic failover, and whether an operator has acknowledged it.
    public record LastFailover(Instant at, Term term, boolean acknowledged) {}

    /// How the primary may extend its lease without Kafka (rules L8, L9). A primary uses only what the view allows,
    /// so it never relies on a rule that the failover services do not honor.
    ///
    /// @param graceMillis how long a majority of the voters can extend the lease; zero disables L8 and L9
    /// @param witnesses the witnesses that vote
    /// @param standalone the primary may be running without a time limit, because it had no electable standby and
    ///     has not acknowledged one since
    /// @param acknowledged a view version that the primary has adopted (rule M1)
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Lease(long graceMillis, List<NodeId> witnesses, boolean standalone, long acknowledged) {

        public static final Lease NONE = new Lease(0, List.of(), false, 0);

        public Lease {
            witnesses = witnesses == null ? List.of() : List.copyOf(witnesses);
            if (graceMillis < 0) {
                throw new IllegalArgumentException("the grace period of " + graceMillis + " ms is negative");
            }
        }

        public Lease withoutStandalone() {
            return new Lease(graceMillis, witnesses, false, acknowledged);
        }
    }

    /// Marks a view on which the agents have agreed without the failover service (rules T1 to T3).
    ///
    /// @param forcedBy the administrator who chose its primary in an emergency, or null if the same primary resumed
    public record Provisional(@Nullable String forcedBy) {}

    /// Marks a cluster that an administrator has taken out of pgbaton's control (rule C3).
    ///
    /// @param pending the request, until the primary's agent has let go of its server
    public record Detached(String by, @Nullable RequestId pending) {}

    public Lease leaseTerms() {
        return lease == null ? Lease.NONE : lease;
    }

    public ManagedState managedState() {
        return managed == null ? ManagedState.NONE : managed;
    }

    public PolicyOverrides overrides() {
        return managedState().overrides();
    }

    public StandingOrders standingOrders() {
        return orders == null ? StandingOrders.NONE : orders;
    }

    public Optional<Pause> paused() {
        return Optional.ofNullable(pause);
    }

    public Optional<Synchronous> commitsWaitFor() {
        return Optional.ofNullable(synchronous);
    }

    public Optional<LastFailover> failedOver() {
        return Optional.ofNullable(lastFailover);
    }

    public ClusterPolicy with(@Nullable Pause other) {
        return new ClusterPolicy(
                other,
                synchronous,
                lastFailover,
                orders,
                lease,
                managed,
                defaults,
                provisional,
                detached,
                impersonated);
    }

    public ClusterPolicy with(@Nullable Synchronous other) {
        return new ClusterPolicy(
                pause, other, lastFailover, orders, lease, managed, defaults, provisional, detached, impersonated);
    }

    public ClusterPolicy with(LastFailover other) {
        return new ClusterPolicy(
                pause, synchronous, other, orders, lease, managed, defaults, provisional, detached, impersonated);
    }

    public ClusterPolicy with(StandingOrders other) {
        return new ClusterPolicy(
                pause, synchronous, lastFailover, other, lease, managed, defaults, provisional, detached, impersonated);
    }

    public ClusterPolicy with(Lease other) {
        return new ClusterPolicy(
                pause,
                synchronous,
                lastFailover,
                orders,
                other,
                managed,
                defaults,
                provisional,
                detached,
                impersonated);
    }

    public ClusterPolicy with(ManagedState other) {
        return new ClusterPolicy(
                pause, synchronous, lastFailover, orders, lease, other, defaults, provisional, detached, impersonated);
    }

    public ClusterPolicy with(PolicyDefaults other) {
        return new ClusterPolicy(
                pause, synchronous, lastFailover, orders, lease, managed, other, provisional, detached, impersonated);
    }

    public ClusterPolicy withProvisional(@Nullable Provisional other) {
        return new ClusterPolicy(
                pause, synchronous, lastFailover, orders, lease, managed, defaults, other, detached, impersonated);
    }

    public ClusterPolicy withDetached(@Nullable Detached other) {
        return new ClusterPolicy(
                pause, synchronous, lastFailover, orders, lease, managed, defaults, provisional, other, impersonated);
    }

    public ClusterPolicy withImpersonated(List<NodeId> other) {
        return new ClusterPolicy(
                pause, synchronous, lastFailover, orders, lease, managed, defaults, provisional, detached, other);
    }
}
