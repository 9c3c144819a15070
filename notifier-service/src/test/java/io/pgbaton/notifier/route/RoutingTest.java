package io.pgbaton.notifier.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.notifier.Events;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.incident.IncidentTransition;
import io.pgbaton.notifier.incident.Notice;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoutingTest {

    private static final ReceiverId DBA = ReceiverId.mail("dba@example.com");
    private static final ReceiverId HOOK = ReceiverId.webhook("hook");

    @ParameterizedTest
    @CsvSource({
        "*, anything, true",
        "failover_*, failover_promote, true",
        "failover_*, standby_promote, false",
        "*_promote, failover_promote, true",
        "node_?ejoin, node_rejoin, true",
        "orders, orders, true",
        "orders, orders-2, false",
        "o*s-?, orders-2, true",
        "*a*a*a*a*a*b, aaaaaaaaaaaaaaaaaaaaaaaaaaaaaa, false",
        "a?, a, false",
    })
    void matchesShellStylePatterns(String pattern, String text, boolean matches) {
        assertThat(new Glob(pattern).matches(text)).isEqualTo(matches);
    }

    @Test
    void routesToEveryReceiverOfEveryMatchingSubscription() {
        Routing routing = new Routing(List.of(
                subscription("all", EventMatcher.EVERYTHING, DBA, HOOK),
                subscription(
                        "orders",
                        new EventMatcher(
                                List.of(Glob.ANY), List.of(new Glob("orders")), Severity.INFO, EventMatcher.Labels.ANY),
                        DBA),
                subscription(
                        "billing",
                        new EventMatcher(
                                List.of(Glob.ANY),
                                List.of(new Glob("billing")),
                                Severity.INFO,
                                EventMatcher.Labels.ANY),
                        DBA)));

        assertThat(routing.deliveries(Notice.of(Events.failover("orders"))))
                .extracting(Delivery::subscription, Delivery::target)
                .containsExactly(tuple("all", DBA), tuple("all", HOOK), tuple("orders", DBA));
    }

    @ParameterizedTest
    @CsvSource({"INFO, true", "WARNING, true", "CRITICAL, true"})
    void failoverMatchesEveryMinimumSeverity(Severity minimum, boolean passes) {
        assertThat(new EventMatcher(List.of(Glob.ANY), List.of(Glob.ANY), minimum, EventMatcher.Labels.ANY)
                        .accepts(Events.failover("orders")))
                .isEqualTo(passes);
    }

    @Test
    void ignoresEventsBelowMinimumSeverity() {
        EventMatcher match =
                new EventMatcher(List.of(Glob.ANY), List.of(Glob.ANY), Severity.WARNING, EventMatcher.Labels.ANY);

        assertThat(match.accepts(Events.of(EventKind.AGENT_START, "orders", "")))
                .isFalse();
        assertThat(match.accepts(Events.of(EventKind.NODE_FENCED, "orders", "")))
                .isTrue();
    }

    @Test
    void routesUnknownEventTypeByNameAndSeverity() {
        EventMatcher match = new EventMatcher(
                List.of(new Glob("moon_*")), List.of(Glob.ANY), Severity.WARNING, EventMatcher.Labels.ANY);

        assertThat(match.accepts(Events.ofKind("moon_eclipsed", Severity.ERROR, "orders")))
                .isTrue();
        assertThat(match.accepts(Events.ofKind("sun_eclipsed", Severity.ERROR, "orders")))
                .isFalse();
    }

    @Test
    void deliveryIdDependsOnlyOnEventSubscriptionAndReceiver() {
        ClusterEvent event = Events.failover("orders");
        ClusterEvent changed = new ClusterEvent(
                event.id(), event.at().plusSeconds(9), new ClusterId("x"), event.subject(), event.outcome());

        String id = Events.delivery(event, "all", DBA).id();

        assertThat(Events.delivery(changed, "all", DBA).id()).isEqualTo(id);
        assertThat(Events.delivery(event, "other", DBA).id()).isNotEqualTo(id);
        assertThat(Events.delivery(event, "all", HOOK).id()).isNotEqualTo(id);
        assertThat(Events.delivery(Events.failover("orders"), "all", DBA).id()).isNotEqualTo(id);
        assertThat(id).matches("dlv_[0-9a-f]{32}");
    }

    @Test
    void deliveryIdIsStableAcrossVersions() {
        ClusterEvent event = new ClusterEvent(
                "4711",
                Events.AT,
                new ClusterId("orders"),
                new ClusterEvent.Subject("failover_promote", null, Term.NONE, null),
                new ClusterEvent.Outcome(true, Severity.CRITICAL, "", Map.of()));

        assertThat(Events.delivery(event, "all", DBA).id()).isEqualTo("dlv_5269f10d3a77497440487d1a29d08222");
    }

    @Test
    void doesNotNotifyReceiverOfItsOwnFailure() {
        ClusterEvent exhausted = new ClusterEvent(
                "1",
                Events.AT,
                new ClusterId("orders"),
                new ClusterEvent.Subject("delivery_exhausted", null, Term.NONE, null),
                new ClusterEvent.Outcome(true, Severity.ERROR, "", Map.of("target", "webhook:hook")));
        Routing routing = new Routing(List.of(subscription("all", EventMatcher.EVERYTHING, DBA, HOOK)));

        assertThat(routing.deliveries(Notice.of(exhausted)))
                .extracting(Delivery::target)
                .containsExactly(DBA);
    }

    private static Subscription subscription(String name, EventMatcher match, ReceiverId... to) {
        return new Subscription(name, match, List.of(to), Optional.empty(), Optional.empty());
    }

    @Test
    void routesResolutionOnlyToReceiversThatFollowIncidents() {
        EventMatcher downs = new EventMatcher(
                List.of(new Glob("server_down")), List.of(Glob.ANY), Severity.ERROR, EventMatcher.Labels.ANY);
        Routing routing = new Routing(List.of(subscription("all", downs, DBA, HOOK)));
        Notice up = Notice.of(Events.of(EventKind.SERVER_UP, "orders", ""));

        assertThat(routing.deliveries(up.withTransition(IncidentTransition.RESOLVES, "inc_1")))
                .extracting(Delivery::target)
                .as("a webhook gets only matching events")
                .containsExactly(DBA);
        assertThat(routing.deliveries(up.withTransition(IncidentTransition.PASSES, "")))
                .isEmpty();
    }

    @Test
    void matchesConfiguredClusterLabels() {
        ClusterLabels known = new ClusterLabels(List.of(
                new ClusterLabels.LabelRule(new Glob("orders-*"), Map.of("team", "payments")),
                new ClusterLabels.LabelRule(new Glob("*-prod"), Map.of("tier", "gold"))));
        EventMatcher match = new EventMatcher(
                List.of(Glob.ANY),
                List.of(Glob.ANY),
                Severity.INFO,
                new EventMatcher.Labels(Map.of("team", "payments", "tier", "gold"), known));

        assertThat(match.accepts(Events.failover("orders-prod"))).isTrue();
        assertThat(match.accepts(Events.failover("orders-test"))).isFalse();
        assertThat(match.accepts(Events.failover("billing-prod"))).isFalse();
    }

    @Test
    void matchesLabelsCarriedByEvent() {
        EventMatcher match = new EventMatcher(
                List.of(Glob.ANY),
                List.of(Glob.ANY),
                Severity.INFO,
                new EventMatcher.Labels(
                        Map.of("team", "payments"),
                        new ClusterLabels(
                                List.of(new ClusterLabels.LabelRule(new Glob("lent"), Map.of("team", "billing"))))));
        Map<String, String> payments = Map.of("team", "payments", "tier", "1");

        assertThat(match.accepts(Events.failover("orders").labelled(payments))).isTrue();
        assertThat(match.accepts(Events.failover("orders"))).isFalse();
        assertThat(match.accepts(Events.failover("lent").labelled(payments)))
                .as("configured labels take precedence")
                .isFalse();
    }

    @Test
    void plansDelayedEscalation() {
        ReceiverId manager = new ReceiverId("pagerduty", "boss");
        Routing routing = new Routing(List.of(new Subscription(
                "dba",
                EventMatcher.EVERYTHING,
                List.of(DBA),
                Optional.empty(),
                Optional.of(new Escalation(Duration.ofMinutes(15), List.of(manager))))));
        Notice lost = Notice.of(Events.of(EventKind.FAILOVER_STARTED, "orders", ""))
                .withTransition(IncidentTransition.OPENS, "inc_1");

        List<Delivery> deliveries = routing.deliveries(lost);

        assertThat(deliveries).extracting(Delivery::target).containsExactly(DBA, manager);
        assertThat(deliveries).extracting(routing::delay).containsExactly(Duration.ZERO, Duration.ofMinutes(15));
        assertThat(deliveries.getLast().notice().transition()).isEqualTo(IncidentTransition.ESCALATES);
        assertThat(routing.stateIfNotNotified(deliveries.getLast())).isEqualTo(IncidentFacts.NotificationState.SPARED);
    }

    @Test
    void routesToFallbackOnlyAfterFailure() {
        ReceiverId pager = ReceiverId.mail("boss@example.com");
        Routing routing = new Routing(List.of(new Subscription(
                "all",
                EventMatcher.EVERYTHING,
                List.of(ReceiverId.webhook("hook")),
                Optional.empty(),
                Optional.empty(),
                Optional.of(new Subscription.Fallback(3, List.of(pager))),
                Optional.empty())));
        Delivery failed =
                routing.deliveries(Notice.of(Events.failover("orders"))).getFirst();

        assertThat(routing.deliveries(Notice.of(Events.failover("orders")))).hasSize(1);
        assertThat(routing.fallbackThreshold(failed)).isEqualTo(3);
        Delivery fallback = routing.fallbackDeliveries(failed).getFirst();
        assertThat(fallback.target()).isEqualTo(pager);
        assertThat(fallback.id()).isNotEqualTo(failed.id());
        assertThat(routing.fallbackDeliveries(fallback))
                .as("a fallback has no further fallback")
                .isEmpty();
    }
}
