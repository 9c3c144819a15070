package io.pgbaton.notifier.config.section;

import io.pgbaton.notifier.endpoint.Endpoint;
import java.util.List;

/// Parses the entries of one receiver type under `to`.
public interface EndpointReader {

    /// Returns the allowed keys. The first key is required and identifies the receiver type.
    List<KnownKey> keys();

    /// Parses one entry, which may define several receivers.
    List<Endpoint> read(Section to) throws InvalidSubscriptions;
}
