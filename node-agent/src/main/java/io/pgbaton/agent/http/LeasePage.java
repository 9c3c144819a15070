package io.pgbaton.agent.http;

import io.pgbaton.agent.lease.LeaseClock;
import io.pgbaton.contracts.id.Term;

/// The lease as reported by `/api/v1/node`.
///
/// @param term zero if there is no lease
/// @param held whether either route is valid
/// @param busMillis the time left on the Kafka route, or zero
/// @param peerMillis the time left on the peer route, or zero
public record LeasePage(Term term, boolean held, long busMillis, long peerMillis) {

    public static LeasePage of(LeaseClock lease, long now) {
        return new LeasePage(
                lease.term(),
                lease.holds(now),
                lease.busHolds(now) ? lease.busUntil() - now : 0,
                lease.peerHolds(now) ? lease.peerUntil() - now : 0);
    }
}
