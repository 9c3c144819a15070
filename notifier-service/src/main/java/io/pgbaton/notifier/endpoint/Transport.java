package io.pgbaton.notifier.endpoint;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.notifier.post.HttpSender;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;

/// Resources shared by all attempts: the timeout, the wall clock, the HTTP and Kafka clients, and the current SMTP
/// settings and web UI URL.
public record Transport(Duration patience, Clock clock, Ways ways, Optional<Smtp> smtp, Optional<URI> page) {

    public record Ways(HttpSender http, RecordWriter records) {}

    public static Transport of(Duration patience, Clock clock, Ways ways) {
        return new Transport(patience, clock, ways, Optional.empty(), Optional.empty());
    }

    Transport as(EndpointDirectory directory) {
        return new Transport(patience, clock, ways, directory.smtp(), directory.page());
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
