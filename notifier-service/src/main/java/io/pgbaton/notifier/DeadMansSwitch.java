package io.pgbaton.notifier;

import io.pgbaton.notifier.config.Subscriptions;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.httpclient.HttpAddress;
import io.pgbaton.notifier.httpclient.HttpSender;
import io.pgbaton.notifier.httpclient.PostRequest;
import java.time.Instant;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Calls the `heartbeat` URL periodically while the notifier is ready. The service behind it alerts when the
/// calls stop.
final class DeadMansSwitch {

    private static final Logger LOG = LoggerFactory.getLogger(DeadMansSwitch.class);

    private final Supplier<Subscriptions> subscriptions;
    private final HttpSender http;
    private final BooleanSupplier ready;
    private Instant lastSent = Instant.EPOCH;

    DeadMansSwitch(Supplier<Subscriptions> subscriptions, HttpSender http, BooleanSupplier ready) {
        this.subscriptions = subscriptions;
        this.http = http;
        this.ready = ready;
    }

    void sendIfDue(Instant now) {
        subscriptions
                .get()
                .heartbeat()
                .filter(heartbeat -> !now.isBefore(lastSent.plus(heartbeat.interval())) && ready.getAsBoolean())
                .ifPresent(heartbeat -> {
                    lastSent = now;
                    Thread.ofVirtual().name("heartbeat").start(() -> send(heartbeat.address()));
                });
    }

    private void send(HttpAddress address) {
        try {
            if (http.send(PostRequest.json(address, Map.of("status", "up")))
                    instanceof AttemptOutcome.Undelivered failure) {
                LOG.warn(
                        "Failed to send the heartbeat to {}: {}",
                        address,
                        subscriptions.get().masker().masked(failure.reply()));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
