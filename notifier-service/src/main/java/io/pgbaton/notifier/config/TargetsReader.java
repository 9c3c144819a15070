package io.pgbaton.notifier.config;

import io.pgbaton.notifier.config.section.EndpointReader;
import io.pgbaton.notifier.config.section.InvalidSubscriptions;
import io.pgbaton.notifier.config.section.KnownKey;
import io.pgbaton.notifier.config.section.Section;
import io.pgbaton.notifier.delivery.Target;
import io.pgbaton.notifier.endpoint.Endpoint;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Parses a `to` section. The type of each receiver is determined by its identifying key.
record TargetsReader(List<EndpointReader> channels) {

    /// Returns the receiver IDs and adds the receivers to `endpoints`.
    List<Target> read(Section to, Map<Target, Endpoint> endpoints) throws InvalidSubscriptions {
        Set<Target> targets = new LinkedHashSet<>();
        for (Section each : to.each()) {
            for (Endpoint endpoint : endpoints(each)) {
                Target target = endpoint.target();
                Endpoint known = endpoints.putIfAbsent(target, endpoint);
                if (known != null && !known.equals(endpoint)) {
                    throw each.wrong("\"" + target.name() + "\" is already the name of a " + target.kind()
                            + " receiver with a different address or secret");
                }
                targets.add(target);
            }
        }
        if (targets.isEmpty()) {
            throw to.wrong("at least one of " + names() + " is required");
        }
        return List.copyOf(targets);
    }

    private List<Endpoint> endpoints(Section section) throws InvalidSubscriptions {
        Set<String> keys = new TreeSet<>();
        for (EndpointReader channel : channels) {
            if (section.at(Channels.nameOf(channel)).isThere()) {
                section.allowOnly(channel.keys());
                return channel.read(section);
            }
            channel.keys().stream().map(KnownKey::name).forEach(keys::add);
        }
        section.allowOnly(keys);
        throw section.wrong("one of " + names() + " is required");
    }

    private String names() {
        return channels.stream().map(Channels::nameOf).sorted().collect(Collectors.joining(", "));
    }
}
