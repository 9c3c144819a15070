package io.pgbaton.notifier.paging;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.Target;
import io.pgbaton.notifier.dispatch.Courier;
import io.pgbaton.notifier.incident.IncidentKind;
import io.pgbaton.notifier.incident.Notice;
import io.pgbaton.notifier.incident.Outset;
import io.pgbaton.notifier.incident.Turn;
import io.pgbaton.notifier.incidentlog.IncidentBook;
import io.pgbaton.notifier.incidentlog.SharedAlerts;
import io.pgbaton.notifier.incidentlog.SilenceBook;
import io.pgbaton.notifier.route.Escalation;
import io.pgbaton.notifier.route.IncidentFacts;
import io.pgbaton.notifier.route.Judgement;
import io.pgbaton.notifier.route.PageRhythm;
import io.pgbaton.notifier.route.Routing;
import io.pgbaton.notifier.route.Verdict;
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
public final class PageDesk implements Courier {

    /// A group is sent once no delivery has joined it for this long.
    private static final Duration LOOK = Duration.ofSeconds(1);

    private final Courier courier;
    private final IncidentBook incidents;
    private final SilenceBook silences;
    private final SharedAlerts alerts;
    private final Supplier<Routing> routing;
    private final Clock clock;
    private final Map<Target, PageRhythm> rhythms = new HashMap<>();
    private final Gatherings gatherings = new Gatherings(LOOK);
    /// The number of deliveries per receiver that are being evaluated.
    private final Map<Target, AtomicInteger> onTheWay = new ConcurrentHashMap<>();
    private final Map<Target, ToldTogether> together = new HashMap<>();

    /// The incident, silence and grouped-alert state that decisions are based on.
    public record Books(IncidentBook incidents, SilenceBook silences, SharedAlerts alerts) {}

    public PageDesk(Courier courier, Books books, Supplier<Routing> routing, Clock clock) {
        this.courier = courier;
        this.incidents = books.incidents;
        this.silences = books.silences;
        this.alerts = books.alerts;
        this.routing = routing;
        this.clock = clock;
    }

    @Override
    public Optional<CompletionStage<AttemptOutcome>> begin(Delivery delivery) {
        return delivery.target().followsIncidents() ? Optional.empty() : courier.begin(delivery);
    }

    @Override
    public AttemptOutcome deliver(Delivery delivery) throws InterruptedException {
        if (!delivery.target().followsIncidents()) {
            return courier.deliver(delivery);
        }
        if (!isLine(delivery) && knowsTheEnd(delivery)) {
            return new AttemptOutcome.Withheld("the resolution was already sent in a grouped message");
        }
        Judged judged = judged(delivery);
        return switch (judged.verdict) {
            case Verdict.Tell _ when isLine(delivery) -> new AttemptOutcome.Withheld(DigestRows.WAITS);
            case Verdict.Tell _ ->
                delivery.target().isForPeople() ? tell(judged.delivery) : courier.deliver(judged.delivery);
            case Verdict.Later(Instant at, String why) -> new AttemptOutcome.Postponed(at, why);
            case Verdict.Never(String why) -> new AttemptOutcome.Withheld(why);
        };
    }

    /// Whether the delivery becomes a line in a digest instead of a separate message.
    private boolean isLine(Delivery delivery) {
        return delivery.target().isForPeople() && routing.get().isForDigest(delivery) && !isDigest(delivery);
    }

    /// A delivery with its incident's initial state, and the decision whether to send it.
    private record Judged(Delivery delivery, Verdict verdict) {}

    private Judged judge(Delivery due) {
        IncidentBook.Around around = incidents.around(due);
        Delivery delivery = withOutset(due, around);
        return new Judged(delivery, judge(delivery, around));
    }

    /// The delivery log stores only the event, so take the initial state from the incident.
    private Delivery withOutset(Delivery due, IncidentBook.Around around) {
        Notice notice = due.notice();
        if (isDigest(due) || (notice.outset() != null && around.incident().isEmpty())) {
            return due;
        }
        Outset outset = around.incident()
                .map(incident -> incident.course().outset())
                .orElseGet(() -> Outset.of(due.event(), routing.get().labels().of(due.event())));
        return new Delivery(due.id(), notice.from(outset), due.subscription(), due.target());
    }

