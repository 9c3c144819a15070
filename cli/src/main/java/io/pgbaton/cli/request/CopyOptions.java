package io.pgbaton.cli.request;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.contracts.request.CloneOptions;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options shared by `standby clone` and `node reinit`.
public final class CopyOptions {
    @Option(
            names = {"-c", "--fast-checkpoint"},
            description = "Request an immediate checkpoint, regardless of pg_basebackup_options")
    private boolean fastCheckpoint;

    @Option(names = "--verify-backup", description = "Verify the copy's checksums before starting it")
    private boolean verify;

    @Option(
            names = "--from",
            paramLabel = "TOOL",
            description =
                    "Tool to clone with: pg_basebackup, pgbackrest, barman or command (default: the backup tool or clone_command configured in the node's agent.conf, otherwise pg_basebackup)")
    private @Nullable String from;

    @Option(names = "--without-barman", description = "Same as --from pg_basebackup")
    private boolean withoutBarman;

    @Option(
            names = "--copy-external-config-files",
            arity = "0..1",
            fallbackValue = "samepath",
            paramLabel = "PLACE",
            description =
                    "Also copy configuration files outside the data directory, to the same path (samepath, the default) or into the data directory (pgdata)")
    private @Nullable String externalFiles;

    public CloneOptions resolve() {
        return new CloneOptions(fastCheckpoint ? true : null, verify ? true : null, externalFilesDestination(), tool());
    }

    private CloneOptions.@Nullable Tool tool() {
        if (withoutBarman && from != null && !from.equals("pg_basebackup")) {
            throw CommandFailed.badConfig("--without-barman and --from " + from + " cannot be used together");
        }
        if (from == null) {
            return withoutBarman ? CloneOptions.Tool.PG_BASEBACKUP : null;
        }
        return Stream.of(CloneOptions.Tool.values())
                .filter(tool -> tool.program().equals(from))
                .findFirst()
                .orElseThrow(() -> CommandFailed.badConfig(
                        "--from " + from + ": expected pg_basebackup, pgbackrest, barman or command"));
    }

    private CloneOptions.@Nullable ExternalFiles externalFilesDestination() {
        return switch (externalFiles) {
            case null -> null;
            case "samepath" -> CloneOptions.ExternalFiles.SAMEPATH;
            case "pgdata" -> CloneOptions.ExternalFiles.PGDATA;
            default ->
                throw CommandFailed.badConfig(
                        "--copy-external-config-files " + externalFiles + ": expected samepath or pgdata");
        };
    }
}
