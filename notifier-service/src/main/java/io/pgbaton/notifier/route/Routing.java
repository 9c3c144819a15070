package io.pgbaton.notifier.route;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.incident.IncidentKey;
import io.pgbaton.notifier.incident.IncidentTransition;
import io.pgbaton.notifier.incident.Notice;
import io.pgbaton.notifier.incident.StableId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Routes events to receivers according to the subscriptions.
public record Routing(List<Subscription> subscriptions, ClusterLabels labels) {

    /// The data field of a `delivery_exhausted` event that names the failed receiver.
    public static final String FAILED_TARGET = "target";

    /// The suffix of the subscription name that marks an escalation in the delivery log.
    private static final String ESCALATED = " (escalated)";

    /// The suffix that marks a fallback delivery.
    private static final String FALLBACK = " (instead)";

    public Routing(List<Subscription> subscriptions) {
        this(subscriptions, ClusterLabels.NONE);
    }

    public Routing {
        subscriptions = List.copyOf(subscriptions);
    }

    public List<Delivery> deliveries(Notice notice) {
        return subscriptions.stream()
                .flatMap(subscription -> Stream.of(
                                direct(subscription, notice),
                                failoverReports(subscription, notice),
                                escalations(subscription, notice),
                                fallbackResolutions(subscription, notice))
                        .flatMap(each -> each))
                .toList();
    }

    private static Stream<Delivery> direct(Subscription subscription, Notice notice) {
        return subscription.to().stream()
                .filter(target -> isWanted(subscription.match(), notice, target))
                .filter(target -> !isAboutItself(notice.event(), target))
                .map(target -> Delivery.of(notice, subscription.name(), target));
    }

    /// Alertmanager drops an alert that resolves within `group_wait`, as most failovers do. It therefore also gets
    /// the completed failover as a one-off alert.
    private static Stream<Delivery> failoverReports(Subscription subscription, Notice notice) {
        if (notice.transition() != IncidentTransition.RESOLVES
                || !notice.event().knownKind().equals(Optional.of(EventKind.FAILOVER_PROMOTE))) {
            return Stream.empty();
        }
        Notice report = notice.withTransition(IncidentTransition.PASSES, "");
        return direct(subscription, notice)
                .filter(resolution -> resolution.target().needsPeriodicResend())
                .map(resolution -> new Delivery(
                        StableId.of("dlv_", resolution.id()), report, subscription.name(), resolution.target()));
    }

    /// A receiver that is notified of an incident also gets its resolution, even if that event type does not match.
    private static boolean isWanted(EventMatcher match, Notice notice, ReceiverId target) {
        return match.accepts(notice.event())
                || (target.followsIncidents()
                        && (notice.transition().isAcknowledgedOrResolved()
                                || notice.key().equals(IncidentKey.KAFKA))
                        && match.matchesIncident(notice));
    }

    /// Returns the deliveries to escalation receivers.
    private static Stream<Delivery> escalations(Subscription subscription, Notice notice) {
        if (subscription.escalation().isEmpty() || notice.incident().isEmpty()) {
            return Stream.empty();
        }
        // An incident may open with a non-matching event and get worse. Whether it was notified is checked when it
        // is due.
        boolean begins = notice.transition() == IncidentTransition.OPENS
                && (subscription.match().accepts(notice.event())
                        || subscription.match().matchesIncident(notice));
        boolean closes = notice.transition().isAcknowledgedOrResolved()
                && subscription.match().matchesIncident(notice);
        if (!begins && !closes) {
            return Stream.empty();
        }
        Notice routed = begins ? notice.withTransition(IncidentTransition.ESCALATES, notice.incident()) : notice;
        return subscription.escalation().stream()
                .flatMap(escalation -> escalation.to().stream())
                .map(target -> Delivery.of(routed, subscription.name() + ESCALATED, target));
    }

    /// Returns the acknowledgment or resolution for fallback receivers, which may have been alerted.
    private static Stream<Delivery> fallbackResolutions(Subscription subscription, Notice notice) {
        boolean closes = notice.transition().isAcknowledgedOrResolved()
                && !notice.incident().isEmpty();
        if (subscription.fallback().isEmpty()
                || !closes
                || !subscription.match().matchesIncident(notice)) {
            return Stream.empty();
        }
        return subscription.fallback().stream()
                .flatMap(fallback -> fallback.to().stream())
                .filter(ReceiverId::followsIncidents)
                .map(target -> Delivery.of(notice, subscription.name() + FALLBACK, target));
    }

