package io.pgbaton.notifier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.json.JsonCodec;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeMultipart;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

/// Tests batch webhooks and email digests.
@Tag("notifier")
class BatchAndDigestTest extends NotifierTestBase {
    private static final int CLUSTERS = 100;

    @BeforeEach
    void startNotifier() {
        start("""
                page: https://pgbaton.example.com
                subscriptions:
                  - name: program
                    match: {clusters: "$CLUSTER-*", events: agent_start}
                    to: {webhook: "$HOOK", name: batch, secret: "${env:HOOK_SECRET}", format: batch, allow-private: true}
                  - name: summary
                    match: {clusters: "$CLUSTER-*", events: "standby_*"}
                    digest: 5s
                    to: {email: dba@example.com}
                """);
    }

    @ConcurrentTest
    void batchesManyEventsIntoFewRequests() {
        ClusterEvent[] events = IntStream.range(0, CLUSTERS)
                .mapToObj(i -> Events.of(EventKind.AGENT_START, cluster + "-" + i, "agent started"))
                .toArray(ClusterEvent[]::new);
        notifier.publish(events);

        Set<String> expected = Arrays.stream(events).map(ClusterEvent::id).collect(Collectors.toSet());
        await().atMost(TIMEOUT).until(() -> received().containsAll(expected));
        assertThat(received()).as("each once").hasSize(CLUSTERS);
        assertThat(hook.received())
                .hasSizeLessThan(CLUSTERS / 4)
                .allMatch(request -> request.isSignedWith(ReceivingHook.SECRET))
                .allMatch(request -> request.contentType().startsWith("application/cloudevents-batch+json"));
    }

    private List<String> received() {
        List<String> ids = new ArrayList<>();
        for (ReceivingHook.Received request : hook.received()) {
            try {
                JsonCodec.mapper()
                        .readTree(request.body())
                        .forEach(each -> ids.add(each.path("id").asText()));
            } catch (JsonProcessingException e) {
                throw new IllegalStateException(e);
            }
        }
        return ids;
    }

    @ConcurrentTest
    void sendsDigestWithEventListAndLink() throws Exception {
        notifier.publish(
                Events.of(EventKind.STANDBY_FOLLOW, cluster + "-a", "n3 streams from n2"),
                Events.of(EventKind.STANDBY_REGISTER, cluster + "-a", "n4 joined"),
                Events.of(EventKind.STANDBY_CLONE, cluster + "-b", "a backup was taken"));

        await().atMost(TIMEOUT).until(() -> text().contains("a backup was taken"));
        assertThat(mailbox.messages()).hasSizeLessThan(3);
        assertThat(text()).contains("n3 streams from n2", "n4 joined", "View in pgbaton: https://pgbaton.example.com/");
    }

    private String text() throws Exception {
        StringBuilder text = new StringBuilder();
        for (MimeMessage mail : mailbox.messages()) {
            text.append(((MimeMultipart) mail.getContent()).getBodyPart(0).getContent());
        }
        return text.toString();
    }
}
