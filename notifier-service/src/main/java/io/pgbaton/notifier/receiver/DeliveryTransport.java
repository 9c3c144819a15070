package io.pgbaton.notifier.receiver;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.notifier.httpclient.HttpSender;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;

/// Resources shared by all attempts: the timeout, the wall clock, the HTTP and Kafka clients, and the current SMTP
/// settings and web UI URL.
public record DeliveryTransport(
        Duration timeout, Clock clock, Clients clients, Optional<SmtpConfig> smtp, Optional<URI> page) {

    public record Clients(HttpSender http, RecordWriter records) {}

    public static DeliveryTransport of(Duration timeout, Clock clock, Clients clients) {
        return new DeliveryTransport(timeout, clock, clients, Optional.empty(), Optional.empty());
    }

    DeliveryTransport configuredBy(ReceiverRegistry directory) {
        return new DeliveryTransport(timeout, clock, clients, directory.smtp(), directory.page());
    }

    /// Returns the link to a cluster in the web UI, or empty if `page` is not configured.
    public Optional<URI> link(ClusterId cluster) {
        return link(page, cluster);
    }

    static Optional<URI> link(Optional<URI> page, ClusterId cluster) {
        return page.map(base -> URI.create(base.toString().replaceFirst("/+$", "")
                + (cluster.equals(ClusterId.FLEET) ? "/" : "/clusters/" + cluster)));
    }
}
