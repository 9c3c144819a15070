package io.pgbaton.notifier.config;

import io.pgbaton.notifier.config.section.ConfigNode;
import io.pgbaton.notifier.config.section.InvalidSubscriptionsException;
import io.pgbaton.notifier.config.section.KeyDefinition;
import io.pgbaton.notifier.config.section.ReceiverReader;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.receiver.NotificationReceiver;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Parses a `to` section. The type of each receiver is determined by its identifying key.
record ReceiverListReader(List<ReceiverReader> readers) {

    /// Returns the receiver IDs and adds the receivers to `endpoints`.
    List<ReceiverId> read(ConfigNode to, Map<ReceiverId, NotificationReceiver> endpoints)
            throws InvalidSubscriptionsException {
        Set<ReceiverId> targets = new LinkedHashSet<>();
        for (ConfigNode each : to.elements()) {
            for (NotificationReceiver endpoint : endpoints(each)) {
                ReceiverId target = endpoint.target();
                NotificationReceiver existing = endpoints.putIfAbsent(target, endpoint);
                if (existing != null && !existing.equals(endpoint)) {
                    throw each.invalid("\"" + target.name() + "\" is already the name of a " + target.kind()
                            + " receiver with a different address or secret");
                }
                targets.add(target);
            }
        }
        if (targets.isEmpty()) {
            throw to.invalid("at least one of " + names() + " is required");
        }
        return List.copyOf(targets);
    }

    private List<NotificationReceiver> endpoints(ConfigNode section) throws InvalidSubscriptionsException {
        Set<String> keys = new TreeSet<>();
        for (ReceiverReader reader : readers) {
            if (section.at(ReceiverTypes.nameOf(reader)).isPresent()) {
                section.allowOnly(reader.keys());
                return reader.read(section);
            }
            reader.keys().stream().map(KeyDefinition::name).forEach(keys::add);
        }
        section.allowOnly(keys);
        throw section.invalid("one of " + names() + " is required");
    }

    private String names() {
        return readers.stream().map(ReceiverTypes::nameOf).sorted().collect(Collectors.joining(", "));
    }
}
