package io.pgbaton.notifier.incidentlog;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.notifier.deliverylog.BufferedDeliveryLog;
import io.pgbaton.notifier.deliverylog.LogUnavailable;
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
public final class SilenceBook {

    /// A request that emits no event for this long is no longer considered in progress.
    private static final Duration WORK = Duration.ofMinutes(5);
    /// A request's side effects can appear for this long after it has finished.
    private static final Duration AFTERMATH = Duration.ofSeconds(30);

    private static final Set<EventKind> UNDER_WAY = Set.of(EventKind.REQUEST_ACCEPTED, EventKind.REQUEST_STEP);

    private final SilenceTable table;
    private final BufferedDeliveryLog deliveryLog;
    private final Map<String, Silence> ofRequests = new HashMap<>();
    private final Map<String, Silence> unsaved = new HashMap<>();
    private volatile List<Silence> asked = List.of();

    public SilenceBook(SilenceTable table, BufferedDeliveryLog deliveryLog) {
        this.table = table;
        this.deliveryLog = deliveryLog;
    }

    public synchronized List<Silence> inForce() {
        return Stream.concat(asked.stream(), ofRequests.values().stream()).toList();
    }

    /// Starts, extends or shortens the silence of the request that the event belongs to.
    public synchronized void read(ClusterEvent event, Instant now) {
        RequestId request = event.subject().request();
        Optional<EventKind> kind = event.knownKind();
        if (request == null || Boolean.parseBoolean(event.outcome().data().get("dry_run"))) {
            return;
        }
        boolean goesOn = kind.filter(UNDER_WAY::contains).isPresent();
        Silence silence = Silence.during(request, event.cluster(), now, now.plus(goesOn ? WORK : AFTERMATH));
        if (goesOn || ofRequests.containsKey(silence.id())) {
            ofRequests.put(silence.id(), silence);
            unsaved.put(silence.id(), silence);
        }
    }

    /// Saves request silences, since another instance may take over the cluster, and reloads the table.
    public void look(Instant now) {
        synchronized (this) {
            ofRequests.values().removeIf(silence -> !silence.until().isAfter(now));
        }
        if (!deliveryLog.isAvailable()) {
            return;
        }
        Map<String, Silence> mine = takeUnsaved();
        try {
            if (!mine.isEmpty()) {
                table.save(mine.values());
            }
            asked = table.list(now);
        } catch (LogUnavailable e) {
            giveBack(mine);
            deliveryLog.away(e);
        }
    }

    private synchronized Map<String, Silence> takeUnsaved() {
        Map<String, Silence> mine = Map.copyOf(unsaved);
        unsaved.clear();
        return mine;
    }

    private synchronized void giveBack(Map<String, Silence> mine) {
        mine.forEach(unsaved::putIfAbsent);
    }
}
