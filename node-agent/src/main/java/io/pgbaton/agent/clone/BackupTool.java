package io.pgbaton.agent.clone;

import io.pgbaton.agent.config.AgentConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// An external backup tool: its commands and the cleanup that it needs.
public sealed interface BackupTool permits PgBackRest, Barman {

    /// Returns the name of the executable.
    String program();

    /// Describes the backup set for messages, such as `stanza orders`.
    String description();

    /// Returns the latest backup. An exception carries the tool's error message.
    Backup latest(CommandRunner runner) throws IOException;

    /// Returns the command that verifies a backup before a restore, or empty if the restore verifies it.
    Optional<List<String>> verifyCommandLine(Backup backup);

    /// Returns the command that restores a backup into an empty directory as a standby. Without `createLinks`, it
    /// writes only there and to the tablespaces, regardless of the link options in the tool's configuration.
    List<String> restoreCommandLine(Backup backup, Path into, Map<Path, Path> tablespaces, boolean createLinks);

    /// Reverts the tool's changes to the server's settings.
    void revertSettings(Path restored) throws IOException;

    /// Returns the `restore_command` for a server in `dataDirectory`. It does not switch to another user.
    String restoreCommand(Path dataDirectory);

    /// Runs a command and returns its output, regardless of the exit status.
    interface CommandRunner {
        String run(List<String> command) throws IOException;
    }

    static BackupTool of(AgentConfig.Backups backups) {
        return switch (backups.tool()) {
            case PGBACKREST -> new PgBackRest(backups.name(), backups.file());
            case BARMAN -> new Barman(backups.name(), backups.file());
            case PG_BASEBACKUP, COMMAND ->
                throw new IllegalArgumentException(backups.tool().program() + " has no backup repository");
        };
    }
}
