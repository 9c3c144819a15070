package io.pgbaton.cli.setup;

import io.pgbaton.cli.host.HostCommand;
import io.pgbaton.cli.host.HostFiles;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.contracts.conf.ConfLine;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The location of the PostgreSQL server that joins a cluster. Its data directory may not exist yet.
///
/// @param debianName the name of its directory in `/etc/postgresql/MAJOR`, or null if its configuration is in the data
/// directory
record ServerLayout(
        InstalledPostgres postgres,
        String dataDirectory,
        int port,
        @Nullable String debianName) {

    static final String USER = "postgres";
    private static final int DEFAULT_PORT = 5432;
    private static final Path RED_HAT_HOME = Path.of("/var/lib/pgsql");
    private static final Path LIST_CLUSTERS = Path.of("/usr/bin/pg_lsclusters");

    /// Finds the only server in the usual locations, or chooses the location of a new one.
    static ServerLayout find(@Nullable Path chosen, @Nullable Path bindir) {
        // version, name, port, status, owner, data directory, log file
        List<String[]> debian = HostCommand.of(LIST_CLUSTERS, "--no-header")
                .attempt()
                .out()
                .lines()
                .map(line -> line.split("\\s+", -1))
                .filter(row -> row.length > 5)
                .toList();
        List<Path> found = chosen != null
                ? List.of(chosen.toAbsolutePath().normalize())
                : Stream.concat(
                                debian.stream().map(row -> Path.of(row[5])),
                                Stream.concat(Stream.of(RED_HAT_HOME), HostFiles.list(RED_HAT_HOME).stream())
                                        .map(path -> path.resolve("data"))
                                        .filter(path -> majorOf(path).isPresent()))
                        .toList();
        if (found.size() > 1) {
            throw CommandFailed.badConfig(
                    "this host has several PostgreSQL servers " + found + ": choose one with --data-directory");
        }
        InstalledPostgres postgres =
                InstalledPostgres.find(bindir, found.stream().findFirst().flatMap(ServerLayout::majorOf));
        if (found.isEmpty()) {
            return Files.exists(LIST_CLUSTERS)
                    ? new ServerLayout(
                            postgres, "/var/lib/postgresql/" + postgres.major() + "/main", DEFAULT_PORT, "main")
                    : new ServerLayout(postgres, RED_HAT_HOME + "/" + postgres.major() + "/data", DEFAULT_PORT, null);
        }
        Path data = found.getFirst();
        return debian.stream()
                .filter(row -> Path.of(row[5]).equals(data))
                .findFirst()
                .map(row -> new ServerLayout(postgres, row[5], Integer.parseInt(row[2]), row[1]))
                .orElseGet(() -> new ServerLayout(
                        postgres,
                        data.toString(),
                        pidFileLine(data, 4).map(Integer::valueOf).orElse(DEFAULT_PORT),
                        null));
    }

    private static Optional<Integer> majorOf(Path data) {
        return Optional.of(data.resolve("PG_VERSION"))
                .filter(Files::exists)
                .map(file -> HostFiles.read(file).strip())
                .filter(text -> text.matches("\\d{2}"))
                .map(Integer::valueOf);
    }

    private static Optional<String> pidFileLine(Path data, int number) {
        return Optional.of(data.resolve("postmaster.pid"))
                .filter(Files::exists)
                .flatMap(file -> HostFiles.read(file).lines().skip(number - 1L).findFirst())
                .map(String::strip)
                .filter(line -> !line.isEmpty());
    }

    Optional<String> postmaster() {
        return pidFileLine(data(), 1);
    }

    Path data() {
        return Path.of(dataDirectory);
    }

    Path configFile() {
        return (debianName == null ? data() : Path.of("/etc/postgresql/" + postgres.major(), debianName))
                .resolve("postgresql.conf");
    }

    /// Returns Debian's `environment` or `pg_ctl.conf` if it has a value, which a start by the agent would drop.
    Optional<Path> startFileInUse() {
        return Stream.of("environment", "pg_ctl.conf")
                .map(configFile()::resolveSibling)
                .filter(file -> debianName != null && Files.exists(file))
                .filter(file -> HostFiles.read(file)
                        .lines()
                        .anyMatch(line -> ConfLine.parse(line) instanceof ConfLine.Setting setting
                                && !setting.value().isBlank()))
                .findFirst();
    }

    /// Describes what the nodes of a cluster must share, because a clone copies the primary's configuration.
    String describe() {
        return "PostgreSQL " + postgres.major() + " on port " + port
                + (debianName == null
                        ? " with its configuration in the data directory"
                        : " with " + configFile() + " and " + dataDirectory);
    }

    boolean exists() {
        return !contents().isEmpty();
    }

    List<Path> contents() {
        return HostFiles.list(data()).stream()
                .filter(entry -> !entry.endsWith("lost+found"))
                .toList();
    }

    /// `initdb` refuses this directory of a mount point, and a base backup cannot read it. `fsck` recreates it.
    void removeLostAndFound() {
        Path directory = data().resolve("lost+found");
        if (Files.isDirectory(directory)) {
            HostCommand.of("rmdir", directory).run();
        }
    }

    boolean runs() {
        return pgCtl("status").attempt().succeeded();
    }

    private HostCommand pgCtl(String action) {
        return postgres.program("pg_ctl").with(action, "-D", dataDirectory).as(USER);
    }

    /// Runs a script as the superuser, and returns its unaligned rows.
    String sql(String script) {
        return postgres.program("psql")
                .with(
                        "-XqAtw",
                        "-v",
                        "ON_ERROR_STOP=1",
                        "-h",
                        pidFileLine(data(), 5).orElse("localhost"),
                        "-p",
                        port,
                        "-d",
                        "postgres")
                .as(USER)
                .reading("SET search_path = pg_catalog;\n" + script)
                .run();
    }

    /// The agent also needs the parent directory, in which it stages a clone.
    void createDirectories() {
        Path parent = Objects.requireNonNull(data().getParent());
        if (!Files.exists(parent)) {
            HostCommand.of("install", "-d", "-o", USER, "-g", USER, parent).run();
        }
        if (!exists()) {
            removeLostAndFound();
            HostCommand.of("install", "-d", "-m", "700", "-o", USER, "-g", USER, data())
                    .run();
        }
    }

    void create() {
        createDirectories();
        if (debianName != null && !Files.exists(configFile())) {
            HostCommand.of("pg_createcluster", "--port", port, postgres.major(), debianName)
                    .run();
        } else if (!exists()) {
            postgres.initdb(data()).as(USER).run();
        }
    }

    void start() {
        if (!runs()) {
            pgCtl("start")
                    .with(
                            "-l",
                            data().resolve("setup.log"),
                            "-o",
                            debianName == null ? "" : "-c config_file=" + configFile())
                    .run();
        }
    }

    void stop() {
        if (runs()) {
            pgCtl("stop").with("-m", "fast", "-t", "540").run();
        }
    }

    /// Returns the file that Debian's scripts log to, which logrotate and log collectors already know.
    Optional<Path> debianLog() {
        Path link = configFile().resolveSibling("log");
        return Optional.ofNullable(debianName)
                .map(name -> Files.isSymbolicLink(link)
                        ? link
                        : Path.of("/var/log/postgresql/postgresql-" + postgres.major() + "-" + name + ".log"));
    }

    /// Keeps the operating system from starting the server, which only the agent may do. With `manual`,
    /// `pg_upgradecluster` would still start a writable copy on the server's port.
    void disableAutostart() {
        if (debianName != null) {
            HostCommand.of("tee", configFile().resolveSibling("start.conf"))
                    .as(USER)
                    .reading("# pgbaton-agent starts this server.\ndisabled\n")
                    .run();
            HostCommand.of("systemctl", "daemon-reload").run();
        }
        String unit = debianName != null
                ? "postgresql@" + postgres.major() + "-" + debianName
                : data().equals(RED_HAT_HOME.resolve("data")) ? "postgresql" : "postgresql-" + postgres.major();
        if (hasKnownUnit()
                && HostCommand.of("systemctl", "is-enabled", unit).attempt().succeeded()) {
            HostCommand.of("systemctl", "disable", unit).run();
        }
    }

    boolean hasKnownUnit() {
        return debianName != null || data().startsWith(RED_HAT_HOME);
    }
}
