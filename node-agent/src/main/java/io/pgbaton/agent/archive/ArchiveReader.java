package io.pgbaton.agent.archive;

import io.pgbaton.agent.clone.BackupTool;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.Jdbc;
import io.pgbaton.agent.postgres.LocalPostgres;
import io.pgbaton.agent.postgres.PostgresPrograms;
import io.pgbaton.agent.postgres.SettingOverrideRules;
import io.pgbaton.agent.postgres.ShellWords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads files from the WAL archive with the server's `restore_command`, or else with the configured backup tool.
/// Finds nothing if there is neither.
public final class ArchiveReader {

    private static final Logger LOG = LoggerFactory.getLogger(ArchiveReader.class);
    private static final Pattern PLACEHOLDER = Pattern.compile("%[fpr%]");
    private static final String DOWNLOAD = "pg_wal/RECOVERYHISTORY.pgbaton";

    private final ServerContext server;
    private final String command;
    private final Path download;

    public ArchiveReader(ServerContext server, Connection connection) throws SQLException {
        this.server = server;
        this.command = restoreCommand(server, connection);
        this.download = server.directory().path().resolve(DOWNLOAD);
    }

    private static String restoreCommand(ServerContext server, Connection connection) throws SQLException {
        String configured = SettingOverrideRules.unfiltered(Jdbc.setting(connection, "restore_command"));
        return configured.isBlank()
                ? server.replication()
                        .cloning()
                        .backups()
                        .map(backups -> BackupTool.of(backups)
                                .restoreCommand(server.directory().path()))
                        .orElse("")
                : configured;
    }

    /// Returns the content of a small file, or empty if the archive does not supply it in time.
    public Optional<byte[]> read(String name, Duration timeout) throws IOException {
        try {
            return fetch(name, timeout) ? Optional.of(Files.readAllBytes(download)) : Optional.empty();
        } finally {
            Files.deleteIfExists(download);
        }
    }

    /// Whether the archive has an identical copy of this file in `pg_wal`.
    boolean hasCopyOf(String name, Duration timeout) throws IOException {
        try {
            return fetch(name, timeout)
                    && Files.mismatch(download, server.directory().wal().resolve(name)) < 0;
        } finally {
            Files.deleteIfExists(download);
        }
    }

    private boolean fetch(String name, Duration timeout) throws IOException {
        if (command.isBlank()) {
            return false;
        }
        // A command that timed out may have written the file later.
        Files.deleteIfExists(download);
        String expanded = PLACEHOLDER.matcher(command).replaceAll(match -> switch (match.group()) {
            case "%f" -> name;
            case "%p" -> DOWNLOAD;
            case "%r" -> "0".repeat(24);
            default -> "%";
        });
        String script = "cd " + ShellWords.quoted(server.directory().path().toString()) + " || exit\n" + expanded;
        PostgresPrograms.Result result =
                LocalPostgres.programs(server.config()).run(List.of("/bin/sh", "-c", script), timeout);
        if (result.status() < 0) {
            LOG.warn("Failed to check whether {} is in the archive: {}", name, result.lastLine());
        }
        return result.succeeded() && Files.exists(download) && Files.size(download) > 0;
    }
}
