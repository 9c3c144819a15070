package io.pgbaton.notifier.incidentlog;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.notifier.deliverylog.BufferedDeliveryLog;
import io.pgbaton.notifier.deliverylog.DeliveryLogException;
import io.pgbaton.notifier.route.Silence;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Tracks the active silences: those that users created, which are polled from the table, and an automatic one for
/// each operator request in progress.
public final class SilenceTracker {

    /// A request that emits no event for this long is no longer considered in progress.
    private static final Duration REQUEST_TIMEOUT = Duration.ofMinutes(5);
    /// A request's side effects can appear for this long after it has finished.
    private static final Duration REQUEST_GRACE_PERIOD = Duration.ofSeconds(30);

    private static final Set<EventKind> IN_PROGRESS = Set.of(EventKind.REQUEST_ACCEPTED, EventKind.REQUEST_STEP);

    /// Agents complete requests with these events, which have no request ID.
    private static final Set<EventKind> NODE_RESULTS = Set.of(
            EventKind.STANDBY_CLONE,
            EventKind.NODE_REJOIN,
            EventKind.STANDBY_FOLLOW,
            EventKind.NODE_SERVICE,
            EventKind.STANDBY_REGISTER,
            EventKind.WITNESS_REGISTER,
            EventKind.STANDBY_UNREGISTER,
            EventKind.WITNESS_UNREGISTER);

    private final SilenceTable table;
    private final BufferedDeliveryLog deliveryLog;
    private final Map<String, Silence> requestSilences = new HashMap<>();
    private final Map<String, Silence> unsaved = new HashMap<>();
    private volatile List<Silence> stored = List.of();

    public SilenceTracker(SilenceTable table, BufferedDeliveryLog deliveryLog) {
        this.table = table;
        this.deliveryLog = deliveryLog;
    }

    public synchronized List<Silence> active() {
        return Stream.concat(stored.stream(), requestSilences.values().stream()).toList();
    }

    /// Starts, extends or shortens the silence of the request that the event belongs to.
    public synchronized void read(ClusterEvent event, Instant now) {
        RequestId request = event.subject().request();
        Optional<EventKind> kind = event.knownKind();
        if (request == null && kind.filter(NODE_RESULTS::contains).isPresent()) {
            shorten(event.cluster(), now.plus(REQUEST_GRACE_PERIOD));
        }
        if (request == null || Boolean.parseBoolean(event.outcome().data().get("dry_run"))) {
            return;
        }
        boolean inProgress = kind.filter(IN_PROGRESS::contains).isPresent();
        Silence silence = Silence.during(
                request, event.cluster(), now, now.plus(inProgress ? REQUEST_TIMEOUT : REQUEST_GRACE_PERIOD));
        if (inProgress || requestSilences.containsKey(silence.id())) {
            requestSilences.put(silence.id(), silence);
            unsaved.put(silence.id(), silence);
        }
    }

    private void shorten(ClusterId cluster, Instant until) {
        for (Silence silence : List.copyOf(requestSilences.values())) {
            if (silence.scope().clusters().matches(cluster.name())
                    && silence.until().isAfter(until)) {
                Silence shortened = new Silence(silence.id(), silence.scope(), silence.from(), until, silence.origin());
                requestSilences.put(silence.id(), shortened);
                unsaved.put(silence.id(), shortened);
            }
        }
    }

    /// Saves request silences, since another instance may take over the cluster, and reloads the table.
    public void synchronize(Instant now) {
        synchronized (this) {
            requestSilences.values().removeIf(silence -> !silence.until().isAfter(now));
        }
        if (!deliveryLog.isAvailable()) {
            return;
        }
        Map<String, Silence> pending = takeUnsaved();
        try {
            if (!pending.isEmpty()) {
                table.save(pending.values());
            }
            stored = table.list(now);
        } catch (DeliveryLogException e) {
            restoreUnsaved(pending);
            deliveryLog.markUnavailable(e);
        }
    }

    private synchronized Map<String, Silence> takeUnsaved() {
        Map<String, Silence> pending = Map.copyOf(unsaved);
        unsaved.clear();
        return pending;
    }

    private synchronized void restoreUnsaved(Map<String, Silence> pending) {
        pending.forEach(unsaved::putIfAbsent);
    }
}
