package io.pgbaton.notifier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.fleet.junit.RealKafka;
import io.pgbaton.fleet.junit.RealPostgres;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.postgres.PostgresServer;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeMultipart;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests batch webhooks and email digests.
@RealKafka
@RealPostgres
@Tag("integration")
class BatchAndDigestTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int CLUSTERS = 100;

    private final String fleet = "t" + UUID.randomUUID().toString().substring(0, 8);
    private final ReceivingHook hook = new ReceivingHook();
    private final ReceivingMailbox mailbox = new ReceivingMailbox();

    @TempDir
    private Path directory;

    private RunningNotifier notifier;

    @BeforeEach
    void start(KafkaBroker broker, PostgresServer postgres) {
        notifier = new RunningNotifier(broker, postgres.jdbcUrl(), directory, """
                page: https://pgbaton.example.com
                smtp: {host: 127.0.0.1, port: %d, tls: disabled, from: pgbaton@example.com}
                subscriptions:
                  - name: program
                    match: {clusters: "%s*", events: agent_start}
                    to:
                      webhook: "%s"
                      name: "batch-%s"
                      secret: ${env:HOOK_SECRET}
                      format: batch
                      allow-private: true
                  - name: summary
                    match: {clusters: "%s*", events: "standby_*"}
                    digest: 5s
                    to: {email: "%s@example.com"}
                """.formatted(
                                mailbox.port(), fleet, hook.url(), fleet, fleet, fleet))
                .start();
        await().atMost(TIMEOUT).until(notifier::isReady);
        await().atMost(TIMEOUT).until(() -> notifier.metric("notifier.log.available") == 1);
    }

    @AfterEach
    void stop() {
        notifier.close();
        hook.close();
        mailbox.close();
    }

    @Test
    void batchesManyEventsIntoFewRequests() {
        ClusterEvent[] events = IntStream.range(0, CLUSTERS)
                .mapToObj(i -> Events.of(EventKind.AGENT_START, fleet + "-" + i, "agent started"))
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

    @Test
    void sendsDigestWithEventListAndLink() throws Exception {
        notifier.publish(
                Events.of(EventKind.STANDBY_FOLLOW, fleet + "-a", "n3 streams from n2"),
                Events.of(EventKind.STANDBY_REGISTER, fleet + "-a", "n4 joined"),
                Events.of(EventKind.STANDBY_CLONE, fleet + "-b", "a backup was taken"));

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
