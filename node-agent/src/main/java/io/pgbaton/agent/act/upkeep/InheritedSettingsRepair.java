package io.pgbaton.agent.act.upkeep;

import io.pgbaton.agent.act.context.ClusterContext;
import io.pgbaton.agent.act.context.ServerContext;
import io.pgbaton.agent.inherited.InheritedSettings;
import io.pgbaton.agent.inherited.OverruledSetting;
import io.pgbaton.agent.postgres.LocalPostgres;
import io.pgbaton.agent.report.Events;
import io.pgbaton.contracts.EventKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Overrides harmful inherited settings before each start, and whenever `postgresql.auto.conf` changes while the
/// server runs. The files are then also correct if something else starts the server. Each override is reported
/// once.
public final class InheritedSettingsRepair {

    private static final Logger LOG = LoggerFactory.getLogger(InheritedSettingsRepair.class);
    private static final long AGAIN_NANOS = Duration.ofSeconds(30).toNanos();

    private final ServerContext server;
    private final ClusterContext cluster;
    private final InheritedSettings overruling;
    private @Nullable FileTime lookedAt;
    private long failedAt;
    private String failure = "";

    public InheritedSettingsRepair(ServerContext server, ClusterContext cluster) {
        this.server = server;
        this.cluster = cluster;
        this.overruling =
                new InheritedSettings(server.config(), server.directory(), LocalPostgres.programs(server.config()));
    }

    /// Returns why the server must not be started, or empty if its configuration is correct.
    public Optional<String> beforeStart() throws IOException {
        Optional<String> another = overruling.anotherPlace();
        if (another.isEmpty()) {
            tell(overruling.beforeStart());
        }
        return another;
    }

    /// Supplies an open connection that the caller must not close.
    @FunctionalInterface
    public interface Kept {
        Connection lend() throws SQLException;
    }

    /// Checks a running server through an existing session. Every election modifies the file, and a new login with
    /// TLS and SCRAM would be the slowest step of the election.
    void look(Kept session) throws IOException {
        FileTime changed = changed();
        boolean wait = !failure.isEmpty() && System.nanoTime() - failedAt < AGAIN_NANOS;
        if (changed.equals(lookedAt) || wait) {
            return;
        }
        try {
            List<OverruledSetting> found = overruling.whileRunning(session.lend());
            Map<String, String> settings = overruling.lacking();
            found.forEach(one -> settings.put(one.name(), one.set()));
            if (!settings.isEmpty()) {
                server.postgres().configure(settings);
                tell(found);
            }
            // Store the time from before the check, so that any later write, including ours, triggers another
            // check.
            lookedAt = changed;
            failure = "";
        } catch (SQLException e) {
            failedAt = System.nanoTime();
            String why = ServerContext.oneLine(e);
            if (!why.equals(failure)) {
                failure = why;
                LOG.warn("Failed to override inherited PostgreSQL settings: {}", why);
            }
        }
    }

    private FileTime changed() throws IOException {
        Path file = server.directory().path().resolve("postgresql.auto.conf");
        return Files.exists(file) ? Files.getLastModifiedTime(file) : FileTime.fromMillis(0);
    }

    private void tell(List<OverruledSetting> overruled) {
        for (OverruledSetting one : overruled) {
            LOG.warn("{}", one.words());
            cluster.events()
                    .announce(
                            EventKind.SETTING_OVERRULED, Events.Said.well(one.words(), Map.of("setting", one.name())));
        }
    }
}
