package io.pgbaton.notifier.config;

import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.endpoint.EndpointDirectory;
import io.pgbaton.notifier.endpoint.KnownSecrets;
import io.pgbaton.notifier.endpoint.Transport;
import io.pgbaton.notifier.matching.Glob;
import io.pgbaton.notifier.route.Routing;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/// A subscriptions file that was read and found right: who hears of what, and how each is reached.
///
/// @param acknowledgedFailovers the clusters in which who takes a lost primary on also acknowledges the
///     failover
/// @param confidential what it refers to, and nobody may see
/// @param shared those among them that were made through REST
public record Subscriptions(
        Routing routing,
        EndpointDirectory directory,
        List<Glob> acknowledgedFailovers,
        KnownSecrets confidential,
        SharedSubscriptions shared) {

    public Subscriptions {
        acknowledgedFailovers = List.copyOf(acknowledgedFailovers);
    }

    String inWords() {
        int fromRest = shared.subscriptions().size();
        return routing.subscriptions().size() + " subscriptions"
                + (fromRest == 0 ? "" : " (" + fromRest + " made through REST, edition " + shared.edition() + ")")
                + ", "
                + directory.endpoints().size() + " receivers";
    }

    /// The same for several to one target.
    public AttemptOutcome deliver(List<Delivery> all, Transport transport) throws InterruptedException {
        return confidential.masked(directory.deliver(all, transport));
    }

    /// Makes one attempt. No secret comes back with the answer.
    public AttemptOutcome deliver(Delivery delivery, Transport transport) throws InterruptedException {
        return confidential.masked(directory.deliver(delivery, transport));
    }

    /// Begins one, where that needs no waiting.
    public Optional<CompletionStage<AttemptOutcome>> begin(Delivery delivery, Transport transport) {
        return directory
                .of(delivery.target())
                .flatMap(endpoint -> endpoint.begin(delivery, transport))
                .map(begun -> begun.thenApply(confidential::masked));
    }
}
