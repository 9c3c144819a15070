package io.pgbaton.notifier.config.section;

import io.pgbaton.notifier.receiver.NotificationReceiver;
import java.util.List;

/// Parses the entries of one receiver type under `to`.
public interface ReceiverReader {

    /// Returns the allowed keys. The first key is required and identifies the receiver type.
    List<KeyDefinition> keys();

    /// Parses one entry, which may define several receivers.
    List<NotificationReceiver> read(ConfigNode to) throws InvalidSubscriptionsException;
}
