package io.pgbaton.agent.clone;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.id.Timeline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Runs Barman on this host, with a local or mounted catalog, as the user that runs PostgreSQL (its `barman_user`).
record Barman(String server, Optional<Path> file) implements BackupTool {

    /// The suffix of the copies that Barman keeps of the files it changes.
    private static final String ORIGINAL_SUFFIX = ".origin";

    private static final Pattern SYSTEM_ID = Pattern.compile("System Id\\s*: (\\d+)");

    @Override
    public String program() {
        return "barman";
    }

    @Override
    public String description() {
        return "server " + server;
    }

    @Override
    public Backup latest(CommandRunner runner) throws IOException {
        JsonNode output = ToolOutput.json(runner.run(command("-f", "json", "show-backup", server, "latest")));
        JsonNode backup = output.path(server);
        if (!backup.has("backup_id")) {
            throw new IOException(output.path("_ERROR").path(0).asText("Barman returned no backup information"));
        }
        if (!backup.path("status").asText().equals("DONE")) {
            throw new IOException("backup " + backup.path("backup_id").asText() + " is "
                    + backup.path("status").asText());
        }
        JsonNode base = backup.path("base_backup_information");
        return new Backup(
                backup.path("backup_id").asText(),
                systemId(backup, runner),
                new Backup.End(
                        new Timeline(base.path("timeline").asLong(1)), Lsn.parse(ToolOutput.text(base, "end_lsn"))),
                restoredBytes(backup, base),
                ToolOutput.tablespaces(backup.path("tablespaces"), "location"));
    }

    /// Older versions of Barman print the system identifier only in their text output.
    private Optional<SystemId> systemId(JsonNode backup, CommandRunner runner) throws IOException {
        if (backup.hasNonNull("system_id")) {
            return Optional.of(new SystemId(backup.path("system_id").asText()));
        }
        Matcher line = SYSTEM_ID.matcher(runner.run(
                command("show-backup", server, backup.path("backup_id").asText())));
        return line.find() ? Optional.of(new SystemId(line.group(1))) : Optional.empty();
    }

    /// Barman 3.11 replaced `disk_usage_bytes` with `backup_size_bytes`, which is too small for an incremental
    /// or compressed backup. Only backups taken by 3.11 or later have `cluster_size_bytes`.
    private static long restoredBytes(JsonNode backup, JsonNode base) {
        long stored = base.path("backup_size_bytes")
                .asLong(base.path("disk_usage_bytes").asLong());
        return backup.path("cluster_size_bytes").asLong(stored);
    }

    @Override
    public Optional<List<String>> verifyCommandLine(Backup backup) {
        return Optional.of(command("verify-backup", server, backup.label()));
    }

    /// Restores no WAL. The server fetches what it needs.
    @Override
    public List<String> restoreCommandLine(Backup backup, Path into, Map<Path, Path> tablespaces, boolean createLinks) {
        List<String> command = command("recover", "--standby-mode", "--get-wal");
        for (Backup.Tablespace tablespace : backup.tablespaces()) {
            Path mapped = tablespaces.get(tablespace.location());
            if (mapped != null) {
                command.addAll(List.of("--tablespace", tablespace.name() + ":" + mapped));
            }
        }
        command.addAll(List.of(server, backup.label(), into.toString()));
        return command;
    }

    /// Restores the original configuration. Barman disables `archive_command` and fetches WAL through sudo,
    /// but a standby must archive like the primary once it is promoted.
    @Override
    public void revertSettings(Path restored) throws IOException {
        for (String name : List.of("postgresql.conf", "postgresql.auto.conf")) {
            Path original = restored.resolve(name + ORIGINAL_SUFFIX);
            if (Files.exists(original)) {
                Files.move(original, restored.resolve(name), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        Files.deleteIfExists(restored.resolve(".barman-recover.info"));
    }

    @Override
    public String restoreCommand(Path dataDirectory) {
        return String.join(" ", command("get-wal", server)) + " %f > \"%p\"";
    }

    private List<String> command(String... arguments) {
        List<String> command = new ArrayList<>(List.of(program()));
        file.ifPresent(path -> command.addAll(List.of("-c", path.toString())));
        command.addAll(List.of(arguments));
        return command;
    }
}
