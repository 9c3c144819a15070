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
import io.pgbaton.notifier.delivery.Target;
import io.pgbaton.notifier.incident.Notice;
import io.pgbaton.notifier.incident.Turn;
import io.pgbaton.notifier.matching.Glob;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoutingTest {

    private static final Target DBA = Target.mail("dba@example.com");
    private static final Target HOOK = Target.webhook("hook");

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
                subscription("all", Match.EVERYTHING, DBA, HOOK),
                subscription(
                        "orders",
                        new Match(List.of(Glob.ANY), List.of(new Glob("orders")), Severity.INFO, Match.Labels.ANY),
                        DBA),
                subscription(
                        "billing",
                        new Match(List.of(Glob.ANY), List.of(new Glob("billing")), Severity.INFO, Match.Labels.ANY),
                        DBA)));

        assertThat(routing.deliveries(Notice.of(Events.failover("orders"))))
                .extracting(Delivery::subscription, Delivery::target)
                .containsExactly(tuple("all", DBA), tuple("all", HOOK), tuple("orders", DBA));
    }

    @ParameterizedTest
    @CsvSource({"INFO, true", "WARNING, true", "CRITICAL, true"})
    void failoverMatchesEveryMinimumSeverity(Severity minimum, boolean passes) {
        assertThat(new Match(List.of(Glob.ANY), List.of(Glob.ANY), minimum, Match.Labels.ANY)
                        .accepts(Events.failover("orders")))
                .isEqualTo(passes);
    }

    @Test
    void ignoresEventsBelowMinimumSeverity() {
        Match match = new Match(List.of(Glob.ANY), List.of(Glob.ANY), Severity.WARNING, Match.Labels.ANY);

        assertThat(match.accepts(Events.of(EventKind.AGENT_START, "orders", "")))
                .isFalse();
        assertThat(match.accepts(Events.of(EventKind.NODE_FENCED, "orders", "")))
                .isTrue();
    }

    @Test
    void routesUnknownEventTypeByNameAndSeverity() {
        Match match = new Match(List.of(new Glob("moon_*")), List.of(Glob.ANY), Severity.WARNING, Match.Labels.ANY);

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
        Routing routing = new Routing(List.of(subscription("all", Match.EVERYTHING, DBA, HOOK)));

        assertThat(routing.deliveries(Notice.of(exhausted)))
                .extracting(Delivery::target)
                .containsExactly(DBA);
    }

    private static Subscription subscription(String name, Match match, Target... to) {
        return new Subscription(name, match, List.of(to), Optional.empty(), Optional.empty());
    }

    @Test
    void routesResolutionOnlyToReceiversThatFollowIncidents() {
        Match downs = new Match(List.of(new Glob("server_down")), List.of(Glob.ANY), Severity.ERROR, Match.Labels.ANY);
        Routing routing = new Routing(List.of(subscription("all", downs, DBA, HOOK)));
        Notice up = Notice.of(Events.of(EventKind.SERVER_UP, "orders", ""));

        assertThat(routing.deliveries(up.as(Turn.RESOLVES, "inc_1")))
                .extracting(Delivery::target)
                .as("a webhook gets only matching events")
                .containsExactly(DBA);
        assertThat(routing.deliveries(up.as(Turn.PASSES, ""))).isEmpty();
    }

    @Test
    void matchesConfiguredClusterLabels() {
        ClusterLabels known = new ClusterLabels(List.of(
                new ClusterLabels.Labelled(new Glob("orders-*"), Map.of("team", "payments")),
                new ClusterLabels.Labelled(new Glob("*-prod"), Map.of("tier", "gold"))));
        Match match = new Match(
                List.of(Glob.ANY),
                List.of(Glob.ANY),
                Severity.INFO,
                new Match.Labels(Map.of("team", "payments", "tier", "gold"), known));

        assertThat(match.accepts(Events.failover("orders-prod"))).isTrue();
        assertThat(match.accepts(Events.failover("orders-test"))).isFalse();
        assertThat(match.accepts(Events.failover("billing-prod"))).isFalse();
    }

    @Test
    void matchesLabelsCarriedByEvent() {
        Match match = new Match(
                List.of(Glob.ANY),
                List.of(Glob.ANY),
                Severity.INFO,
                new Match.Labels(
                        Map.of("team", "payments"),
                        new ClusterLabels(
                                List.of(new ClusterLabels.Labelled(new Glob("lent"), Map.of("team", "billing"))))));
        Map<String, String> payments = Map.of("team", "payments", "tier", "1");

        assertThat(match.accepts(Events.failover("orders").labelled(payments))).isTrue();
        assertThat(match.accepts(Events.failover("orders"))).isFalse();
        assertThat(match.accepts(Events.failover("lent").labelled(payments)))
                .as("configured labels take precedence")
                .isFalse();
    }

    @Test
    void plansDelayedEscalation() {
        Target boss = new Target("pagerduty", "boss");
        Routing routing = new Routing(List.of(new Subscription(
                "dba",
                Match.EVERYTHING,
                List.of(DBA),
                Optional.empty(),
                Optional.of(new Escalation(Duration.ofMinutes(15), List.of(boss))))));
        Notice lost =
                Notice.of(Events.of(EventKind.FAILOVER_STARTED, "orders", "")).as(Turn.OPENS, "inc_1");

        List<Delivery> deliveries = routing.deliveries(lost);

        assertThat(deliveries).extracting(Delivery::target).containsExactly(DBA, boss);
        assertThat(deliveries).extracting(routing::delay).containsExactly(Duration.ZERO, Duration.ofMinutes(15));
        assertThat(deliveries.getLast().notice().turn()).isEqualTo(Turn.ESCALATES);
        assertThat(routing.missed(deliveries.getLast())).isEqualTo(IncidentFacts.Hearing.SPARED);
    }

    @Test
    void routesToFallbackOnlyAfterFailure() {
        Target pager = Target.mail("boss@example.com");
        Routing routing = new Routing(List.of(new Subscription(
                "all",
                Match.EVERYTHING,
                List.of(Target.webhook("hook")),
                Optional.empty(),
                Optional.empty(),
                Optional.of(new Subscription.Fallback(3, List.of(pager))),
                Optional.empty())));
        Delivery failed =
                routing.deliveries(Notice.of(Events.failover("orders"))).getFirst();

        assertThat(routing.deliveries(Notice.of(Events.failover("orders")))).hasSize(1);
        assertThat(routing.patience(failed)).isEqualTo(3);
        Delivery instead = routing.instead(failed).getFirst();
        assertThat(instead.target()).isEqualTo(pager);
        assertThat(instead.id()).isNotEqualTo(failed.id());
        assertThat(routing.instead(instead))
                .as("a fallback has no further fallback")
                .isEmpty();
    }
}
