package io.pgbaton.notifier.message;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventFact;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import java.util.Locale;
import java.util.Optional;

/// Describes the write outage, the data loss and the required action after a failover or switchover.
final class PromotionImpact {

    private PromotionImpact() {}

    /// Returns empty for other events.
    static Optional<String> of(ClusterEvent event) {
        return event.knownKind()
                .filter(kind -> kind == EventKind.FAILOVER_PROMOTE || kind == EventKind.STANDBY_SWITCHOVER)
                .map(_ -> outage(event) + " " + lossAndAction(event));
    }

    private static String outage(ClusterEvent event) {
        return number(event, EventFact.PROMOTED_MS)
                .map(millis -> String.format(Locale.ROOT, "Writes were unavailable for %.1f s.", millis / 1e3))
                .orElse("The length of the write outage is unknown.");
    }

    private static String lossAndAction(ClusterEvent event) {
        String check = " Action required: run \"pgbaton cluster explain " + event.cluster() + "\"";
        Optional<Long> gap = number(event, EventFact.LSN_GAP_BYTES);
        if (gap.isEmpty()) {
            return "It is unknown whether data was lost." + check + " and check the latest commits.";
        }
        if (gap.get() > 0) {
            return gap.get() + " bytes of WAL were lost, including any asynchronous commits in them." + check
                    + " and check the latest commits.";
        }
        // Only a clean shutdown proves that the last reported position is the end of the WAL.
        String loss =
                Reason.SWITCHOVER_REQUESTED.name().equals(event.outcome().data().get("reason"))
                        ? "No data was lost."
                        : "No data was lost up to the old primary's last reported WAL position.";
        return loss
                + (event.outcome().successful()
                        ? " No action is needed unless the old primary fails to rejoin."
                        : check + " to see why the switchover failed.");
    }

    private static Optional<Long> number(ClusterEvent event, EventFact fact) {
        return Optional.ofNullable(event.outcome().data().get(fact.wireName()))
                .filter(text -> text.matches("\\d{1,18}"))
                .map(Long::valueOf);
    }
}
