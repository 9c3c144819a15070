package io.pgbaton.cli.setup;

import io.pgbaton.cli.host.HostCommand;
import io.pgbaton.cli.host.HostFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// The PostgreSQL server that `pgbaton init` creates for the history database.
record HistoryServer(InstalledPostgres postgres) {

    static final Path DATA = Path.of("/var/lib/pgbaton-history/data");
    private static final String USER = "pgbaton-history";

    /// Takes the roles' passwords from the services' files. The data directory gets its name only when it is
    /// complete.
    void create() {
        HostFiles.write(
                HostFiles.ETC.resolve("history.env"), "PATH=" + postgres.bindir() + ":/usr/bin:/bin\n", "root:", "644");
        if (Files.exists(DATA)) {
            return;
        }
        Path staged = DATA.resolveSibling("data.new");
        HostCommand.of("install", "-d", "-m", "700", "-o", USER, "-g", USER, "/var/lib/" + USER)
                .run();
        HostCommand.of("rm", "-rf", staged).as(USER).run();
        postgres.initdb(staged).with("--locale=C").as(USER).run();
        postgres.program("postgres")
                .with("--single", "-D", staged, "-c", "exit_on_error=on", "postgres")
                .as(USER)
                .reading("""
                CREATE ROLE pgbaton LOGIN PASSWORD '%s'
                CREATE ROLE pgbaton_notifier LOGIN PASSWORD '%s'
                CREATE DATABASE pgbaton OWNER pgbaton
                GRANT CREATE ON DATABASE pgbaton TO pgbaton_notifier
                ALTER SYSTEM SET port = %d
                ALTER SYSTEM SET unix_socket_directories = '/run/pgbaton-history'
                """.formatted(verifierOf("monitor"), verifierOf("notifier"), ControlSettings.HISTORY_PORT))
                .run();
        HostCommand.of("mv", "-T", staged, DATA).as(USER).run();
    }

    static Optional<String> passwordOf(String service) {
        return Optional.of(HostFiles.ETC.resolve(service + ".properties"))
                .filter(Files::exists)
                .map(file -> HostFiles.readProperties(file).get("quarkus.datasource.password"));
    }

    private static String verifierOf(String service) {
        return RolePasswords.verifier(passwordOf(service).orElseThrow());
    }
}
