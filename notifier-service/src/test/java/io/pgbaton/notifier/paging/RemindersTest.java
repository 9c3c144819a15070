package io.pgbaton.notifier.paging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.fleet.junit.RealPostgres;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.notifier.Events;
import io.pgbaton.notifier.MigratedDatabase;
import io.pgbaton.notifier.config.SharedSubscriptions;
import io.pgbaton.notifier.config.Subscriptions;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.ReceivedRecord;
import io.pgbaton.notifier.delivery.Target;
import io.pgbaton.notifier.deliverylog.BufferedDeliveryLog;
import io.pgbaton.notifier.deliverylog.Database;
import io.pgbaton.notifier.deliverylog.DeliveryLog;
import io.pgbaton.notifier.deliverylog.DisabledEndpoints;
import io.pgbaton.notifier.endpoint.EndpointDirectory;
import io.pgbaton.notifier.endpoint.Forgetful;
import io.pgbaton.notifier.endpoint.HttpEndpoint;
import io.pgbaton.notifier.endpoint.KnownSecrets;
import io.pgbaton.notifier.endpoint.Transport;
import io.pgbaton.notifier.incident.EventPosition;
import io.pgbaton.notifier.incident.IncidentRules;
import io.pgbaton.notifier.incident.Notice;
import io.pgbaton.notifier.incidentlog.IncidentBook;
import io.pgbaton.notifier.incidentlog.IncidentTable;
import io.pgbaton.notifier.incidentlog.SilenceBook;
import io.pgbaton.notifier.incidentlog.SilenceTable;
import io.pgbaton.notifier.post.HttpSender;
import io.pgbaton.notifier.route.ClusterLabels;
import io.pgbaton.notifier.route.Match;
import io.pgbaton.notifier.route.Routing;
import io.pgbaton.notifier.route.Subscription;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

@RealPostgres
class RemindersTest {

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final String cluster = "a" + UUID.randomUUID().toString().substring(0, 8);
    /// The number of this cluster's alerts that each replica received.
    private final List<Long> reminded = new CopyOnWriteArrayList<>();

    /// A replica that resolves the incident while it is being notified.
    private record Replica(Target target, RemindersTest test, IncidentBook incidents) implements Forgetful {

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
            test.happens(incidents, EventKind.FAILOVER_PROMOTE, 2);
            test.reminded.add(open.stream()
                    .filter(notice -> notice.event().cluster().name().equals(test.cluster))
                    .count());
        }
    }

    private void happens(IncidentBook incidents, EventKind kind, long offset) {
        incidents.read(
                List.of(new ReceivedRecord(
                        new EventPosition(0, offset), Optional.of(Events.of(kind, cluster, "test details")))),
                ClusterLabels.NONE,
                Instant.now());
    }

    @Test
    void doesNotResendIncidentResolvedDuringEarlierResend(PostgresServer postgres) {
        Database database = new Database(MigratedDatabase.on(postgres));
        BufferedDeliveryLog log =
                new BufferedDeliveryLog(new DeliveryLog(database, cluster), new DisabledEndpoints(database), () -> {});
        assertThat(log.reconnect()).isTrue();
        IncidentBook incidents =
                new IncidentBook(new IncidentTable(database), new IncidentRules(Duration.ZERO, Duration.ZERO), log);
        happens(incidents, EventKind.FAILOVER_STARTED, 1);
        Target one = new Target("alertmanager", "one");
        Target other = new Target("alertmanager", "other");
        Subscriptions subscriptions = new Subscriptions(
                new Routing(List.of(new Subscription(
                        "all", Match.EVERYTHING, List.of(one, other), Optional.empty(), Optional.empty()))),
                new EndpointDirectory(
                        Map.of(one, new Replica(one, this, incidents), other, new Replica(other, this, incidents)),
                        Optional.empty(),
                        Optional.empty()),
                List.of(),
                new KnownSecrets(),
                SharedSubscriptions.NONE);
        try (HttpSender http = new HttpSender(PATIENCE, Clock.systemUTC())) {
            Transport.Ways ways = new Transport.Ways(http, (_, _) -> new AttemptOutcome.Refused("nothing is sent"));
            new Reminders(
                            incidents,
                            new SilenceBook(new SilenceTable(database), log),
                            () -> subscriptions,
                            Transport.of(PATIENCE, Clock.systemUTC(), ways))
                    .begin();
            await().atMost(PATIENCE).until(() -> reminded.size() == 2);
        }

        assertThat(reminded).containsExactly(1L, 0L);
    }
}
