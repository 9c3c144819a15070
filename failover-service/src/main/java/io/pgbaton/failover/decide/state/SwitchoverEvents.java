package io.pgbaton.failover.decide.state;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.Phase;
import org.jspecify.annotations.Nullable;

/// Emits the progress and failure events of a switchover request.
public final class SwitchoverEvents {

    private SwitchoverEvents() {}

    public static void step(DecisionBuilder draft, Phase.@Nullable Switchover switchover, String details) {
        if (switchover != null) {
            draft.emit(EventDraft.of(EventKind.REQUEST_STEP, details)
                    .withOccurrence(details)
                    .forRequest(switchover.request()));
        }
    }

    public static void fail(DecisionBuilder draft, Phase.@Nullable Switchover switchover, Reason reason) {
        if (switchover != null) {
            draft.emit(EventDraft.of(EventKind.REQUEST_FAILED, "Switchover failed: " + reason.meaning())
                    .failed()
                    .because(reason)
                    .forRequest(switchover.request()));
        }
    }
}
