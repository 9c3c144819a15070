package io.pgbaton.notifier.endpoint;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.Target;
import io.pgbaton.notifier.incident.Notice;
import io.pgbaton.notifier.post.HttpAddress;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// The configured receivers by ID. A receiver is looked up on each attempt, so a changed address or secret applies
/// to queued deliveries, and secrets are never stored with a delivery.
public record EndpointDirectory(Map<Target, Endpoint> endpoints, Optional<Smtp> smtp, Optional<URI> page) {

    public EndpointDirectory {
        endpoints = Map.copyOf(endpoints);
    }

    public Optional<Endpoint> of(Target target) {
        return Optional.ofNullable(endpoints.get(target));
    }

    /// Returns the rate limits of automated receivers.
    public Map<Target, Integer> perSecond() {
        Map<Target, Integer> rates = new HashMap<>();
        endpoints.forEach((target, endpoint) -> {
            if (endpoint.perSecond() > 0 && !target.isForPeople()) {
                rates.put(target, endpoint.perSecond());
            }
        });
        return rates;
    }

    /// Returns the remote addresses that are used without TLS.
    public List<String> unprotected() {
        Stream<String> posted = endpoints.values().stream()
                .filter(HttpEndpoint.class::isInstance)
                .map(endpoint -> ((HttpEndpoint) endpoint).address())
                .filter(address -> "http".equalsIgnoreCase(address.url().getScheme())
                        && !isHere(address.url().getHost()))
                .map(HttpAddress::toString);
        Stream<String> mailed = smtp
                .map(Smtp::server)
                .filter(server -> server.tls() == Smtp.Tls.DISABLED && !isHere(server.host()))
                .map(server -> "smtp://" + server.host())
                .stream();
        return Stream.concat(posted, mailed).distinct().sorted().toList();
    }

    private static boolean isHere(String host) {
        return host.matches("localhost|127\\.[0-9.]+|\\[?::1]?");
    }

    /// Returns the link to a cluster in the web UI.
    public Optional<URI> link(ClusterId cluster) {
        return Transport.link(page, cluster);
    }

    /// Makes one delivery attempt.
    public AttemptOutcome deliver(Delivery delivery, Transport transport) throws InterruptedException {
        Optional<Endpoint> endpoint = of(delivery.target());
        if (endpoint.isEmpty()) {
            return new AttemptOutcome.Refused("the receiver was removed from the subscriptions");
        }
        return endpoint.get().deliver(delivery, transport.as(this));
    }

    /// Makes one attempt to deliver a batch to a receiver that supports batches.
    public AttemptOutcome deliver(List<Delivery> all, Transport transport) throws InterruptedException {
        Target target = all.getFirst().target();
        return endpoints.get(target) instanceof BatchEndpoint endpoint
                ? endpoint.deliver(all, transport.as(this))
                : new AttemptOutcome.Refused("the receiver was removed from the subscriptions");
    }

    /// Re-sends the matching open incidents to every receiver whose alerts expire.
    public void remind(Function<Target, List<Notice>> open, Transport transport) throws InterruptedException {
        for (Endpoint endpoint : endpoints.values()) {
            if (endpoint instanceof Forgetful forgetful) {
                forgetful.remind(open.apply(endpoint.target()), transport.as(this));
            }
        }
    }
}
