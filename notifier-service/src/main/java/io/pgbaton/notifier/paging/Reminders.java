package io.pgbaton.notifier.paging;

import io.pgbaton.notifier.config.Subscriptions;
import io.pgbaton.notifier.delivery.Target;
import io.pgbaton.notifier.endpoint.Transport;
import io.pgbaton.notifier.incident.Causes;
import io.pgbaton.notifier.incident.Incident;
import io.pgbaton.notifier.incident.Notice;
import io.pgbaton.notifier.incident.Turn;
import io.pgbaton.notifier.incidentlog.IncidentBook;
import io.pgbaton.notifier.incidentlog.SilenceBook;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/// Periodically re-sends all open incidents to receivers whose alerts expire. Alertmanager also loses its alerts
/// when it restarts. Every instance re-sends; Alertmanager deduplicates.
public final class Reminders {

    private static final int MOST = 10_000;

    private final IncidentBook incidents;
    private final SilenceBook silences;
    private final Supplier<Subscriptions> subscriptions;
    private final Transport transport;
    private final AtomicBoolean underWay = new AtomicBoolean();

    public Reminders(
            IncidentBook incidents, SilenceBook silences, Supplier<Subscriptions> subscriptions, Transport transport) {
        this.incidents = incidents;
        this.silences = silences;
        this.subscriptions = subscriptions;
        this.transport = transport;
    }

    /// Starts a resend in the background unless one is already running.
    public void begin() {
        if (underWay.compareAndSet(false, true)) {
            Thread.ofVirtual().name("reminders").start(this::remind);
        }
    }

    private void remind() {
        try {
            Subscriptions inForce = subscriptions.get();
            // Query again for each receiver: an incident that is resolved while one receiver is slow must not fire
            // at the next.
            inForce.directory().remind(target -> concerning(target, open(target), inForce), transport);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            underWay.set(false);
        }
    }

    /// A resend does not start firing an inhibited incident, but keeps one firing that was already sent.
    private List<Notice> open(Target target) {
        Instant now = transport.clock().instant();
        return incidents.open(target, MOST).stream()
                .flatMap(around -> around
                        .incident()
                        .filter(incident -> around.heard()
                                || Causes.of(incident, around.others(), now).isEmpty())
                        .stream())
                .map(Reminders::notice)
                .filter(notice -> silences.inForce().stream().noneMatch(silence -> silence.covers(notice, now)))
                .toList();
    }

    private static Notice notice(Incident incident) {
        return new Notice(
                incident.latest(),
                Turn.UPDATES,
                incident.key(),
                incident.id(),
                incident.course().outset());
    }

    private static List<Notice> concerning(Target target, List<Notice> open, Subscriptions subscriptions) {
        return open.stream()
                .filter(notice -> subscriptions.routing().concerns(notice, target))
                .toList();
    }
}
