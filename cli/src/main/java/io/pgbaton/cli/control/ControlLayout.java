package io.pgbaton.cli.control;

import io.pgbaton.authority.CaDirectory;
import io.pgbaton.cli.host.HostFiles;
import io.pgbaton.cli.setup.InstalledPostgres;
import io.pgbaton.credentials.JsonFile;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// What all control hosts of a fleet have in common.
///
/// @param kafkaCluster the cluster ID of the embedded Kafka, if it is used
/// @param historyMajor the PostgreSQL version of the local history database, if it is used
record ControlLayout(
        ControlSettings settings,
        @Nullable String kafkaCluster,
        @Nullable Integer historyMajor) {

    static JsonFile<ControlLayout> in(CaDirectory authority) {
        return new JsonFile<>(authority.controlLayout(), ControlLayout.class);
    }

    static ControlLayout ofThisHost(ControlSettings settings) {
        return new ControlLayout(
                settings,
                settings.kafka() == null
                        ? HostFiles.readProperties(LocalBroker.FILE).get("cluster.id")
                        : null,
                settings.history() == null
                        ? Integer.valueOf(HistoryServer.installed().postgres().major())
                        : null);
    }

    Optional<HistoryServer> history(@Nullable Path bindir) {
        return Optional.ofNullable(historyMajor)
                .map(major -> new HistoryServer(InstalledPostgres.find(bindir, Optional.of(major))));
    }
}
