package io.pgbaton.fleet.postgres;

import io.pgbaton.contracts.id.PostgresVersion;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.process.ExternalCommand;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/// The PostgreSQL server binaries installed on this machine.
public record PostgresBinaries(Path directory, int majorVersion) {

    /// The oldest version with all features that failover needs, including crash recovery in `pg_rewind`.
    public static final int MIN_MAJOR_VERSION = PostgresVersion.OLDEST.major();

    /// The newest version that is tested.
    public static final int MAX_MAJOR_VERSION = 18;

    private static final String CONDA_HOME = "pgbaton-postgresql";
    private static final Path DEBIAN = Path.of("/usr/lib/postgresql");
    private static final Pattern VERSION = Pattern.compile("\\(PostgreSQL\\) (\\d+)");

    /// Finds the binaries in `PG_BINDIR`, then on the PATH, then in the newest Debian installation.
    public static PostgresBinaries find() {
        String chosen = System.getenv("PG_BINDIR");
        if (chosen != null && !chosen.isBlank()) {
            return in(Path.of(chosen))
                    .orElseThrow(() -> new FleetException("PG_BINDIR is " + chosen
                            + ", which has no PostgreSQL server binaries of version >= " + MIN_MAJOR_VERSION));
        }
        return candidates().stream()
                .map(PostgresBinaries::in)
                .flatMap(Optional::stream)
                .findFirst()
                .orElseThrow(() -> new FleetException(
                        "No PostgreSQL server binaries of version >= " + MIN_MAJOR_VERSION + " found on the PATH or in "
                                + DEBIAN + "/*/bin. Install the postgresql package, or set PG_BINDIR."));
    }

    /// Finds one major version where Debian, the PGDG RPMs or `./sandbox up --postgres` install it. The file
    /// `N.installing` marks an incomplete installation (scripts/postgres-versions.sh).
    public static Optional<PostgresBinaries> ofVersion(int major) {
        return installedAs(Integer.toString(major))
                .filter(found -> found.majorVersion() == major)
                .findFirst();
    }

    /// Finds an exact version from conda-forge, such as `17.8`, or skips the calling test.
    public static PostgresBinaries assumeMinor(String version) {
        return installedAs(version)
                .findFirst()
                .orElseGet(() -> Assumptions.abort(
                        "PostgreSQL " + version + " is not installed. ./verify --shard operations installs it."));
    }

    private static Stream<PostgresBinaries> installedAs(String version) {
        return Stream.of(
                        DEBIAN.resolve(version),
                        Path.of("/usr/pgsql-" + version),
                        Path.of("/opt", CONDA_HOME, version),
                        Path.of(System.getenv().getOrDefault("HOME", "/"), ".cache", CONDA_HOME, version))
                .filter(home -> !Files.exists(home.resolveSibling(version + ".installing")))
                .flatMap(home -> in(home.resolve("bin")).stream());
    }

    /// Like [#ofVersion], but fails if the version is not supported or not installed.
    public static PostgresBinaries requireVersion(int major) {
        if (major < MIN_MAJOR_VERSION || major > MAX_MAJOR_VERSION) {
            throw new FleetException("--postgres must be a major version from " + MIN_MAJOR_VERSION + " to "
                    + MAX_MAJOR_VERSION + ", not '" + major + "'");
        }
        return ofVersion(major).orElseThrow(() -> new FleetException(notInstalled(major)));
    }

    /// Like [#ofVersion], but skips the calling test, with the reason, if the version is not installed.
    public static PostgresBinaries assumeVersion(int major) {
        return ofVersion(major).orElseGet(() -> Assumptions.abort(notInstalled(major)));
    }

    private static String notInstalled(int major) {
        return "PostgreSQL " + major + " is not installed. ./verify --postgres " + major + " installs it.";
    }

    /// Returns the binaries in a directory that was chosen earlier.
    public static PostgresBinaries at(Path directory) {
        return in(directory)
                .orElseThrow(() -> new FleetException("The PostgreSQL server binaries in " + directory
                        + " are missing. Install them again, or run ./sandbox down --purge."));
    }

    /// Skips the calling test if repmgr, which is built for one major version, is not among these binaries.
    public void assumeRepmgr() {
        Assumptions.assumeTrue(
                Files.isExecutable(directory.resolve("repmgrd")), "repmgr is not installed in " + directory);
    }

    /// Skips the calling test unless the system's pgBackRest and Barman are packaged for these binaries.
    public void assumeBackupTools() {
        Assumptions.assumeFalse(
                directory.toString().contains("/" + CONDA_HOME + "/"),
                "the system's pgBackRest and Barman are not packaged for PostgreSQL " + majorVersion);
    }

    public String program(String name) {
        return directory.resolve(name).toString();
    }

    private static List<Path> candidates() {
        List<Path> directories = new ArrayList<>(Arrays.stream(
                        Optional.ofNullable(System.getenv("PATH")).orElse("").split(":"))
                .filter(part -> !part.isBlank())
                .map(Path::of)
                .toList());
        if (Files.isDirectory(DEBIAN)) {
            try (Stream<Path> versions = Files.list(DEBIAN)) {
                versions.filter(path -> path.getFileName().toString().matches("\\d+"))
                        .sorted(Comparator.comparingInt((Path path) ->
                                        Integer.parseInt(path.getFileName().toString()))
                                .reversed())
                        .forEach(path -> directories.add(path.resolve("bin")));
            } catch (IOException e) {
                throw new UncheckedIOException("Cannot list " + DEBIAN, e);
            }
        }
        return directories;
    }

    private static Optional<PostgresBinaries> in(Path directory) {
        if (!Stream.of("postgres", "initdb", "pg_ctl", "pg_basebackup", "pg_rewind")
                .allMatch(name -> Files.isExecutable(directory.resolve(name)))) {
            return Optional.empty();
        }
        String output = ExternalCommand.tryToRun(
                        Duration.ofSeconds(20),
                        List.of(directory.resolve("postgres").toString(), "--version"))
                .output();
        Matcher version = VERSION.matcher(output);
        return version.find() && Integer.parseInt(version.group(1)) >= MIN_MAJOR_VERSION
                ? Optional.of(new PostgresBinaries(directory, Integer.parseInt(version.group(1))))
                : Optional.empty();
    }
}
