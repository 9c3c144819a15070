package io.pgbaton.notifier.paging;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import io.pgbaton.notifier.config.SharedSubscriptions;
import io.pgbaton.notifier.config.Subscriptions;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.Target;
import io.pgbaton.notifier.endpoint.EndpointDirectory;
import io.pgbaton.notifier.endpoint.Forgetful;
import io.pgbaton.notifier.endpoint.HttpEndpoint;
import io.pgbaton.notifier.endpoint.KnownSecrets;
import io.pgbaton.notifier.endpoint.Transport;
import io.pgbaton.notifier.incident.Notice;
import io.pgbaton.notifier.matching.AlertLabels;
import io.pgbaton.notifier.matching.Glob;
import io.pgbaton.notifier.post.HttpSender;
import io.pgbaton.notifier.route.ClusterLabels;
import io.pgbaton.notifier.route.Routing;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/// Alertmanager identifies an alert by its labels, so the resolution must carry the same labels.
class AlertsOfIncidentsTest extends OneClusterCase {

    @Test
    void resolvesAlertWithLabelsFromWhenItOpened() {
        cluster.routing = new Routing(
                List.of(), new ClusterLabels(List.of(new ClusterLabels.Labelled(Glob.ANY, Map.of("tier", "1")))));
        cluster.subscribed("alertmanager", Severity.WARNING);
        cluster.happens(
                cluster.event(EventKind.SERVER_DOWN, 2, "test details", Map.of()).labelled(Map.of("team", "payments")));

        cluster.routing = new Routing(cluster.routing.subscriptions());
        cluster.happens(cluster.event(EventKind.SERVER_UP, 2, "test details", Map.of())
                .labelled(Map.of("team", "shop", "new", "1")));

        assertThat(cluster.heard()).containsExactly("opens node_down/2", "resolves node_down/2");
        assertThat(AlertLabels.of(cluster.told.getLast().notice()))
                .isEqualTo(AlertLabels.of(cluster.told.getFirst().notice()))
                .containsEntry("team", "payments")
                .containsEntry("tier", "1");
    }

    private record Replica(Target target, CompletableFuture<List<Notice>> reminded) implements Forgetful {

        @Override
        public String fingerprint() {
            return target.name();
        }

        @Override
        public Preview preview(HttpEndpoint.Telling telling) {
            return new Preview(Map.of(), "");
        }

        @Override
        public AttemptOutcome deliver(Delivery delivery, Transport transport) {
            return new AttemptOutcome.Delivered("");
        }

        @Override
        public void remind(List<Notice> open, Transport transport) {
            reminded.complete(open);
        }
    }

    private List<String> reminded(Target target) throws Exception {
        Replica replica = new Replica(target, new CompletableFuture<>());
        Subscriptions subscriptions = new Subscriptions(
                cluster.routing,
                new EndpointDirectory(Map.of(target, replica), Optional.empty(), Optional.empty()),
                List.of(),
                new KnownSecrets(),
                SharedSubscriptions.NONE);
        Duration patience = Duration.ofMinutes(1);
        try (HttpSender http = new HttpSender(patience, Clock.systemUTC())) {
            Transport.Ways ways = new Transport.Ways(http, (_, _) -> new AttemptOutcome.Refused("nothing is sent"));
            Transport transport = Transport.of(patience, Clock.systemUTC(), ways);
            new Reminders(cluster.incidents, cluster.silences, () -> subscriptions, transport).begin();
            return replica.reminded().get(patience.toSeconds(), TimeUnit.SECONDS).stream()
                    .map(notice -> notice.key().text().substring(cluster.name.length() + 1))
                    .toList();
        }
    }

    @Test
    void resendsFiringAlertsButNotInhibitedOnes() throws Exception {
        Target replica = cluster.subscribed("alertmanager", Severity.WARNING);
        cluster.happens(EventKind.SERVER_DOWN, 3);
        cluster.happens(EventKind.FAILOVER_STARTED, 1);
        cluster.happens(EventKind.SERVER_DOWN, 1);

        assertThat(reminded(replica)).containsExactlyInAnyOrder("node_down/3", "primary_lost");
    }

    @Test
    void resolvesAlertThatOnlyResendFired() throws Exception {
        cluster.happens(EventKind.SERVER_DOWN, 3);
        Target replica = cluster.subscribed("alertmanager", Severity.WARNING);
        assertThat(reminded(replica)).containsExactly("node_down/3");

        cluster.happens(EventKind.SERVER_UP, 3);

        assertThat(cluster.heard()).containsExactly("resolves node_down/3");
    }
}
