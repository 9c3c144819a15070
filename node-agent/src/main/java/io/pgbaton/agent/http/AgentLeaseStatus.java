package io.pgbaton.agent.http;

import io.pgbaton.agent.lease.LeaseClock;
import io.pgbaton.agent.state.LeaseState;
import io.pgbaton.contracts.id.Term;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// The lease as reported by `/api/v1/node`.
///
/// @param term zero if there is no lease
/// @param held whether either route is valid
/// @param busMillis the time left on the Kafka route, or zero
/// @param peerMillis the time left on the peer route, or zero
/// @param smallestMarginMillis the least time that remained at a renewal in the last hour, or null without one
public record AgentLeaseStatus(
        Term term,
        boolean held,
        long busMillis,
        long peerMillis,
        @Nullable Long smallestMarginMillis) {

    public static AgentLeaseStatus of(LeaseState leases) {
        long now = leases.now();
        LeaseClock lease = leases.lease();
        OptionalLong margin = leases.margins().smallest(now);
        return new AgentLeaseStatus(
                lease.term(),
                lease.isValid(now),
                lease.kafkaRouteValid(now) ? lease.kafkaUntil() - now : 0,
                lease.peerRouteValid(now) ? lease.peerUntil() - now : 0,
                margin.isPresent() ? Long.valueOf(margin.getAsLong()) : null);
    }
}
