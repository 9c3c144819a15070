package io.pgbaton.agent.settings;

import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.InheritedSettings;
import io.pgbaton.agent.postgres.SessionSupplier;
import io.pgbaton.agent.postgres.SettingOverride;
import io.pgbaton.agent.postgres.SettingOverrideRules;
import io.pgbaton.agent.report.Events;
import java.io.IOException;
import java.nio.file.attribute.FileTime;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Overrides harmful inherited settings before each start, and whenever the configuration changes while the
/// server runs. The files are then also correct if something else starts the server. Each override is reported
/// once.
final class InheritedSettingsRepair {

    private static final long RETRY_NANOS = Duration.ofSeconds(30).toNanos();

    private final ServerContext server;
    private final Events events;
    private final InheritedSettings inherited;
    private @Nullable FileTime lastChecked;
    private String lastReload = "";
    private long retryAt = System.nanoTime();

    InheritedSettingsRepair(ServerContext server, Events events) {
        this.server = server;
        this.events = events;
        this.inherited = server.files();
    }

    /// Returns why the server must not be started, or empty if its configuration is correct.
    Optional<String> beforeStart() throws IOException {
        Optional<String> conflict = inherited.dataDirectoryMismatch();
        if (conflict.isEmpty()) {
            report(inherited.beforeStart());
        }
        return conflict;
    }

    /// Checks a running server through an existing session. Every election modifies the file, and a new login with
    /// TLS and SCRAM would be the slowest step of the election.
    ///
    /// @param generation changes with each reload; null during a change of primary, which reloads often
    void check(SessionSupplier session, @Nullable String generation) throws IOException, SQLException {
        FileTime lastModified = server.directory().autoConf().lastModified();
        if (System.nanoTime() - retryAt < 0) {
            return;
        }
        try {
            if (lastModified.equals(lastChecked)) {
                checkAfterReload(generation);
                return;
            }
            // Both calls read the file. In this order, a value that is set between them is also reported.
            Map<String, String> settings = inherited.missingSettings();
            List<SettingOverride> found = inherited.whileRunning(session.borrow());
            found.forEach(setting -> settings.put(setting.name(), setting.set()));
            if (!settings.isEmpty()) {
                server.postgres().configure(settings);
                report(found);
            }
            // Store the time from before the check, so that any later write, including ours, triggers another
            // check.
            lastChecked = lastModified;
        } catch (SQLException e) {
            retryAt = System.nanoTime() + RETRY_NANOS;
            throw e;
        }
    }

    /// An edit of `postgresql.conf` leaves `postgresql.auto.conf` unchanged, but is followed by a reload.
    private void checkAfterReload(@Nullable String reload) throws SQLException, IOException {
        if (reload == null || reload.equals(lastReload)) {
            return;
        }
        Optional<String> edited = inherited.editedRestoreCommand();
        if (edited.filter(String::isEmpty).isPresent()) {
            server.postgres().reset(SettingOverrideRules.RESTORE);
        } else if (edited.isPresent()) {
            server.postgres().configure(Map.of(SettingOverrideRules.RESTORE, edited.get()));
        }
        lastReload = reload;
        lastChecked = null;
    }

    private void report(List<SettingOverride> overruled) {
        overruled.forEach(setting -> AppliedSettings.report(events, setting.name(), setting.message()));
    }
}