    private Verdict judge(Delivery delivery, IncidentBook.Around around) {
        Instant now = clock.instant();
        // A periodic resend may have fired the alert, and resolving an alert that is not firing is harmless.
        boolean reminded = delivery.target().isReminded() && delivery.notice().turn() == Turn.RESOLVES;
        IncidentFacts.Hearing hearing = around.heard() || reminded
                ? IncidentFacts.Hearing.HEARD
                : routing.get().missed(delivery);
        IncidentFacts situation = new IncidentFacts(around.incident(), around.others(), hearing, silences.inForce());
        if (isLine(delivery)) {
            return new Judgement(situation, now).ofLine(delivery.notice());
        }
        Instant hour = routing.get().hour(delivery, now);
        boolean wakes =
                !(delivery.target().keepsAlerts() && delivery.notice().turn().calms());
        if (hour.isAfter(now) && delivery.target().isForPeople() && wakes) {
            return new Verdict.Later(hour, "outside the active hours of " + delivery.subscription());
        }
        if (isDigest(delivery)) {
            // Its lines were evaluated when they occurred, so later silences do not apply.
            return new Verdict.Tell();
        }
        Verdict verdict = new Judgement(situation, now).of(delivery.notice());
        return verdict instanceof Verdict.Tell && delivery.notice().turn() == Turn.ESCALATES
                ? incidents
                        .toldBefore(delivery)
                        .or(() -> routing.get().isTold(delivery) ? Optional.empty() : Optional.of(Instant.MAX))
                        .map(told -> Escalation.due(told, routing.get().delay(delivery), now))
                        .orElse(verdict)
                : verdict;
    }

    private Judged judged(Delivery delivery) {
        onTheWay.computeIfAbsent(delivery.target(), _ -> new AtomicInteger()).incrementAndGet();
        try {
            return judge(delivery);
        } finally {
            onTheWay.computeIfAbsent(delivery.target(), _ -> new AtomicInteger())
                    .decrementAndGet();
        }
    }

    private AttemptOutcome tell(Delivery delivery) throws InterruptedException {
        if (isShared(delivery)) {
            // Updates also go to the grouped alert, because nothing would resolve a separate one.
            return delivery.notice().turn() == Turn.ACKNOWLEDGES
                    ? new AttemptOutcome.Withheld("the incident belongs to a grouped alert")
                    : together(delivery);
        }
        if (closes(delivery) || isDigest(delivery) || goesOn(delivery)) {
            return courier.deliver(delivery);
        }
        return switch (way(delivery)) {
            case PageRhythm.Alone _ -> courier.deliver(delivery);
            case PageRhythm.Wait(Instant until) ->
                new AttemptOutcome.Postponed(until, "waiting to be grouped with other alerts");
            case PageRhythm.Together _ -> together(delivery);
        };
    }

    /// Whether this acknowledges or resolves an individual alert. That pages no one, so it is never grouped.
    private static boolean closes(Delivery delivery) {
        return delivery.target().keepsAlerts() && delivery.notice().turn().calms();
    }

    /// Whether this is a periodic digest. Grouping it would discard its lines.
    private static boolean isDigest(Delivery delivery) {
        return delivery.event().subject().kind().equals(Digest.PERIOD);
    }

    /// Whether the incident already has its own alert. An update does not page again, and grouping it would leave
    /// that alert open forever.
    private boolean goesOn(Delivery delivery) {
        return delivery.target().keepsAlerts() && incidents.around(delivery).heard();
    }

    /// Whether the receiver was notified of the incident in a grouped message.
    private boolean isShared(Delivery delivery) {
        return delivery.target().keepsAlerts()
                && alerts.isOpen(delivery.target(), delivery.notice().incident());
    }

