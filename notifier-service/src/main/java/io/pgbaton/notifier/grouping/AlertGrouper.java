package io.pgbaton.notifier.grouping;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.dispatch.DeliverySender;
import io.pgbaton.notifier.incident.IncidentKind;
import io.pgbaton.notifier.incident.IncidentTransition;
import io.pgbaton.notifier.incident.Notice;
import io.pgbaton.notifier.incidentlog.GroupedAlertStore;
import io.pgbaton.notifier.incidentlog.IncidentTracker;
import io.pgbaton.notifier.incidentlog.SilenceTracker;
import io.pgbaton.notifier.route.GroupingWindow;
import io.pgbaton.notifier.route.NotificationVerdict;
import io.pgbaton.notifier.route.Routing;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Applies silences, inhibition and grouping when a delivery is due. Alerts for many clusters are combined into one
/// message. Deliveries to receivers that do not follow incidents pass through unchanged.
public final class AlertGrouper implements DeliverySender {

    /// A group is sent once no delivery has joined it for this long.
    private static final Duration GROUP_POLL_INTERVAL = Duration.ofSeconds(1);

    private final DeliverySender sender;
    private final IncidentTracker incidents;
    private final DeliveryEvaluator evaluator;
    private final GroupedAlertStore alerts;
    private final Clock clock;
    private final Map<ReceiverId, GroupingWindow> windows = new HashMap<>();
    private final BatchCollector collector = new BatchCollector(GROUP_POLL_INTERVAL);
    /// The number of deliveries per receiver that are being evaluated.
    private final Map<ReceiverId, AtomicInteger> evaluating = new ConcurrentHashMap<>();
    private final Map<ReceiverId, GroupedResolutions> grouped = new HashMap<>();

    public AlertGrouper(
            DeliverySender sender,
            IncidentTracker incidents,
            SilenceTracker silences,
            GroupedAlertStore alerts,
            Supplier<Routing> routing,
            Clock clock) {
        this.sender = sender;
        this.incidents = incidents;
        this.evaluator = new DeliveryEvaluator(incidents, silences, routing, clock);
        this.alerts = alerts;
        this.clock = clock;
    }

    @Override
    public Optional<CompletionStage<AttemptOutcome>> deliverAsync(Delivery delivery) {
        return delivery.target().followsIncidents() ? Optional.empty() : sender.deliverAsync(delivery);
    }

    @Override
    public AttemptOutcome deliver(Delivery delivery) throws InterruptedException {
        if (!delivery.target().followsIncidents()) {
            return sender.deliver(delivery);
        }
        if (!evaluator.belongsInDigest(delivery) && wasResolvedInGroup(delivery)) {
            return new AttemptOutcome.Withheld("the resolution was already sent in a grouped message");
        }
        DeliveryEvaluator.Evaluated evaluated = evaluated(delivery);
        return switch (evaluated.verdict()) {
            case NotificationVerdict.Send _
            when evaluator.belongsInDigest(delivery) -> new AttemptOutcome.Withheld(DigestRows.WAITING_REASON);
            case NotificationVerdict.Send _ ->
                delivery.target().isHumanFacing() ? send(evaluated.delivery()) : sender.deliver(evaluated.delivery());
            case NotificationVerdict.Postpone(Instant at, String reason) -> new AttemptOutcome.Postponed(at, reason);
            case NotificationVerdict.Suppress(String reason) -> new AttemptOutcome.Withheld(reason);
        };
    }

    private DeliveryEvaluator.Evaluated evaluated(Delivery delivery) {
        evaluating.computeIfAbsent(delivery.target(), _ -> new AtomicInteger()).incrementAndGet();
        try {
            return evaluator.evaluate(delivery);
        } finally {
            evaluating
                    .computeIfAbsent(delivery.target(), _ -> new AtomicInteger())
                    .decrementAndGet();
        }
    }

    private AttemptOutcome send(Delivery delivery) throws InterruptedException {
        if (isInGroupedAlert(delivery)) {
            // Updates also go to the grouped alert, because nothing would resolve a separate one.
            return delivery.notice().transition() == IncidentTransition.ACKNOWLEDGES
                    ? new AttemptOutcome.Withheld("the incident belongs to a grouped alert")
                    : grouped(delivery);
        }
        if (closesOwnAlert(delivery) || DeliveryEvaluator.isDigest(delivery) || hasOwnAlert(delivery)) {
            return sender.deliver(delivery);
        }
        return switch (route(delivery)) {
            case GroupingWindow.SendAlone _ -> sender.deliver(delivery);
            case GroupingWindow.Wait(Instant until) ->
                new AttemptOutcome.Postponed(until, "waiting to be grouped with other alerts");
            case GroupingWindow.SendGrouped _ -> grouped(delivery);
        };
    }

    /// Whether this acknowledges or resolves an individual alert. That pages no one, so it is never grouped.
    private static boolean closesOwnAlert(Delivery delivery) {
        return delivery.target().isPagingService()
                && delivery.notice().transition().isAcknowledgedOrResolved();
    }

