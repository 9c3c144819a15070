package io.pgbaton.notifier.paging;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.notifier.config.SharedSubscriptions;
import io.pgbaton.notifier.config.Subscriptions;
import io.pgbaton.notifier.delivery.Target;
import io.pgbaton.notifier.deliverylog.LogUnavailable;
import io.pgbaton.notifier.endpoint.EndpointDirectory;
import io.pgbaton.notifier.endpoint.KnownSecrets;
import io.pgbaton.notifier.incidentlog.SilenceTable;
import io.pgbaton.notifier.matching.Glob;
import io.pgbaton.notifier.route.Match;
import io.pgbaton.notifier.route.Routing;
import io.pgbaton.notifier.route.Silence;
import io.pgbaton.notifier.route.Subscription;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Tests that a silence applies to when an event occurs, not to when its digest is sent.
class SilencedDigestTest extends OneClusterCase {

    private Digests digests() {
        Subscription once = new Subscription(
                cluster.name,
                Match.EVERYTHING,
                List.of(Target.mail(cluster.name)),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(Duration.ofMinutes(1)));
        cluster.routing = new Routing(List.of(once));
        Subscriptions subscriptions = new Subscriptions(
                cluster.routing,
                new EndpointDirectory(Map.of(), Optional.empty(), Optional.empty()),
                List.of(),
                new KnownSecrets(),
                SharedSubscriptions.NONE);
        return new Digests(cluster.database, cluster.log, () -> subscriptions);
    }

    /// Creates a ten-minute silence far in the future, so that it does not affect other tests.
    private void silence(String clusters) throws LogUnavailable {
        cluster.passes(Duration.ofDays(400));
        Silence silence = new Silence(
                cluster.name,
                new Silence.Scope(new Glob(clusters), Glob.ANY, false),
                cluster.now,
                cluster.now.plus(Duration.ofMinutes(10)),
                new Silence.Because("alice", "new disks"));
        new SilenceTable(cluster.database).save(List.of(silence));
        cluster.silences.look(cluster.now);
    }

    private void happens(EventKind kind, int node, String details) {
        cluster.happens(cluster.event(kind, node, details, Map.of()));
    }

    private String digest(Digests digests) {
        cluster.passes(Duration.ofMinutes(1));
        digests.look(cluster.now);
        cluster.tellWhatIsDue();
        return cluster.told.stream()
                .flatMap(each -> each.event().outcome().data().values().stream())
                .collect(Collectors.joining(" "));
    }

    @Test
    void listsSilencedIncidentOnlyIfItPredatesOrOutlastsSilence() throws LogUnavailable {
        Digests digests = digests();
        happens(EventKind.SERVER_DOWN, 1, "n1 is down");
        silence(cluster.name);
        happens(EventKind.SERVER_UP, 1, "n1 is up");
        happens(EventKind.STANDBY_CLONE, 2, "n2 was copied");
        happens(EventKind.SERVER_DOWN, 2, "n2 is down");
        happens(EventKind.SERVER_UP, 2, "n2 is up");
        happens(EventKind.SERVER_DOWN, 3, "n3 is down");

        assertThat(digest(digests)).contains("n1 is down", "n1 is up").doesNotContain("n2", "n3");
        cluster.passes(Duration.ofMinutes(10));
        assertThat(digest(digests)).contains("n3 is down").doesNotContain("n2");
    }

    @Test
    void laterSilenceDoesNotSuppressEarlierEvents() throws LogUnavailable {
        Digests digests = digests();
        happens(EventKind.STANDBY_CLONE, 2, "n2 was copied");
        silence("*");

        assertThat(digest(digests)).contains("n2 was copied");
    }
}
