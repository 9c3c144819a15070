package io.pgbaton.notifier.grouping;

import io.pgbaton.notifier.config.Subscriptions;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.incident.Incident;
import io.pgbaton.notifier.incident.IncidentTransition;
import io.pgbaton.notifier.incident.InhibitionRules;
import io.pgbaton.notifier.incident.Notice;
import io.pgbaton.notifier.incidentlog.IncidentTracker;
import io.pgbaton.notifier.incidentlog.SilenceTracker;
import io.pgbaton.notifier.receiver.DeliveryTransport;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/// Periodically re-sends all open incidents to receivers whose alerts expire. Alertmanager also loses its alerts
/// when it restarts. Every instance re-sends; Alertmanager deduplicates.
public final class AlertResender {

    private final IncidentTracker incidents;
    private final SilenceTracker silences;
    private final Supplier<Subscriptions> subscriptions;
    private final DeliveryTransport transport;
    private final AtomicBoolean running = new AtomicBoolean();

    public AlertResender(
            IncidentTracker incidents,
            SilenceTracker silences,
            Supplier<Subscriptions> subscriptions,
            DeliveryTransport transport) {
        this.incidents = incidents;
        this.silences = silences;
        this.subscriptions = subscriptions;
        this.transport = transport;
    }

    /// Starts a resend in the background unless one is already running.
    public void resendAsync() {
        if (running.compareAndSet(false, true)) {
            Thread.ofVirtual().name("reminders").start(this::resend);
        }
    }

    private void resend() {
        try {
            Subscriptions current = subscriptions.get();
            // Query again for each receiver: an incident that is resolved while one receiver is slow must not fire
            // at the next.
            current.directory().resend(target -> routedTo(target, open(target), current), transport);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            running.set(false);
        }
    }

    /// A resend does not start firing a new or inhibited incident, but keeps one firing that was already sent.
    private List<Notice> open(ReceiverId target) {
        Instant now = transport.clock().instant();
        return incidents.open(target, now).stream()
                .flatMap(context -> context
                        .incident()
                        .filter(incident -> context.notified()
                                || (!incidents.isInGracePeriod(incident, now)
                                        && !incidents.isStale(incident, now)
                                        && InhibitionRules.findInhibitor(incident, context.others(), now)
                                                .isEmpty()))
                        .stream())
                .map(AlertResender::notice)
                .filter(notice -> silences.active().stream().noneMatch(silence -> silence.covers(notice, now)))
                .toList();
    }

    private static Notice notice(Incident incident) {
        return new Notice(
                incident.latest(),
                IncidentTransition.UPDATES,
                incident.key(),
                incident.id(),
                incident.timeline().initialState());
    }

    private static List<Notice> routedTo(ReceiverId target, List<Notice> open, Subscriptions subscriptions) {
        return open.stream()
                .filter(notice -> subscriptions.routing().routesIncident(notice, target))
                .toList();
    }
}
