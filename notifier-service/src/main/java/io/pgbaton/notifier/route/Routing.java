package io.pgbaton.notifier.route;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.Target;
import io.pgbaton.notifier.incident.Notice;
import io.pgbaton.notifier.incident.Turn;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The deliveries an event makes.
public record Routing(List<Subscription> subscriptions, ClusterLabels labels) {

    /// Where a `delivery_exhausted` event names the target that could not be reached.
    public static final String FAILED_TARGET = "target";

    /// What the log calls an escalation, behind the name of its subscription.
    private static final String ESCALATED = " (escalated)";

    /// Likewise for who is told instead of somebody else.
    private static final String INSTEAD = " (instead)";

    public Routing(List<Subscription> subscriptions) {
        this(subscriptions, ClusterLabels.NONE);
    }

    public Routing {
        subscriptions = List.copyOf(subscriptions);
    }

    public List<Delivery> deliveries(Notice notice) {
        return subscriptions.stream()
                .flatMap(subscription -> Stream.of(
                                now(subscription, notice), later(subscription, notice), over(subscription, notice))
                        .flatMap(each -> each))
                .toList();
    }

    private static Stream<Delivery> now(Subscription subscription, Notice notice) {
        return subscription.to().stream()
                .filter(target -> isWanted(subscription.match(), notice, target))
                .filter(target -> !isAboutItself(notice.event(), target))
                .map(target -> Delivery.of(notice, subscription.name(), target));
    }

    /// Whoever was told that something is wrong also hears that it is over, though he did not ask for that kind
    /// of event.
    private static boolean isWanted(Match match, Notice notice, Target target) {
        return match.accepts(notice.event())
                || (target.followsIncidents() && notice.turn().calms() && match.concerns(notice));
    }

    /// For those who hear of it only when nobody takes it on.
    private static Stream<Delivery> later(Subscription subscription, Notice notice) {
        if (subscription.escalation().isEmpty() || notice.incident().isEmpty()) {
            return Stream.empty();
        }
        // what begins with less than he asked for may come to more: whether he was told is asked when it is due
        boolean begins = notice.turn() == Turn.OPENS
                && (subscription.match().accepts(notice.event())
                        || subscription.match().concerns(notice));
        boolean calms = notice.turn().calms() && subscription.match().concerns(notice);
        if (!begins && !calms) {
            return Stream.empty();
        }
        Notice said = begins ? notice.as(Turn.ESCALATES, notice.incident()) : notice;
        return subscription.escalation().stream()
                .flatMap(escalation -> escalation.to().stream())
                .map(target -> Delivery.of(said, subscription.name() + ESCALATED, target));
    }

    /// Whoever was told instead that something is wrong also hears that it is over.
    private static Stream<Delivery> over(Subscription subscription, Notice notice) {
        boolean calms = notice.turn().calms() && !notice.incident().isEmpty();
        if (subscription.fallback().isEmpty() || !calms || !subscription.match().concerns(notice)) {
            return Stream.empty();
        }
        return subscription.fallback().stream()
                .flatMap(fallback -> fallback.to().stream())
                .filter(Target::followsIncidents)
                .map(target -> Delivery.of(notice, subscription.name() + INSTEAD, target));
    }

    /// After how many failed attempts others are told instead; 0: there are none.
    public int patience(Delivery delivery) {
        return fallback(delivery).map(Subscription.Fallback::after).orElse(0);
    }

    /// What others are told when a delivery keeps failing.
    public List<Delivery> instead(Delivery failed) {
        return fallback(failed).stream()
                .flatMap(fallback -> fallback.to().stream())
                .filter(target -> !target.equals(failed.target()))
                .map(target -> Delivery.of(failed.notice(), failed.subscription() + INSTEAD, target))
                .toList();
    }

    private Optional<Subscription.Fallback> fallback(Delivery delivery) {
        return delivery.subscription().endsWith(INSTEAD)
                ? Optional.empty()
                : subscription(delivery).flatMap(Subscription::fallback);
    }

    /// Whether the event by itself is told to those who are told at once.
    public boolean isTold(Delivery escalation) {
        return subscription(escalation)
                .filter(subscription -> subscription.match().accepts(escalation.event()))
                .isPresent();
    }

    /// How long an escalation waits.
    public Duration delay(Delivery delivery) {
        return delivery.notice().turn() == Turn.ESCALATES
                ? subscription(delivery)
                        .flatMap(Subscription::escalation)
                        .map(Escalation::after)
                        .orElse(Duration.ZERO)
                : Duration.ZERO;
    }

    /// When its subscriber wants to be told: `now`, or later.
    public Instant hour(Delivery delivery, Instant now) {
        return subscription(delivery)
                .flatMap(Subscription::hours)
                .map(hours -> hours.next(now))
                .orElse(now);
    }

    /// Whether it is told in a digest, and not by itself.
    public boolean isForDigest(Delivery delivery) {
        return delivery.subscription().equals(plain(delivery.subscription()))
                && subscription(delivery).flatMap(Subscription::digest).isPresent();
    }

    /// What it means that a target was not told of an incident.
    public IncidentFacts.Hearing missed(Delivery delivery) {
        if (!delivery.subscription().equals(plain(delivery.subscription()))) {
            return IncidentFacts.Hearing.SPARED;
        }
        return concerns(delivery.notice(), delivery.target())
                ? IncidentFacts.Hearing.MISSED
                : IncidentFacts.Hearing.NOT_ASKED;
    }

    private Optional<Subscription> subscription(Delivery delivery) {
        String name = plain(delivery.subscription());
        return subscriptions.stream().filter(each -> each.name().equals(name)).findFirst();
    }

    /// The subscription that an escalation, or who is told instead of somebody, is for.
    public static String plain(String name) {
        String known = name.endsWith(INSTEAD) ? name.substring(0, name.length() - INSTEAD.length()) : name;
        return known.endsWith(ESCALATED) ? known.substring(0, known.length() - ESCALATED.length()) : known;
    }

    /// Whether a receiver hears of such an incident.
    public boolean concerns(Notice notice, Target target) {
        return subscriptions.stream()
                .anyMatch(subscription -> subscription.to().contains(target)
                        && subscription.match().concerns(notice));
    }

    /// A receiver that cannot be reached is not told so: the others are.
    private static boolean isAboutItself(ClusterEvent event, Target target) {
        return isAboutDeliveries(event)
                && target.toString().equals(event.outcome().data().get(FAILED_TARGET));
    }

    /// True for an event about a failed notification. Its own failure makes no further event, or two dead
    /// receivers would report each other for ever.
    public static boolean isAboutDeliveries(ClusterEvent event) {
        return event.subject().kind().equals(EventKind.DELIVERY_EXHAUSTED.wireName());
    }
}
