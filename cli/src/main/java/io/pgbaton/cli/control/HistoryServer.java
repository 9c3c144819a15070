package io.pgbaton.cli.control;

import io.pgbaton.cli.host.HostCommand;
import io.pgbaton.cli.host.HostFiles;
import io.pgbaton.cli.host.ProcessResult;
import io.pgbaton.cli.setup.InstalledPostgres;
import io.pgbaton.cli.setup.RolePasswords;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// The PostgreSQL server that `pgbaton init` creates for the history database.
record HistoryServer(InstalledPostgres postgres) {

    static final Path DATA = Path.of("/var/lib/pgbaton-history/data");
    static final String USER = "pgbaton-history";
    static final String SOCKETS = "/run/pgbaton-history";
    private static final Path ENVIRONMENT = HostFiles.ETC.resolve("history.env");

    static HistoryServer installed() {
        String path = HostFiles.readProperties(ENVIRONMENT).getOrDefault("PATH", "");
        return new HistoryServer(InstalledPostgres.find(Path.of(path.split(":", 2)[0]), Optional.empty()));
    }

    void prepareHost() {
        HostFiles.write(ENVIRONMENT, "PATH=" + postgres.bindir() + ":/usr/bin:/bin\n", "root:", "644");
        HostCommand.of("install", "-d", "-m", "700", "-o", USER, "-g", USER, "/var/lib/" + USER)
                .run();
        keepPackage();
    }

    /// Debian protects a version from `apt autoremove` only for the servers that its own tools created.
    void keepPackage() {
        ProcessResult owner = HostCommand.of("dpkg-query", "-S", postgres.bindir() + "/postgres")
                .attempt();
        if (owner.succeeded()) {
            HostCommand.of("apt-mark", "manual", owner.out().split(":", 2)[0]).run();
        }
    }

    /// Returns a client program that connects to this host's server as the superuser.
    HostCommand client(String program) {
        return postgres.program(program)
                .with("-h", SOCKETS, "-p", ControlSettings.HISTORY_PORT)
                .as(USER);
    }

    String sql(String script) {
        return client("psql")
                .with("-XqAtw", "-v", "ON_ERROR_STOP=1", "-d", "postgres")
                .reading(script)
                .run();
    }

    /// Takes the roles' passwords from the services' files. The data directory gets its name only when it is
    /// complete.
    void create() {
        prepareHost();
        if (Files.exists(DATA)) {
            return;
        }
        Path staged = DATA.resolveSibling("data.new");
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
