package io.pgbaton.agent.settings;

import io.pgbaton.agent.decide.SettingPlan;
import io.pgbaton.agent.health.Observation;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.report.Events;
import io.pgbaton.agent.state.DurableFiles;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.text.PrintableText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Records in the data directory which cluster it belongs to. A copy that is given to another cluster, such as a
/// staging system, is detached from the original before it starts.
final class ClusterMarker {

    private final ServerContext server;
    private final Events events;
    private final Path file;
    private boolean verified;

    ClusterMarker(ServerContext server, Events events) {
        this.server = server;
        this.events = events;
        this.file = server.directory().path().resolve("pgbaton.cluster");
    }

    /// Writes the marker only once the cluster has a primary, so that an adoption can be undone.
    void check(Observation observation, ClusterView view) throws IOException, SQLException {
        if (verified && observation.state() == ServerState.RUNNING) {
            return;
        }
        String own = view.cluster().name();
        String found = Files.exists(file) ? Files.readString(file).strip() : "";
        boolean foreign = !found.isEmpty() && !found.equals(own);
        if (foreign) {
            detach(found);
        }
        if (foreign || (found.isEmpty() && view.primary().isPresent())) {
            DurableFiles.replace(file, own + "\n");
        }
        verified = !found.isEmpty();
    }

    private void detach(String original) throws IOException, SQLException {
        Map<String, String> settings = new HashMap<>();
        for (String name : List.of(
                "primary_conninfo", "primary_slot_name", "synchronous_standby_names", SettingPlan.SYNCHRONIZED_SLOTS)) {
            server.directory()
                    .autoConf()
                    .get(name)
                    .filter(value -> !value.isEmpty())
                    .ifPresent(_ -> settings.put(name, ""));
        }
        server.postgres().configure(settings);
        new AppliedSettings(server, events, AppliedSettings.SOURCE).forget();
        String details = "The data directory is a copy from cluster " + PrintableText.of(original)
                + ", and was detached from its nodes. Before you register it as a primary, change archive_command and restore_command and disable its subscriptions.";
        AppliedSettings.report(events, "primary_conninfo", details);
    }
}