    private synchronized PageRhythm.Way way(Delivery delivery) {
        Target target = delivery.target();
        Instant now = clock.instant();
        ClusterId cluster = delivery.event().cluster();
        PageRhythm rhythm = rhythms.getOrDefault(target, PageRhythm.QUIET);
        PageRhythm.Way way = rhythm.way(cluster, now);
        rhythms.put(target, rhythm.going(way, cluster, now));
        return way;
    }

    private synchronized PageRhythm.Way way(List<Delivery> members, Target target) {
        Instant now = clock.instant();
        Set<ClusterId> clusters =
                members.stream().map(each -> each.event().cluster()).collect(Collectors.toSet());
        PageRhythm rhythm = rhythms.getOrDefault(target, PageRhythm.QUIET);
        PageRhythm.Way way = rhythm.way(clusters, now);
        rhythms.put(target, rhythm.going(way, clusters, now));
        return way;
    }

    private AttemptOutcome together(Delivery delivery) throws InterruptedException {
        Target target = delivery.target();
        return gatherings.join(
                delivery,
                () -> onTheWay.getOrDefault(target, new AtomicInteger()).get(),
                members -> sent(members, target));
    }

    private Map<String, AttemptOutcome> sent(List<Delivery> members, Target target) throws InterruptedException {
        return switch (way(members, target)) {
            case PageRhythm.Alone _ -> {
                // Incidents in the grouped alert are always updated through a grouped message, however few they
                // are.
                List<Delivery> shared = members.stream().filter(this::isShared).toList();
                Map<String, AttemptOutcome> outcomes = new HashMap<>();
                if (!shared.isEmpty()) {
                    outcomes.putAll(all(shared, digest(shared, target)));
                }
                for (Delivery each : members) {
                    if (!outcomes.containsKey(each.id())) {
                        outcomes.put(each.id(), courier.deliver(each));
                    }
                }
                yield outcomes;
            }
            case PageRhythm.Together _ -> all(members, digest(members, target));
            case PageRhythm.Wait(Instant until) ->
                all(members, new AttemptOutcome.Postponed(until, "waiting for the next group interval"));
        };
    }

    private static Map<String, AttemptOutcome> all(List<Delivery> members, AttemptOutcome outcome) {
        return members.stream().collect(Collectors.toMap(Delivery::id, _ -> outcome));
    }

    private AttemptOutcome digest(List<Delivery> members, Target target) throws InterruptedException {
        List<Delivery> standing = members.stream().map(this::asItStands).toList();
        Turn turn = ToldTogether.turn(alerts.open(target), standing);
        AttemptOutcome outcome = courier.deliver(Digest.of(standing, turn, clock.instant()));
        if (outcome instanceof AttemptOutcome.Delivered) {
            alerts.told(target, ToldTogether.standing(standing));
            if (turn == Turn.UPDATES && alerts.open(target).isEmpty()) {
                // Another instance resolved the remaining incidents concurrently.
                outcome = courier.deliver(Digest.of(standing, Turn.RESOLVES, clock.instant()));
            }
        }
        boolean delivered = outcome instanceof AttemptOutcome.Delivered;
        synchronized (this) {
            if (delivered) {
                together(target).add(standing);
            } else {
                rhythms.put(target, PageRhythm.QUIET.failed(clock.instant()));
            }
        }
        return outcome;
    }

    /// If a lost primary has been replaced by the time of a delayed message, reports it as resolved right away.
    /// Paging services still get the alert, which the following resolution closes.
    private Delivery asItStands(Delivery delivery) {
        Notice notice = delivery.notice();
        boolean isOver = !delivery.target().keepsAlerts()
                && notice.kind().filter(IncidentKind::isUrgent).isPresent()
                && incidents.isOver(notice);
        return isOver
                ? new Delivery(
                        delivery.id(),
                        notice.as(Turn.RESOLVES, notice.incident()),
                        delivery.subscription(),
                        delivery.target())
                : delivery;
    }

    private synchronized boolean knowsTheEnd(Delivery delivery) {
        return together(delivery.target()).isOver(delivery.notice());
    }

    private synchronized ToldTogether together(Target target) {
        return together.computeIfAbsent(target, _ -> new ToldTogether());
    }
}
