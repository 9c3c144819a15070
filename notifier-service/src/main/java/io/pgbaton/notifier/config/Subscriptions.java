package io.pgbaton.notifier.config;

import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.receiver.DeliveryTransport;
import io.pgbaton.notifier.receiver.ReceiverRegistry;
import io.pgbaton.notifier.receiver.SecretMasker;
import io.pgbaton.notifier.route.Glob;
import io.pgbaton.notifier.route.Routing;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/// A validated subscription configuration: the routes and the receivers.
///
/// @param acknowledgedFailovers clusters in which acknowledging a lost-primary incident also acknowledges the
///   failover
/// @param masker masks the secrets that the configuration references
/// @param shared the API-managed subscriptions
public record Subscriptions(
        Routing routing,
        ReceiverRegistry directory,
        List<Glob> acknowledgedFailovers,
        SecretMasker masker,
        ManagedSubscriptions shared,
        Optional<HeartbeatConfig> heartbeat) {

    public Subscriptions {
        acknowledgedFailovers = List.copyOf(acknowledgedFailovers);
    }

    String summary() {
        int fromRest = shared.subscriptions().size();
        return routing.subscriptions().size() + " subscriptions"
                + (fromRest == 0 ? "" : " (" + fromRest + " API-managed, edition " + shared.edition() + ")")
                + ", "
                + directory.endpoints().size() + " receivers";
    }

    /// Makes one attempt to deliver a batch to a single receiver. Secrets are masked in the outcome.
    public AttemptOutcome deliver(List<Delivery> all, DeliveryTransport transport) throws InterruptedException {
        return masker.masked(directory.deliver(all, transport));
    }

    /// Makes one delivery attempt. Secrets are masked in the outcome.
    public AttemptOutcome deliver(Delivery delivery, DeliveryTransport transport) throws InterruptedException {
        return masker.masked(directory.deliver(delivery, transport));
    }

    /// Starts a non-blocking attempt, or returns empty if the receiver does not support it.
    public Optional<CompletionStage<AttemptOutcome>> deliverAsync(Delivery delivery, DeliveryTransport transport) {
        return directory
                .of(delivery.target())
                .flatMap(endpoint -> endpoint.deliverAsync(delivery, transport))
                .map(pending -> pending.thenApply(masker::masked));
    }
}
