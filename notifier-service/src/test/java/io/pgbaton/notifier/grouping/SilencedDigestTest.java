package io.pgbaton.notifier.grouping;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.notifier.config.ManagedSubscriptions;
import io.pgbaton.notifier.config.Subscriptions;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.deliverylog.DeliveryLogException;
import io.pgbaton.notifier.incidentlog.SilenceTable;
import io.pgbaton.notifier.receiver.ReceiverRegistry;
import io.pgbaton.notifier.receiver.SecretMasker;
import io.pgbaton.notifier.route.EventMatcher;
import io.pgbaton.notifier.route.Glob;
import io.pgbaton.notifier.route.Routing;
import io.pgbaton.notifier.route.Silence;
import io.pgbaton.notifier.route.Subscription;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests that a silence applies to when an event occurs, not to when its digest is sent.
@Tag("notifier")
class SilencedDigestTest extends ClusterFixtureTestBase {

    private DigestScheduler digests() {
        Subscription once = new Subscription(
                cluster.name,
                EventMatcher.EVERYTHING,
                List.of(ReceiverId.mail(cluster.name)),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(Duration.ofMinutes(1)));
        cluster.routing = new Routing(List.of(once));
        Subscriptions subscriptions = new Subscriptions(
                cluster.routing,
                new ReceiverRegistry(Map.of(), Optional.empty(), Optional.empty()),
                List.of(),
                new SecretMasker(),
                ManagedSubscriptions.NONE,
                Optional.empty());
        return new DigestScheduler(cluster.database, cluster.log, () -> subscriptions);
    }

    /// Creates a ten-minute silence far in the future, so that it does not affect other tests.
    private void silence(String clusters) throws DeliveryLogException {
        cluster.advance(Duration.ofDays(400));
        Silence silence = new Silence(
                cluster.name,
                new Silence.Scope(new Glob(clusters), Glob.ANY, false),
                cluster.now,
                cluster.now.plus(Duration.ofMinutes(10)),
                new Silence.Origin("alice", "new disks"));
        new SilenceTable(cluster.database).save(List.of(silence));
        cluster.silences.synchronize(cluster.now);
    }

    private void emit(EventKind kind, int node, String details) {
        cluster.emit(cluster.event(kind, node, details, Map.of()));
    }

    private String digest(DigestScheduler digests) {
        cluster.advance(Duration.ofMinutes(1));
        digests.queueDueDigests(cluster.now);
        cluster.deliverDue();
        return cluster.sent.stream()
                .flatMap(each -> each.event().outcome().data().values().stream())
                .collect(Collectors.joining(" "));
    }

    @Test
    void listsSilencedIncidentOnlyIfItPredatesOrOutlastsSilence() throws DeliveryLogException {
        DigestScheduler digests = digests();
        emit(EventKind.SERVER_DOWN, 1, "n1 is down");
        silence(cluster.name);
        emit(EventKind.SERVER_UP, 1, "n1 is up");
        emit(EventKind.STANDBY_CLONE, 2, "n2 was copied");
        emit(EventKind.SERVER_DOWN, 2, "n2 is down");
        emit(EventKind.SERVER_UP, 2, "n2 is up");
        emit(EventKind.SERVER_DOWN, 3, "n3 is down");

        assertThat(digest(digests)).contains("n1 is down", "n1 is up").doesNotContain("n2", "n3");
        cluster.advance(Duration.ofMinutes(10));
        assertThat(digest(digests)).contains("n3 is down").doesNotContain("n2");
    }

    @Test
    void laterSilenceDoesNotSuppressEarlierEvents() throws DeliveryLogException {
        DigestScheduler digests = digests();
        emit(EventKind.STANDBY_CLONE, 2, "n2 was copied");
        silence("*");

        assertThat(digest(digests)).contains("n2 was copied");
    }
}
