package io.pgbaton.notifier.receiver.alertmanager;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.notifier.deliverylog.DeliveryLogException;
import io.pgbaton.notifier.httpclient.HttpSender;
import io.pgbaton.notifier.httpclient.PostRequest;
import io.pgbaton.notifier.incidentlog.SilenceTable;
import io.pgbaton.notifier.receiver.NotificationReceiver;
import io.pgbaton.notifier.receiver.ReceiverRegistry;
import io.pgbaton.notifier.receiver.SecretMasker;
import io.pgbaton.notifier.route.Silence;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Periodically synchronizes silences with each Alertmanager. Every instance runs it; the changes are idempotent.
public final class SilenceSynchronizer {

    private static final Logger LOG = LoggerFactory.getLogger(SilenceSynchronizer.class);
    private static final Duration EXPIRED_RETENTION = Duration.ofDays(1);

    private final Supplier<ReceiverRegistry> directory;
    private final SilenceTable silences;
    private final HttpSender http;
    private final SecretMasker masker;
    private final AtomicBoolean running = new AtomicBoolean();

    public SilenceSynchronizer(
            Supplier<ReceiverRegistry> directory, SilenceTable silences, HttpSender http, SecretMasker masker) {
        this.masker = masker;
        this.directory = directory;
        this.silences = silences;
        this.http = http;
    }

    /// Starts a synchronization in the background unless one is already running.
    public void synchronizeAsync() {
        if (running.compareAndSet(false, true)) {
            Thread.ofVirtual().name("silences").start(this::exchange);
        }
    }

    private void exchange() {
        // Replicas gossip silences to each other, so each silence is created on one replica only.
        Set<String> created = new HashSet<>();
        try {
            for (NotificationReceiver endpoint : directory.get().endpoints().values()) {
                if (endpoint instanceof Alertmanager replica && replica.sharesSilences()) {
                    exchange(replica, created);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (DeliveryLogException e) {
            // The delivery log reports the outage. No silence is expired while the local state is unknown.
            LOG.debug("Skipping silence synchronization: {}", e.getMessage());
        } finally {
            running.set(false);
        }
    }

    private void exchange(Alertmanager replica, Set<String> created) throws InterruptedException, DeliveryLogException {
        Optional<List<AlertmanagerSilence>> remote = list(replica);
        if (remote.isEmpty()) {
            return;
        }
        Instant now = Instant.now();
        SilenceDiff exchange = new SilenceDiff(
                silences.listUserCreated(now.minus(EXPIRED_RETENTION)),
                silences.endedEarly(now.minus(EXPIRED_RETENTION)),
                remote.get(),
                replica.labels());
        for (SilenceDiff.Change change : exchange.changes(now)) {
            switch (change) {
                case SilenceDiff.Create(Silence silence) -> {
                    if (created.add(silence.id())) {
                        update(
                                replica,
                                "POST",
                                PostRequest.json(
                                        replica.api("silences"),
                                        AlertmanagerSilence.toRequest(silence, replica.labels())));
                    }
                }
                case SilenceDiff.Expire(String id) ->
                    update(replica, "DELETE", new PostRequest(replica.api("silence/" + id), Map.of(), ""));
                case SilenceDiff.Import(Silence silence) -> silences.save(List.of(silence));
                case SilenceDiff.End(String id) -> silences.expire(id, now);
            }
        }
    }

    /// Returns empty if the request fails. An outage is already reported through failed deliveries.
    private Optional<List<AlertmanagerSilence>> list(Alertmanager replica) throws InterruptedException {
        try {
            String body = http.call("GET", new PostRequest(replica.api("silences"), Map.of(), ""));
            List<AlertmanagerSilence> silences = new ArrayList<>();
            for (JsonNode each : JsonCodec.mapper().readTree(body)) {
                silences.add(AlertmanagerSilence.read(each));
            }
            return Optional.of(silences);
        } catch (JsonProcessingException | DateTimeException e) {
            LOG.warn("Failed to parse the list of silences from {}", replica.target());
            return Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private void update(Alertmanager replica, String method, PostRequest request) throws InterruptedException {
        try {
            http.call(method, request);
        } catch (IOException e) {
            LOG.warn(
                    "Failed to update a silence in {}: {}",
                    replica.target(),
                    masker.masked(String.valueOf(e.getMessage())));
        }
    }
}
