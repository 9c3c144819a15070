package io.pgbaton.notifier.endpoint;

import io.pgbaton.notifier.incident.Notice;
import java.util.List;

/// A receiver that resolves an alert unless it is re-sent periodically.
public interface Forgetful extends Endpoint {

    /// Sends all `open` alerts once. A failure is covered by the next resend.
    void remind(List<Notice> open, Transport transport) throws InterruptedException;
}
