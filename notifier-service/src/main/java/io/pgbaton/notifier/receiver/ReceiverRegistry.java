package io.pgbaton.notifier.receiver;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.httpclient.HttpAddress;
import io.pgbaton.notifier.incident.Notice;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// The configured receivers by ID. A receiver is looked up on each attempt, so a changed address or secret applies
/// to queued deliveries, and secrets are never stored with a delivery.
public record ReceiverRegistry(
        Map<ReceiverId, NotificationReceiver> endpoints, Optional<SmtpConfig> smtp, Optional<URI> page) {

    public ReceiverRegistry {
        endpoints = Map.copyOf(endpoints);
    }

    public Optional<NotificationReceiver> of(ReceiverId target) {
        return Optional.ofNullable(endpoints.get(target));
    }

    /// Returns the rate limits of automated receivers.
    public Map<ReceiverId, Integer> perSecond() {
        Map<ReceiverId, Integer> rates = new HashMap<>();
        endpoints.forEach((target, receiver) -> {
            if (receiver.perSecond() > 0 && !target.isHumanFacing()) {
                rates.put(target, receiver.perSecond());
            }
        });
        return rates;
    }

    /// Returns the remote addresses that are used without TLS.
    public List<String> unencrypted() {
        Stream<String> posted = endpoints.values().stream()
                .filter(HttpReceiver.class::isInstance)
                .map(receiver -> ((HttpReceiver) receiver).address())
                .filter(address -> "http".equalsIgnoreCase(address.url().getScheme()) && !isLoopback(address.host()))
                .map(HttpAddress::toString);
        Stream<String> mailed = smtp
                .map(SmtpConfig::server)
                .filter(server -> server.tls() == SmtpConfig.Tls.DISABLED && !isLoopback(server.host()))
                .map(server -> "smtp://" + server.host())
                .stream();
        return Stream.concat(posted, mailed).distinct().sorted().toList();
    }

    private static boolean isLoopback(String host) {
        return host.matches("localhost|127\\.[0-9.]+|\\[?::1]?");
    }

    /// Returns the link to a cluster in the web UI.
    public Optional<URI> link(ClusterId cluster) {
        return DeliveryTransport.link(page, cluster);
    }

    /// Makes one delivery attempt.
    public AttemptOutcome deliver(Delivery delivery, DeliveryTransport transport) throws InterruptedException {
        Optional<NotificationReceiver> receiver = of(delivery.target());
        if (receiver.isEmpty()) {
            return new AttemptOutcome.Refused("the receiver was removed from the subscriptions");
        }
        return receiver.get().deliver(delivery, transport.configuredBy(this));
    }

    /// Makes one attempt to deliver a batch to a receiver that supports batches.
    public AttemptOutcome deliver(List<Delivery> all, DeliveryTransport transport) throws InterruptedException {
        ReceiverId target = all.getFirst().target();
        return endpoints.get(target) instanceof BatchReceiver receiver
                ? receiver.deliver(all, transport.configuredBy(this))
                : new AttemptOutcome.Refused("the receiver was removed from the subscriptions");
    }

    /// Re-sends the matching open incidents to every receiver whose alerts expire.
    public void resend(Function<ReceiverId, List<Notice>> open, DeliveryTransport transport)
            throws InterruptedException {
        for (NotificationReceiver receiver : endpoints.values()) {
            if (receiver instanceof ExpiringAlertReceiver expiring) {
                expiring.resend(open.apply(receiver.target()), transport.configuredBy(this));
            }
        }
    }
}
