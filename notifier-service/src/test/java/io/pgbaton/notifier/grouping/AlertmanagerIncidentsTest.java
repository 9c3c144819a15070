package io.pgbaton.notifier.grouping;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import io.pgbaton.notifier.config.ManagedSubscriptions;
import io.pgbaton.notifier.config.Subscriptions;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.httpclient.HttpSender;
import io.pgbaton.notifier.incident.Notice;
import io.pgbaton.notifier.receiver.DeliveryTransport;
import io.pgbaton.notifier.receiver.ExpiringAlertReceiver;
import io.pgbaton.notifier.receiver.HttpReceiver;
import io.pgbaton.notifier.receiver.ReceiverRegistry;
import io.pgbaton.notifier.receiver.SecretMasker;
import io.pgbaton.notifier.route.AlertLabels;
import io.pgbaton.notifier.route.ClusterLabels;
import io.pgbaton.notifier.route.Glob;
import io.pgbaton.notifier.route.Routing;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Alertmanager identifies an alert by its labels, so the resolution must carry the same labels.
@Tag("notifier")
class AlertmanagerIncidentsTest extends ClusterFixtureTestBase {

    @Test
    void resolvesAlertWithLabelsFromWhenItOpened() {
        cluster.routing = new Routing(
                List.of(), new ClusterLabels(List.of(new ClusterLabels.LabelRule(Glob.ANY, Map.of("tier", "1")))));
        cluster.subscribe("alertmanager", Severity.WARNING);
        cluster.emit(cluster.event(EventKind.SERVER_DOWN, 2, "test details", Map.of())
                .labelled(Map.of("team", "payments")));

        cluster.routing = new Routing(cluster.routing.subscriptions());
        cluster.emit(cluster.event(EventKind.SERVER_UP, 2, "test details", Map.of())
                .labelled(Map.of("team", "shop", "new", "1")));

        assertThat(cluster.sentSummaries()).containsExactly("opens node_down/2", "resolves node_down/2");
        assertThat(AlertLabels.of(cluster.sent.getLast().notice()))
                .isEqualTo(AlertLabels.of(cluster.sent.getFirst().notice()))
                .containsEntry("team", "payments")
                .containsEntry("tier", "1");
    }

    private record Replica(ReceiverId target, CompletableFuture<List<Notice>> resent) implements ExpiringAlertReceiver {

        @Override
        public String fingerprint() {
            return target.name();
        }

        @Override
        public Preview preview(HttpReceiver.MessageContext telling) {
            return new Preview(Map.of(), "");
        }

        @Override
        public AttemptOutcome deliver(Delivery delivery, DeliveryTransport transport) {
            return new AttemptOutcome.Delivered("");
        }

        @Override
        public void resend(List<Notice> open, DeliveryTransport transport) {
            resent.complete(open);
        }
    }

    private List<String> resent(ReceiverId target) throws Exception {
        Replica replica = new Replica(target, new CompletableFuture<>());
        Subscriptions subscriptions = new Subscriptions(
                cluster.routing,
                new ReceiverRegistry(Map.of(target, replica), Optional.empty(), Optional.empty()),
                List.of(),
                new SecretMasker(),
                ManagedSubscriptions.NONE,
                Optional.empty());
        Duration timeout = Duration.ofMinutes(1);
        try (HttpSender http = new HttpSender(timeout, Clock.systemUTC())) {
            DeliveryTransport.Clients clients =
                    new DeliveryTransport.Clients(http, (_, _) -> new AttemptOutcome.Refused("nothing is sent"));
            DeliveryTransport transport = DeliveryTransport.of(timeout, Clock.systemUTC(), clients);
            new AlertResender(cluster.incidents, cluster.silences, () -> subscriptions, transport).resendAsync();
            return replica.resent().get(timeout.toSeconds(), TimeUnit.SECONDS).stream()
                    .map(notice -> notice.key().text().substring(cluster.name.length() + 1))
                    .toList();
        }
    }

    @Test
    void resendsFiringAlertsButNotInhibitedOnes() throws Exception {
        ReceiverId replica = cluster.subscribe("alertmanager", Severity.WARNING);
        cluster.emit(EventKind.SERVER_DOWN, 3);
        cluster.emit(EventKind.FAILOVER_STARTED, 1);
        cluster.emit(EventKind.SERVER_DOWN, 1);

        assertThat(resent(replica)).containsExactlyInAnyOrder("node_down/3", "primary_lost");
    }

    @Test
    void resolvesAlertThatOnlyResendFired() throws Exception {
        cluster.emit(EventKind.SERVER_DOWN, 3);
        ReceiverId replica = cluster.subscribe("alertmanager", Severity.WARNING);
        assertThat(resent(replica)).containsExactly("node_down/3");

        cluster.emit(EventKind.SERVER_UP, 3);

        assertThat(cluster.sentSummaries()).containsExactly("resolves node_down/3");
    }
}
