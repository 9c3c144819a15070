package io.pgbaton.agent.settings;

import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.AutoConf;
import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.report.Events;
import io.pgbaton.contracts.EventKind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Records the values that the agent has applied, so that it recognizes a manual change, even one made while no agent
/// was running. The record has digests, because a value can contain a password.
public final class AppliedSettings {

    public static final String SOURCE = "source-settings";

    private static final Logger LOG = LoggerFactory.getLogger(AppliedSettings.class);

    private final DataDirectory directory;
    private final Events events;
    private final AutoConf record;

    /// `name` is the file in the state directory.
    public AppliedSettings(ServerContext server, Events events, String name) {
        this.directory = server.directory();
        this.events = events;
        this.record = new AutoConf(server.state().path().resolve(name));
    }

    public boolean has(String name) {
        return record.get(name).isPresent();
    }

    /// Returns the settings to write: those that `found` lacks, and those whose last change may not have been loaded.
    public Map<String, String> outstanding(Map<String, String> wanted, Map<String, String> found) {
        Map<String, String> known = record.values();
        Map<String, String> changes = new TreeMap<>(wanted);
        changes.entrySet()
                .removeIf(entry -> entry.getValue().equals(found.get(entry.getKey()))
                        && known.getOrDefault(entry.getKey(), digest(entry.getValue()))
                                .equals(digest(entry.getValue())));
        return changes;
    }

    /// Records that `wanted` has replaced `found`, and reports each value that the agent had applied before.
    public void applied(Map<String, String> wanted, Map<String, String> found) {
        Map<String, String> known = record.values();
        Map<String, String> digests = new TreeMap<>();
        wanted.forEach((name, value) -> {
            digests.put(name, digest(value));
            if (digest(value).equals(known.get(name))
                    && !value.equals(found.get(name))
                    && !directory.isUnstartedBackup()) {
                reportReverted(events, name);
            }
        });
        try {
            if (!digests.equals(known)) {
                record.change(digests, List.copyOf(known.keySet()));
            }
        } catch (IOException e) {
            // A full disk must not prevent a start.
            LOG.debug("Failed to record the applied settings: {}", ServerContext.oneLine(e));
        }
    }

    /// Called when the agent itself has changed the values in another way.
    public void forget() {
        applied(Map.of(), Map.of());
    }

    static void reportReverted(Events events, String name) {
        report(events, name, "Reverted a manual change of " + name + ", which pgbaton manages on this node");
    }

    /// Logs and emits that the agent has overruled a setting.
    public static void report(Events events, String name, String details) {
        LOG.warn("{}", details);
        events.emit(EventKind.SETTING_OVERRULED, Events.Content.succeeded(details, Map.of("setting", name)));
    }

    private static String digest(String value) {
        return UUID.nameUUIDFromBytes(value.getBytes(StandardCharsets.UTF_8)).toString();
    }
}
