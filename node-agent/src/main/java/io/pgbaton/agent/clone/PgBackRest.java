package io.pgbaton.agent.clone;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.postgres.ShellWords;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.id.Timeline;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Runs pgBackRest on this host. The repository can be local or remote.
record PgBackRest(String stanza, Optional<Path> file) implements BackupTool {

    private static final int TIMELINE_DIGITS = 8;

    @Override
    public String program() {
        return "pgbackrest";
    }

    @Override
    public String description() {
        return "stanza " + stanza;
    }

    @Override
    public Backup latest(CommandRunner runner) throws IOException {
        JsonNode all = info(runner, List.of());
        String label = lastBackup(all).path("label").asText();
        // pgBackRest lists tablespaces only when a backup is selected by label.
        JsonNode one = info(runner, List.of("--set=" + label));
        JsonNode backup = lastBackup(one);
        Backup.End end = new Backup.End(
                new Timeline(Long.parseLong(
                        ToolOutput.text(backup.path("archive"), "stop").substring(0, TIMELINE_DIGITS), 16)),
                Lsn.parse(ToolOutput.text(backup.path("lsn"), "stop")));
        return new Backup(
                label,
                systemId(one, backup),
                end,
                backup.path("info").path("size").asLong(),
                ToolOutput.tablespaces(backup.path("tablespace"), "destination"));
    }

    /// Returns the backup's system identifier. After an upgrade, a stanza has more than one. Each
    /// repository numbers them separately.
    private static Optional<SystemId> systemId(JsonNode stanza, JsonNode backup) {
        JsonNode database = backup.path("database");
        for (JsonNode entry : stanza.path("db")) {
            if (entry.path("id").equals(database.path("id"))
                    && entry.path("repo-key").equals(database.path("repo-key"))
                    && entry.has("system-id")) {
                return Optional.of(new SystemId(entry.path("system-id").asText()));
            }
        }
        return Optional.empty();
    }

    private JsonNode info(CommandRunner runner, List<String> options) throws IOException {
        List<String> command = command("info", "--output=json");
        command.addAll(options);
        return ToolOutput.json(runner.run(command)).path(0);
    }

    /// The backups of all repositories are listed oldest first. The stanza's status is an error as soon as one
    /// repository is empty or unavailable, so it only explains an empty list.
    private static JsonNode lastBackup(JsonNode stanza) throws IOException {
        JsonNode backups = stanza.path("backup");
        if (!backups.isEmpty()) {
            return backups.get(backups.size() - 1);
        }
        List<String> reasons = new ArrayList<>();
        for (JsonNode repository : stanza.path("repo")) {
            reasons.add("repo" + repository.path("key").asText() + ": "
                    + repository
                            .path("status")
                            .path("message")
                            .asText()
                            .lines()
                            .findFirst()
                            .orElse(""));
        }
        throw new IOException(
                reasons.isEmpty()
                        ? stanza.path("status").path("message").asText("pgBackRest returned no stanza information")
                        : String.join(", ", reasons));
    }

    @Override
    public Optional<List<String>> verifyCommandLine(Backup backup) {
        // pgBackRest verifies each file's checksum during the restore.
        return Optional.empty();
    }

    @Override
    public List<String> restoreCommandLine(Backup backup, Path into, Map<Path, Path> tablespaces, boolean createLinks) {
        List<String> options =
                new ArrayList<>(List.of("--set=" + backup.label(), "--pg1-path=" + into, "--type=standby"));
        if (!createLinks) {
            options.addAll(List.of("--no-link-all", "--reset-link-map"));
        }
        for (Backup.Tablespace tablespace : backup.tablespaces()) {
            Path mapped = tablespaces.get(tablespace.location());
            if (mapped != null) {
                options.add("--tablespace-map=" + tablespace.name() + "=" + mapped);
            }
        }
        return command("restore", options.toArray(String[]::new));
    }

    /// Removes pgBackRest's `restore_command`, which names the staging directory instead of the data
    /// directory.
    @Override
    public void revertSettings(Path restored) throws IOException {
        new DataDirectory(restored).autoConf().remove("restore_command");
    }

    @Override
    public String restoreCommand(Path dataDirectory) {
        return String.join(" ", command("archive-get", "--pg1-path=" + escapeForRestoreCommand(dataDirectory)))
                + " %f \"%p\"";
    }

    /// Quotes a path for the shell and escapes percent signs, which PostgreSQL would expand.
    private static String escapeForRestoreCommand(Path path) {
        return ShellWords.quoted(path.toString()).replace("%", "%%");
    }

    private List<String> command(String verb, String... options) {
        List<String> command = new ArrayList<>(List.of(program()));
        file.ifPresent(path -> command.add("--config=" + path));
        command.add("--stanza=" + stanza);
        command.addAll(List.of(options));
        command.add(verb);
        return command;
    }
}
