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
        String label = last(all.path("backup"), "no backup").path("label").asText();
        // pgBackRest lists tablespaces only when a backup is selected by label.
        JsonNode one = info(runner, List.of("--set=" + label));
        JsonNode backup = last(one.path("backup"), "no backup " + label);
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

    /// Returns the backup's system identifier. After an upgrade, a stanza has more than one.
    private static Optional<SystemId> systemId(JsonNode stanza, JsonNode backup) {
        long database = backup.path("database").path("id").asLong();
        for (JsonNode entry : stanza.path("db")) {
            if (entry.path("id").asLong() == database && entry.has("system-id")) {
                return Optional.of(new SystemId(entry.path("system-id").asText()));
            }
        }
        return Optional.empty();
    }

    private JsonNode info(CommandRunner runner, List<String> options) throws IOException {
        List<String> command = command("info", "--output=json");
        command.addAll(options);
        JsonNode info = ToolOutput.json(runner.run(command)).path(0);
        JsonNode status = info.path("status");
        if (status.path("code").asInt(-1) != 0) {
            throw new IOException(status.path("message").asText("pgBackRest returned no stanza information"));
        }
        return info;
    }

    private static JsonNode last(JsonNode backups, String errorMessage) throws IOException {
        if (backups.isEmpty()) {
            throw new IOException(errorMessage);
        }
        return backups.get(backups.size() - 1);
    }

    @Override
    public Optional<List<String>> verifyCommandLine(Backup backup) {
        // pgBackRest verifies each file's checksum during the restore.
        return Optional.empty();
    }

    @Override
    public List<String> restoreCommandLine(Backup backup, Path into, Map<Path, Path> tablespaces) {
        List<String> options =
                new ArrayList<>(List.of("--set=" + backup.label(), "--pg1-path=" + into, "--type=standby"));
        for (Backup.Tablespace tablespace : backup.tablespaces()) {
            Path mapped = tablespaces.get(tablespace.location());
            if (mapped != null) {
                options.add("--tablespace-map=" + tablespace.name() + "=" + mapped);
            }
        }
        return command("restore", options.toArray(String[]::new));
    }

    /// Removes pgBackRest's `restore_command`, which names the staging directory instead of the data directory.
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
