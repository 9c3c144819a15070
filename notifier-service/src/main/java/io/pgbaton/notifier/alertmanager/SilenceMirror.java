package io.pgbaton.notifier.alertmanager;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.notifier.deliverylog.LogUnavailable;
import io.pgbaton.notifier.endpoint.Endpoint;
import io.pgbaton.notifier.endpoint.EndpointDirectory;
import io.pgbaton.notifier.incidentlog.SilenceTable;
import io.pgbaton.notifier.post.HttpDialogue;
import io.pgbaton.notifier.route.Silence;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Periodically synchronizes silences with each Alertmanager. Every instance runs it; the changes are idempotent.
public final class SilenceMirror implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SilenceMirror.class);
    private static final Duration REMEMBERED = Duration.ofDays(1);

    private final Supplier<EndpointDirectory> directory;
    private final SilenceTable silences;
    private final HttpDialogue http;
    private final AtomicBoolean underWay = new AtomicBoolean();

    public SilenceMirror(Supplier<EndpointDirectory> directory, SilenceTable silences, Duration patience) {
        this.directory = directory;
        this.silences = silences;
        this.http = new HttpDialogue(patience);
    }

    /// Starts a synchronization in the background unless one is already running.
    public void begin() {
        if (underWay.compareAndSet(false, true)) {
            Thread.ofVirtual().name("silences").start(this::exchange);
        }
    }

    private void exchange() {
        // Replicas gossip silences to each other, so each silence is created on one replica only.
        Set<String> created = new HashSet<>();
        try {
            for (Endpoint endpoint : directory.get().endpoints().values()) {
                if (endpoint instanceof Alertmanager replica && replica.sharesSilences()) {
                    exchange(replica, created);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (LogUnavailable e) {
            // The delivery log reports the outage. No silence is expired while the local state is unknown.
            LOG.debug("Skipping silence synchronization: {}", e.getMessage());
        } finally {
            underWay.set(false);
        }
    }

    private void exchange(Alertmanager replica, Set<String> created) throws InterruptedException, LogUnavailable {
        Optional<List<SharedSilence>> there = list(replica);
        if (there.isEmpty()) {
            return;
        }
        Instant now = Instant.now();
        SilenceExchange exchange =
                new SilenceExchange(silences.made(now.minus(REMEMBERED)), there.get(), replica.labels());
        for (SilenceExchange.Change change : exchange.changes(now)) {
            switch (change) {
                case SilenceExchange.Create(Silence silence) -> {
                    if (created.add(silence.id())) {
                        String body =
                                new String(JsonCodec.write(SharedSilence.written(silence)), StandardCharsets.UTF_8);
                        complain(replica, http.ask("POST", replica.api("silences"), body));
                    }
                }
                case SilenceExchange.Expire(String id) ->
                    complain(replica, http.ask("DELETE", replica.api("silence/" + id), ""));
                case SilenceExchange.Adopt(Silence silence) -> silences.save(List.of(silence));
                case SilenceExchange.End(String id) -> silences.end(id, now);
            }
        }
    }

    /// Returns empty if the request fails. An outage is already reported through failed deliveries.
    private Optional<List<SharedSilence>> list(Alertmanager replica) throws InterruptedException {
        HttpDialogue.Reply reply = http.ask("GET", replica.api("silences"), "");
        if (!reply.isGood()) {
            return Optional.empty();
        }
        try {
            List<SharedSilence> silences = new ArrayList<>();
            for (JsonNode each : JsonCodec.mapper().readTree(reply.text())) {
                silences.add(SharedSilence.read(each));
            }
            return Optional.of(silences);
        } catch (JsonProcessingException | DateTimeException e) {
            LOG.warn("Failed to parse the list of silences from {}", replica.target());
            return Optional.empty();
        }
    }

    private static void complain(Alertmanager replica, HttpDialogue.Reply reply) {
        if (!reply.isGood()) {
            LOG.warn("Failed to update a silence in {}: {} {}", replica.target(), reply.status(), reply.text());
        }
    }

    @Override
    public void close() {
        http.close();
    }
}
