package io.pgbaton.cli.setup;

import io.pgbaton.cli.host.HostCommand;
import io.pgbaton.cli.host.HostFiles;
import io.pgbaton.cli.member.AgentRoles;
import io.pgbaton.cli.member.RoleScript;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.contracts.id.PostgresVersion;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The server programs of one PostgreSQL version on this host.
public record InstalledPostgres(String bindir, int major) {

    private static final int OLDEST = 13;
    private static final Pattern VERSION = Pattern.compile("\\(PostgreSQL\\) (\\d+)");

    /// Finds the programs of `major`, or the newest, in `chosen` or else in the packages' directories and `PATH`.
    public static InstalledPostgres find(@Nullable Path chosen, Optional<Integer> major) {
        Stream<Path> packaged = Stream.concat(
                        HostFiles.list(Path.of("/usr/lib/postgresql")).stream(),
                        HostFiles.list(Path.of("/usr")).stream()
                                .filter(path -> path.toString().startsWith("/usr/pgsql-")))
                .map(path -> path.resolve("bin"));
        Stream<Path> onPath = Stream.of(System.getenv().getOrDefault("PATH", "").split(":", -1))
                .map(Path::of)
                .filter(Path::isAbsolute);
        return (chosen == null ? Stream.concat(packaged, onPath) : Stream.of(chosen.toAbsolutePath()))
                .filter(directory -> Files.isExecutable(directory.resolve("initdb")))
                .flatMap(directory -> VERSION.matcher(HostCommand.of(directory.resolve("postgres"), "--version")
                                .attempt()
                                .out())
                        .results()
                        .map(found -> new InstalledPostgres(directory.toString(), Integer.parseInt(found.group(1)))))
                .filter(found -> found.major >= OLDEST && found.major == major.orElse(found.major))
                .max(Comparator.comparingInt(InstalledPostgres::major))
                .orElseThrow(() -> CommandFailed.badConfig("no supported server programs of PostgreSQL"
                        + major.map(number -> " " + number).orElse("") + " were found: install version " + OLDEST
                        + " or later, or specify their directory with --pg-bindir"));
    }

    public HostCommand program(String name) {
        return HostCommand.of(Path.of(bindir, name));
    }

    public HostCommand initdb(Path directory) {
        return program("initdb")
                .with(
                        "-D",
                        directory,
                        "--data-checksums",
                        "--encoding=UTF8",
                        "--auth-local=peer",
                        "--auth-host=scram-sha-256");
    }

    /// Returns the SQL that creates an agent's role with the lowest privileges that this version allows.
    public String agentRole(String role, String password, int port) {
        String creation = hasGrantableAdministration()
                ? new RoleScript(new AgentRoles(role, role, "postgres", Integer.toString(port))).sql()
                : """
                SELECT 'CREATE ROLE %1$s' WHERE to_regrole('%1$s') IS NULL \\gexec
                ALTER ROLE %1$s LOGIN REPLICATION SUPERUSER;
                """.formatted(role);
        return creation + "ALTER ROLE " + role + " PASSWORD '" + RolePasswords.verifier(password) + "';\n";
    }

    boolean hasGrantableAdministration() {
        return new PostgresVersion(major).has(PostgresVersion.Feature.GRANTABLE_ADMINISTRATION);
    }
}
