package io.pgbaton.fleet.postgres;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.OsUser;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// A data directory of the sandbox. This class initializes it, and starts its server only when no agent does.
public record SandboxDataDirectory(PostgresBinaries binaries, OsUser user, Path path) {

    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final Duration REAP_TIMEOUT = Duration.ofSeconds(15);

    /// The superuser's name and the file that holds its password.
    public record Superuser(String name, Path passwordFile) {}

    /// `settings` are appended to `postgresql.conf`; `access` becomes `pg_hba.conf`.
    public void initdb(Superuser superuser, String settings, String access) {
        run(List.of(
                "initdb",
                "-D",
                path.toString(),
                "--no-sync",
                "-A",
                "scram-sha-256",
                "-U",
                superuser.name(),
                "--pwfile=" + superuser.passwordFile(),
                "-E",
                "UTF8",
                "--locale=C"));
        try {
            Files.writeString(path.resolve("postgresql.conf"), settings, StandardOpenOption.APPEND);
            Files.writeString(path.resolve("pg_hba.conf"), access);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot configure " + path, e);
        }
    }

    /// Starts the server with `pg_ctl` and waits until it accepts connections.
    public void start(int port, Path log) {
        start("-p " + port, log);
    }

    /// Starts the server with the given command-line `options`.
    void start(String options, Path log) {
        processes().awaitReaped(REAP_TIMEOUT);
        try {
            run(List.of(
                    "pg_ctl",
                    "-D",
                    path.toString(),
                    "-l",
                    log.toString(),
                    "-o",
                    options,
                    "-w",
                    "-t",
                    Long.toString(TIMEOUT.toSeconds()),
                    "start"));
        } catch (FleetException e) {
            throw new FleetException(e.getMessage() + "\n" + TestDirectories.lastLinesOf(log, 10), e);
        }
    }

    public void stop(StopMode mode) {
        if (processes().postmaster().isPresent()) {
            run(List.of("pg_ctl", "-D", path.toString(), "-m", mode.option(), "-w", "stop"));
        }
    }

    public PostgresProcesses processes() {
        return new PostgresProcesses(path);
    }

    void run(List<String> arguments) {
        List<String> command = new ArrayList<>(arguments);
        command.set(0, binaries.program(arguments.getFirst()));
        ExternalCommand.run(TIMEOUT.plusSeconds(10), user.command(command));
    }
}
