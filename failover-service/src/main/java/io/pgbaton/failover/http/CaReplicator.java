package io.pgbaton.failover.http;

import io.pgbaton.authority.CaDirectory;
import io.pgbaton.authority.CaMerge;
import io.pgbaton.credentials.ControlHosts;
import io.pgbaton.credentials.CredentialsException;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.renewal.CaCopy;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps this control host's copy of the CA up to date by polling the other control hosts. Not thread-safe.
final class CaReplicator {

    private static final Logger LOG = LoggerFactory.getLogger(CaReplicator.class);

    /// What a host may change depends on its role, so everything is compared again when the list changes.
    private record Source(String host, ControlHosts list) {}

    private final CaDirectory directory;
    private final LiveCredentials own;
    private final InstantSource clock;
    private final Map<Source, Map<String, String>> versions = new HashMap<>();
    private final Set<String> failing = new HashSet<>();

    CaReplicator(CaDirectory directory, LiveCredentials own, InstantSource clock) {
        this.directory = directory;
        this.own = own;
        this.clock = clock;
    }

    void poll() {
        ControlHosts.in(directory.path()).readIfValid().ifPresent(list -> {
            versions.keySet().removeIf(source -> !source.list().equals(list));
            String self = directory.localHost().readIfValid().orElse("");
            list.names().stream().filter(host -> !host.equals(self)).forEach(host -> copyFrom(new Source(host, list)));
        });
    }

    private void copyFrom(Source source) {
        Map<String, String> known = versions.computeIfAbsent(source, _ -> new HashMap<>());
        try {
            CaCopy copy = CaCopy.fetch(source.host(), new CaCopy.Versions(known), own, clock.instant());
            new CaMerge(directory, clock).apply(source.host(), copy);
            if (copy.refusal() != null) {
                throw new CredentialsException(copy.refusal());
            }
            copy.parts().forEach(part -> known.put(part.key(), part.version()));
            if (failing.remove(source.host())) {
                LOG.info("Copying the CA from {} again", source.host());
            }
        } catch (RuntimeException e) {
            if (failing.add(source.host())) {
                LOG.warn("Failed to copy the CA from {}; will retry: {}", source.host(), e.getMessage());
            }
        }
    }
}