    /// Whether the incident already has its own alert. An update does not page again, and grouping it would leave
    /// that alert open forever.
    private boolean hasOwnAlert(Delivery delivery) {
        return delivery.target().isPagingService()
                && incidents.contextOf(delivery, clock.instant()).notified();
    }

    /// Whether the receiver was notified of the incident in a grouped message.
    private boolean isInGroupedAlert(Delivery delivery) {
        return delivery.target().isPagingService()
                && alerts.isOpen(delivery.target(), delivery.notice().incident());
    }

    private synchronized GroupingWindow.Action route(Delivery delivery) {
        ReceiverId target = delivery.target();
        Instant now = clock.instant();
        ClusterId cluster = delivery.event().cluster();
        GroupingWindow window = windows.getOrDefault(target, GroupingWindow.IDLE);
        GroupingWindow.Action route = window.decide(cluster, now);
        windows.put(target, window.after(route, cluster, now));
        return route;
    }

    private synchronized GroupingWindow.Action route(List<Delivery> members, ReceiverId target) {
        Instant now = clock.instant();
        Set<ClusterId> clusters =
                members.stream().map(each -> each.event().cluster()).collect(Collectors.toSet());
        GroupingWindow window = windows.getOrDefault(target, GroupingWindow.IDLE);
        GroupingWindow.Action route = window.decide(clusters, now);
        windows.put(target, window.after(route, clusters, now));
        return route;
    }

    private AttemptOutcome grouped(Delivery delivery) throws InterruptedException {
        ReceiverId target = delivery.target();
        return collector.join(
                delivery,
                () -> evaluating.getOrDefault(target, new AtomicInteger()).get(),
                members -> sendGroup(members, target));
    }

    private Map<String, AttemptOutcome> sendGroup(List<Delivery> members, ReceiverId target)
            throws InterruptedException {
        return switch (route(members, target)) {
            case GroupingWindow.SendAlone _ -> {
                // Incidents in the grouped alert are always updated through a grouped message, however few they
                // are.
                List<Delivery> shared =
                        members.stream().filter(this::isInGroupedAlert).toList();
                Map<String, AttemptOutcome> outcomes = new HashMap<>();
                if (!shared.isEmpty()) {
                    outcomes.putAll(all(shared, sendGroupedMessage(shared, target)));
                }
                for (Delivery each : members) {
                    if (!outcomes.containsKey(each.id())) {
                        outcomes.put(each.id(), sender.deliver(each));
                    }
                }
                yield outcomes;
            }
            case GroupingWindow.SendGrouped _ -> all(members, sendGroupedMessage(members, target));
            case GroupingWindow.Wait(Instant until) ->
                all(members, new AttemptOutcome.Postponed(until, "waiting for the next group interval"));
        };
    }

    private static Map<String, AttemptOutcome> all(List<Delivery> members, AttemptOutcome outcome) {
        return members.stream().collect(Collectors.toMap(Delivery::id, _ -> outcome));
    }

    private AttemptOutcome sendGroupedMessage(List<Delivery> members, ReceiverId target) throws InterruptedException {
        List<Delivery> current = members.stream().map(this::withCurrentState).toList();
        IncidentTransition transition = GroupedResolutions.transition(alerts.open(target), current);
        AttemptOutcome outcome = sender.deliver(SummaryMessages.of(current, transition, clock.instant()));
        if (outcome instanceof AttemptOutcome.Delivered) {
            alerts.recordSent(target, GroupedResolutions.openByIncident(current));
            if (transition == IncidentTransition.UPDATES && alerts.open(target).isEmpty()) {
                // Another instance resolved the remaining incidents concurrently.
                outcome = sender.deliver(SummaryMessages.of(current, IncidentTransition.RESOLVES, clock.instant()));
            }
        }
        boolean delivered = outcome instanceof AttemptOutcome.Delivered;
        synchronized (this) {
            if (delivered) {
                grouped(target).add(current);
            } else {
                windows.put(target, GroupingWindow.IDLE.failed(clock.instant()));
            }
        }
        return outcome;
    }

    /// If a lost primary has been replaced by the time of a delayed message, reports it as resolved right away.
    /// Paging services still get the alert, which the following resolution closes.
    private Delivery withCurrentState(Delivery delivery) {
        Notice notice = delivery.notice();
        boolean isOver = !delivery.target().isPagingService()
                && notice.kind().filter(IncidentKind::isUrgent).isPresent()
                && incidents.isResolved(notice);
        return isOver
                ? new Delivery(
                        delivery.id(),
                        notice.withTransition(IncidentTransition.RESOLVES, notice.incident()),
                        delivery.subscription(),
                        delivery.target())
                : delivery;
    }

    private synchronized boolean wasResolvedInGroup(Delivery delivery) {
        return grouped(delivery.target()).isResolved(delivery.notice());
    }

    private synchronized GroupedResolutions grouped(ReceiverId target) {
        return grouped.computeIfAbsent(target, _ -> new GroupedResolutions());
    }
}
