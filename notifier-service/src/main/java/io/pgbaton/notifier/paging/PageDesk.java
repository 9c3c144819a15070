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

/// Stands between what is due and people: asks whether it is still to be told, and puts into one message what
/// is the matter with many clusters at once. What is for programs passes.
public final class PageDesk implements Courier {

    /// So long nobody else has come before those that came together are told of.
    private static final Duration LOOK = Duration.ofSeconds(1);

    private final Courier courier;
    private final IncidentBook incidents;
    private final SilenceBook silences;
    private final SharedAlerts alerts;
    private final Supplier<Routing> routing;
    private final Clock clock;
    private final Map<Target, PageRhythm> rhythms = new HashMap<>();
    private final Gatherings gatherings = new Gatherings(LOOK);
    /// How many are being judged.
    private final Map<Target, AtomicInteger> onTheWay = new ConcurrentHashMap<>();
    private final Map<Target, ToldTogether> together = new HashMap<>();

    /// What is known of what is the matter, and of whom that keeps from being told.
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
            return new AttemptOutcome.Withheld("told already that it is over, with others");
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

    /// Whether it is told in a digest, and not by itself.
    private boolean isLine(Delivery delivery) {
        return delivery.target().isForPeople() && routing.get().isForDigest(delivery) && !isDigest(delivery);
    }

    /// A delivery with what is known of its incident, and whether it is told.
    private record Judged(Delivery delivery, Verdict verdict) {}

    private Judged judge(Delivery due) {
        IncidentBook.Around around = incidents.around(due);
        Delivery delivery = withOutset(due, around);
        return new Judged(delivery, judge(delivery, around));
    }

    /// The log keeps the event alone; what its incident began as stands with that.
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
        // a reminder may have made it fire, and an end of what does not fire wakes nobody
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
            return new Verdict.Later(hour, "outside the hours of " + delivery.subscription());
        }
        if (isDigest(delivery)) {
            // its lines were judged when they happened: a silence that began since is not about them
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
            // also what gets worse: nothing would close an alert of its own
            return delivery.notice().turn() == Turn.ACKNOWLEDGES
                    ? new AttemptOutcome.Withheld("its alert is one about many")
                    : together(delivery);
        }
        if (closes(delivery) || isDigest(delivery) || goesOn(delivery)) {
            return courier.deliver(delivery);
        }
        return switch (way(delivery)) {
            case PageRhythm.Alone _ -> courier.deliver(delivery);
            case PageRhythm.Wait(Instant until) ->
                new AttemptOutcome.Postponed(until, "others are told of at the same time");
            case PageRhythm.Together _ -> together(delivery);
        };
    }

    /// What closes an alert of its own does so by itself, and that wakes nobody.
    private static boolean closes(Delivery delivery) {
        return delivery.target().keepsAlerts() && delivery.notice().turn().calms();
    }

    /// What happened in a period is one message already: of its lines nothing would be left in another.
    private static boolean isDigest(Delivery delivery) {
        return delivery.event().subject().kind().equals(Digest.PERIOD);
    }

    /// Whether the incident has an alert of its own, which this is more about. It wakes nobody again; in the alert that
    /// many share it would leave its own one open for ever.
    private boolean goesOn(Delivery delivery) {
        return delivery.target().keepsAlerts() && incidents.around(delivery).heard();
    }

    /// Whether its target was told of the incident in a message about many.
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
                // however few they are: the alert that some share hears of those by a message about all of it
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
                all(members, new AttemptOutcome.Postponed(until, "others were told of a moment ago"));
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
                // another instance told of the others at the same moment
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

    /// Who is told late that a primary was lost hears with it that there is a new one, and not a message later.
    /// An alert is opened all the same: it is closed by what follows.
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
