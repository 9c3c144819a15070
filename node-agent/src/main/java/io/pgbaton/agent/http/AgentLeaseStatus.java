package io.pgbaton.agent.http;

import io.pgbaton.agent.lease.LeaseClock;
import io.pgbaton.contracts.id.Term;

/// The lease as reported by `/api/v1/node`.
///
/// @param term zero if there is no lease
/// @param held whether either route is valid
/// @param busMillis the time left on the Kafka route, or zero
/// @param peerMillis the time left on the peer route, or zero
public record AgentLeaseStatus(Term term, boolean held, long busMillis, long peerMillis) {

    public static AgentLeaseStatus of(LeaseClock lease, long now) {
        return new AgentLeaseStatus(
                lease.term(),
                lease.isValid(now),
                lease.kafkaRouteValid(now) ? lease.kafkaUntil() - now : 0,
                lease.peerRouteValid(now) ? lease.peerUntil() - now : 0);
    }
}