    /// Returns the number of failed attempts that triggers the fallback, or 0 if there is none.
    public int fallbackThreshold(Delivery delivery) {
        return fallback(delivery).map(Subscription.Fallback::after).orElse(0);
    }

    /// Returns the deliveries to the fallback receivers of a failing delivery.
    public List<Delivery> fallbackDeliveries(Delivery failed) {
        return fallback(failed).stream()
                .flatMap(fallback -> fallback.to().stream())
                .filter(target -> !target.equals(failed.target()))
                .map(target -> Delivery.of(failed.notice(), failed.subscription() + FALLBACK, target))
                .toList();
    }

    private Optional<Subscription.Fallback> fallback(Delivery delivery) {
        return delivery.subscription().endsWith(FALLBACK)
                ? Optional.empty()
                : subscription(delivery).flatMap(Subscription::fallback);
    }

    /// Whether the event itself matches the subscription, so that its regular receivers are notified.
    public boolean matchesDirectly(Delivery escalation) {
        return subscription(escalation)
                .filter(subscription -> subscription.match().accepts(escalation.event()))
                .isPresent();
    }

    /// Returns the escalation delay, or zero if the delivery is not an escalation.
    public Duration delay(Delivery delivery) {
        return delivery.notice().transition() == IncidentTransition.ESCALATES
                ? subscription(delivery)
                        .flatMap(Subscription::escalation)
                        .map(Escalation::after)
                        .orElse(Duration.ZERO)
                : Duration.ZERO;
    }

    /// Returns `now`, or the next start of the subscription's active hours.
    public Instant nextActiveTime(Delivery delivery, Instant now) {
        return subscription(delivery)
                .flatMap(Subscription::hours)
                .map(hours -> hours.next(now))
                .orElse(now);
    }

    /// Whether the delivery belongs in a digest instead of a separate message.
    public boolean isForDigest(Delivery delivery) {
        return delivery.subscription().equals(baseName(delivery.subscription()))
                && subscription(delivery).flatMap(Subscription::digest).isPresent();
    }

    /// Classifies a receiver that was not notified of the incident.
    public IncidentFacts.NotificationState stateIfNotNotified(Delivery delivery) {
        if (!delivery.subscription().equals(baseName(delivery.subscription()))) {
            return IncidentFacts.NotificationState.SPARED;
        }
        return routesIncident(delivery.notice(), delivery.target())
                ? IncidentFacts.NotificationState.MISSED
                : IncidentFacts.NotificationState.NOT_SUBSCRIBED;
    }

    private Optional<Subscription> subscription(Delivery delivery) {
        String name = baseName(delivery.subscription());
        return subscriptions.stream().filter(each -> each.name().equals(name)).findFirst();
    }

    /// Strips the escalation and fallback suffixes from a subscription name.
    public static String baseName(String name) {
        String stripped = name.endsWith(FALLBACK) ? name.substring(0, name.length() - FALLBACK.length()) : name;
        return stripped.endsWith(ESCALATED) ? stripped.substring(0, stripped.length() - ESCALATED.length()) : stripped;
    }

    /// Returns the Alertmanager receivers that get every warning of every cluster.
    public Stream<ReceiverId> alertmanagersOfAllWarnings() {
        return subscriptions.stream()
                .filter(subscription -> subscription.match().acceptsAllWarnings())
                .flatMap(subscription -> subscription.to().stream())
                .filter(ReceiverId::needsPeriodicResend);
    }

    /// Whether any subscription routes the notice's incident to the receiver.
    public boolean routesIncident(Notice notice, ReceiverId target) {
        return subscriptions.stream()
                .anyMatch(subscription -> subscription.to().contains(target)
                        && subscription.match().matchesIncident(notice));
    }

    /// Whether the event reports a failed delivery to this same receiver. Only other receivers are notified.
    private static boolean isAboutItself(ClusterEvent event, ReceiverId target) {
        return isAboutDeliveries(event)
                && target.toString().equals(event.outcome().data().get(FAILED_TARGET));
    }

    /// Whether the event reports a failed delivery. Failing to deliver it emits no further event, because two
    /// failing receivers would otherwise report each other forever.
    public static boolean isAboutDeliveries(ClusterEvent event) {
        return event.subject().kind().equals(EventKind.DELIVERY_EXHAUSTED.wireName());
    }
}
