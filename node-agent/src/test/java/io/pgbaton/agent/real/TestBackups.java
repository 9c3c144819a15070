package io.pgbaton.agent.real;

import io.pgbaton.contracts.request.CloneOptions.Tool;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.OsUser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// Backups of one server, taken with the real backup tool and stored next to the data directory.
record TestBackups(PostgresServer server, Tool tool, Path directory) {

    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    static boolean isInstalled() {
        return Stream.of("pgbackrest", "barman", "rsync")
                .allMatch(program -> Stream.of(System.getenv("PATH").split(":"))
                        .anyMatch(directory -> Files.isExecutable(Path.of(directory, program))));
    }

    /// Prepares backups for a server that has not started yet, so that all of its WAL is archived.
    static TestBackups prepare(PostgresServer server, Tool tool, String... barmanSettings) throws IOException {
        server.binaries().assumeBackupTools();
        Path directory = server.dataDirectory().resolveSibling("backups");
        TestBackups backups = new TestBackups(server, tool, directory);
        Files.createDirectories(directory.resolve("barman/orders/incoming"));
        Files.writeString(backups.file(), tool == Tool.BARMAN ? backups.barman(barmanSettings) : backups.pgBackRest());
        OsUser.forServers().own(directory);
        return backups;
    }

    Path file() {
        return directory.resolve(tool.program() + ".conf");
    }

    String archiveCommand() {
        return tool == Tool.BARMAN
                ? "cp %p " + directory + "/barman/orders/incoming/%f"
                : "pgbackrest --config=" + file() + " --stanza=orders archive-push %p";
    }

    /// Returns the lines for agent.conf.
    String[] settings(String name) {
        return tool == Tool.BARMAN
                ? new String[] {"barman_server = " + name, "barman_config = " + file()}
                : new String[] {"pgbackrest_stanza = " + name, "pgbackrest_config = " + file()};
    }

    void prepareArchive() {
        if (tool == Tool.PGBACKREST) {
            run("pgbackrest", "--config=" + file(), "--stanza=orders", "stanza-create");
        }
    }

    void take() {
        if (tool == Tool.BARMAN) {
            run("barman", "-c", file().toString(), "switch-wal", "--force", "--archive", "orders");
            run("barman", "-c", file().toString(), "backup", "--wait", "orders");
        } else {
            run("pgbackrest", "--config=" + file(), "--stanza=orders", "--type=full", "backup");
        }
    }

    /// Adds a line to the stanza's section of pgBackRest's configuration.
    void configure(String setting) throws IOException {
        Files.writeString(file(), setting + "\n", StandardOpenOption.APPEND);
    }

    /// Adds a pgBackRest repository that has the stanza but no backup.
    void addEmptyRepository() throws IOException {
        configure("repo2-path=" + directory.resolve("second"));
        prepareArchive();
    }

    /// Restores the latest pgBackRest backup into `target`, which recovers up to `time` once it is started.
    void restore(PostgresServer target, String time) {
        run(
                "pgbackrest",
                "--config=" + file(),
                "--stanza=orders",
                "--pg1-path=" + target.dataDirectory(),
                "--type=time",
                "--target=" + time,
                "--target-action=promote",
                "--archive-mode=off",
                "restore");
    }

    private String pgBackRest() {
        return """
                [global]
                repo1-path=@/repository
                repo1-retention-full=2
                log-path=@/log
                lock-path=@/lock
                spool-path=@/spool
                start-fast=y
                compress-level=1
                [orders]
                pg1-path=%s
                pg1-port=%d
                pg1-socket-path=%s
                pg1-user=postgres
                """.formatted(server.dataDirectory(), server.port(), socketDirectory())
                .replace("@", directory.toString());
    }

    private String barman(String... more) {
        return """
                [barman]
                barman_home=@/barman
                barman_user=%1$s
                log_file=@/barman.log
                [orders]
                description=orders
                conninfo=host=%2$s port=%3$d user=postgres dbname=postgres
                streaming_conninfo=host=%2$s port=%3$d user=postgres
                backup_method=postgres
                archiver=on
                path_prefix=%4$s
                %5$s
                """.formatted(
                        OsUser.forServers().name(),
                        socketDirectory(),
                        server.port(),
                        Path.of(server.binaries().program("pg_ctl")).getParent(),
                        String.join("\n", more))
                .replace("@", directory.toString());
    }

    private Path socketDirectory() {
        return Objects.requireNonNull(server.dataDirectory().getParent());
    }

    private void run(String... arguments) {
        List<String> command = new ArrayList<>(List.of("env", "HOME=" + directory, "LC_ALL=C"));
        command.addAll(List.of(arguments));
        ExternalCommand.run(TIMEOUT, OsUser.forServers().command(command));
    }
}
