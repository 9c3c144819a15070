package io.pgbaton.notifier.receiver;

import io.pgbaton.notifier.incident.Notice;
import java.util.List;

/// A receiver that resolves an alert unless it is re-sent periodically.
public interface ExpiringAlertReceiver extends NotificationReceiver {

    /// Sends all `open` alerts once. A failure is covered by the next resend.
    void resend(List<Notice> open, DeliveryTransport transport) throws InterruptedException;
}
