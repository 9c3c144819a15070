package io.pgbaton.failover.kafka;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Topic;
import io.pgbaton.credentials.signing.RecordSummary;
import io.pgbaton.failover.run.RequestLedger;
import org.jspecify.annotations.Nullable;

/// Selects the events that an instance needs from other instances' partitions, before their signatures are verified.
/// Only a partition's owner verifies all of them, because it reports the forged ones (rule D3).
final class ForeignEventFilter {

    private ForeignEventFilter() {}

    /// Whether the event can affect a request's status or an explanation, which every instance serves. A malformed
    /// event passes, so that it is counted.
    static boolean isNeededByEveryInstance(byte @Nullable [] event) {
        return RecordSummary.read(Topic.EVENTS, event)
                .map(summary -> summary.answers()
                        || EventKind.named(summary.type())
                                .filter(kind -> kind == EventKind.DECISION_EXPLAINED || RequestLedger.mayComplete(kind))
                                .isPresent())
                .orElse(true);
    }
}
