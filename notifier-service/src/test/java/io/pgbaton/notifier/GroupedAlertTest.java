package io.pgbaton.notifier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.notifier.incident.IncidentKey;
import jakarta.mail.internet.MimeMultipart;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

/// Tests that simultaneous alerts of many clusters are grouped.
@Tag("notifier")
class GroupedAlertTest extends NotifierTestBase {

    private ClusterEvent[] all(int clusters, EventKind kind) {
        return IntStream.range(0, clusters)
                .mapToObj(i -> Events.of(kind, cluster + "-" + i, "test details"))
                .toArray(ClusterEvent[]::new);
    }

    private List<String> groupedAlertActions() {
        return hook.received().stream()
                .map(request -> json(request.body()))
                .filter(alert -> alert.path("dedup_key").asText().equals(IncidentKey.MANY.text()))
                .map(alert -> alert.path("event_action").asText())
                .toList();
    }

    private static JsonNode json(String text) {
        try {
            return JsonCodec.mapper().readTree(text);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(text, e);
        }
    }

    @ConcurrentTest
    void nextNotifierResolvesGroupedAlert() {
        notifier.environment("ROUTING_KEY", "0123456789abcdef0123456789abcdef");
        start("""
                subscriptions:
                  - name: oncall
                    match: {clusters: "$CLUSTER-*"}
                    to: {pagerduty: "${env:ROUTING_KEY}", name: pager, url: "$HOOK", allow-private: true}
                """);
        notifier.publish(all(8, EventKind.FAILOVER_STARTED));
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(groupedAlertActions()).contains("trigger"));

        restart();
        notifier.publish(all(8, EventKind.FAILOVER_PROMOTE));

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(groupedAlertActions()).endsWith("resolve"));
    }

    @ConcurrentTest
    @Tag("features")
    void groupsSimultaneousAlertsAndLogsEveryDelivery() throws Exception {
        start("""
                page: https://pgbaton.example.com
                subscriptions:
                  - name: dba
                    match: {clusters: "$CLUSTER-*", severity: WARNING}
                    to: {email: dba@example.com}
                """);
        int clusters = 200;
        notifier.publish(all(clusters, EventKind.FAILOVER_STARTED));

        awaitLogged(clusters, "target_kind = 'mail' AND state = 'delivered'");
        assertThat(subjects())
                .hasSize(2)
                .last()
                .asString()
                .satisfies(folded -> assertThat(folded.replaceAll("\\R ", " "))
                        .contains("MANY INCIDENTS: 199 clusters: the cluster has lost its primary (199)"));
        MimeMultipart parts = (MimeMultipart) mailbox.messages().getLast().getContent();
        assertThat(String.valueOf(parts.getBodyPart(0).getContent()))
                .contains(cluster + "-17", cluster + "-199", "View in pgbaton: https://pgbaton.example.com/");
    }
}
