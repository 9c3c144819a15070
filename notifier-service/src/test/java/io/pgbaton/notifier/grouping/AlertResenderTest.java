package io.pgbaton.notifier.grouping;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.fleet.junit.RealPostgres;
import io.pgbaton.fleet.junit.UniqueName;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.notifier.Events;
import io.pgbaton.notifier.MigratedDatabase;
import io.pgbaton.notifier.config.ManagedSubscriptions;
import io.pgbaton.notifier.config.Subscriptions;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.ReceivedRecord;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.deliverylog.BufferedDeliveryLog;
import io.pgbaton.notifier.deliverylog.Database;
import io.pgbaton.notifier.deliverylog.DeliveryLog;
import io.pgbaton.notifier.deliverylog.DisabledReceivers;
import io.pgbaton.notifier.httpclient.HttpSender;
import io.pgbaton.notifier.incident.EventPosition;
import io.pgbaton.notifier.incident.IncidentRules;
import io.pgbaton.notifier.incident.Notice;
import io.pgbaton.notifier.incidentlog.IncidentTable;
import io.pgbaton.notifier.incidentlog.IncidentTracker;
import io.pgbaton.notifier.incidentlog.SilenceTable;
import io.pgbaton.notifier.incidentlog.SilenceTracker;
import io.pgbaton.notifier.receiver.DeliveryTransport;
import io.pgbaton.notifier.receiver.ExpiringAlertReceiver;
import io.pgbaton.notifier.receiver.HttpReceiver;
import io.pgbaton.notifier.receiver.ReceiverRegistry;
import io.pgbaton.notifier.receiver.SecretMasker;
import io.pgbaton.notifier.route.ClusterLabels;
import io.pgbaton.notifier.route.EventMatcher;
import io.pgbaton.notifier.route.Routing;
import io.pgbaton.notifier.route.Subscription;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@RealPostgres
@Tag("notifier")
class AlertResenderTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final String cluster = UniqueName.startingWith("a");
    /// The number of this cluster's alerts that each replica received.
    private final List<Long> resentCounts = new CopyOnWriteArrayList<>();

    /// A replica that resolves the incident while it is being notified.
    private record Replica(ReceiverId target, AlertResenderTest test, IncidentTracker incidents)
            implements ExpiringAlertReceiver {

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
            test.emit(incidents, EventKind.FAILOVER_PROMOTE, 2);
            test.resentCounts.add(open.stream()
                    .filter(notice -> notice.event().cluster().name().equals(test.cluster))
                    .count());
        }
    }

    private void emit(IncidentTracker incidents, EventKind kind, long offset) {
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
                new BufferedDeliveryLog(new DeliveryLog(database, cluster), new DisabledReceivers(database), () -> {});
        assertThat(log.reconnect()).isTrue();
        IncidentTracker incidents =
                new IncidentTracker(new IncidentTable(database), new IncidentRules(Duration.ZERO, Duration.ZERO), log);
        emit(incidents, EventKind.FAILOVER_STARTED, 1);
        ReceiverId one = new ReceiverId("alertmanager", "one");
        ReceiverId other = new ReceiverId("alertmanager", "other");
        Subscriptions subscriptions = new Subscriptions(
                new Routing(List.of(new Subscription(
                        "all", EventMatcher.EVERYTHING, List.of(one, other), Optional.empty(), Optional.empty()))),
                new ReceiverRegistry(
                        Map.of(one, new Replica(one, this, incidents), other, new Replica(other, this, incidents)),
                        Optional.empty(),
                        Optional.empty()),
                List.of(),
                new SecretMasker(),
                ManagedSubscriptions.NONE,
                Optional.empty());
        try (HttpSender http = new HttpSender(TIMEOUT, Clock.systemUTC())) {
            DeliveryTransport.Clients clients =
                    new DeliveryTransport.Clients(http, (_, _) -> new AttemptOutcome.Refused("nothing is sent"));
            new AlertResender(
                            incidents,
                            new SilenceTracker(new SilenceTable(database), log),
                            () -> subscriptions,
                            DeliveryTransport.of(TIMEOUT, Clock.systemUTC(), clients))
                    .resendAsync();
            await().atMost(TIMEOUT).until(() -> resentCounts.size() == 2);
        }

        assertThat(resentCounts).containsExactly(1L, 0L);
    }
}
