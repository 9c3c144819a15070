package io.pgbaton.agent.failover;

import io.pgbaton.agent.action.ServerContext;
import io.pgbaton.agent.clone.BackupTool;
import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.postgres.LocalPostgres;
import io.pgbaton.agent.postgres.PostgresPrograms;
import io.pgbaton.agent.postgres.SettingOverrideRules;
import io.pgbaton.agent.postgres.SettingQuery;
import io.pgbaton.agent.postgres.ShellWords;
import io.pgbaton.agent.postgres.TimelinePlaceholders;
import io.pgbaton.agent.state.DurableFiles;
import io.pgbaton.contracts.id.Timeline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes one promotion skip the timeline IDs that other servers have used in the archive (rule A2). PostgreSQL cannot
/// see them, because the agent hides the archive's history files from a standby.
final class ArchivedTimelines {

    private static final Logger LOG = LoggerFactory.getLogger(ArchivedTimelines.class);

    /// Clients are waiting. A reused ID is reported by the archiver and can be repaired.
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private static final Pattern PLACEHOLDER = Pattern.compile("%[fpr%]");
    private static final String DOWNLOAD = "pg_wal/RECOVERYHISTORY.pgbaton";

    private final ServerContext server;
    private final TimelinePlaceholders placeholders;
    private final Map<Timeline, byte[]> found = new HashMap<>();

    ArchivedTimelines(ServerContext server) {
        this.server = server;
        this.placeholders = new TimelinePlaceholders(server.directory());
    }

    /// Reserves the archive's timelines above `current`. Like PostgreSQL, it stops at the first free ID.
    void reserve(Connection connection, Timeline current) throws SQLException, IOException {
        String command = restoreCommand(connection);
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        for (long id = current.value() + 1; !command.isBlank(); id++) {
            Timeline timeline = new Timeline(id);
            if (Files.exists(placeholders.fileOf(timeline))) {
                continue;
            }
            Optional<byte[]> history = fetch(command, timeline, Duration.ofNanos(deadline - System.nanoTime()));
            if (history.isEmpty()) {
                return;
            }
            LOG.info("Skipping timeline {}, which is already in the archive", timeline);
            found.put(timeline, history.get());
            placeholders.add(timeline);
        }
    }

    private String restoreCommand(Connection connection) throws SQLException {
        String configured = SettingOverrideRules.unfiltered(SettingQuery.current(connection, "restore_command"));
        return configured.isBlank()
                ? server.config()
                        .server()
                        .replication()
                        .cloning()
                        .backups()
                        .map(backups -> BackupTool.of(backups)
                                .restoreCommand(server.directory().path()))
                        .orElse("")
                : configured;
    }

    private Optional<byte[]> fetch(String command, Timeline timeline, Duration timeout) throws IOException {
        String expanded = PLACEHOLDER.matcher(command).replaceAll(match -> switch (match.group()) {
            case "%f" -> DataDirectory.historyFile(timeline);
            case "%p" -> DOWNLOAD;
            case "%r" -> "0".repeat(24);
            default -> "%";
        });
        Path data = server.directory().path();
        Path download = data.resolve(DOWNLOAD);
        try {
            PostgresPrograms.Result result = LocalPostgres.programs(server.config())
                    .run(
                            List.of(
                                    "/bin/sh",
                                    "-c",
                                    "cd " + ShellWords.quoted(data.toString()) + " || exit\n" + expanded),
                            timeout);
            if (result.status() < 0) {
                LOG.warn("Failed to check whether timeline {} is in the archive: {}", timeline, result.lastLine());
            }
            return result.succeeded() && Files.exists(download) && Files.size(download) > 0
                    ? Optional.of(Files.readAllBytes(download))
                    : Optional.empty();
        } finally {
            Files.deleteIfExists(download);
        }
    }

    /// Called after the promotion. Standbys request every history file up to the new timeline, and archive them if
    /// `archive_mode` is `always`, so the files must match the archive.
    void install() throws IOException {
        for (Map.Entry<Timeline, byte[]> history : found.entrySet()) {
            DurableFiles.replace(placeholders.fileOf(history.getKey()), history.getValue());
        }
        found.clear();
    }

    /// Called when the attempt has ended, successfully or not.
    void release() throws IOException {
        if (!found.isEmpty()) {
            placeholders.removeUnused();
            found.keySet().removeIf(timeline -> !Files.exists(placeholders.fileOf(timeline)));
        }
    }
}
