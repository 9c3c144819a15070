package io.pgbaton.fleet.postgres;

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
    public static final int MIN_MAJOR_VERSION = 13;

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

    /// Finds one major version where Debian, the PGDG RPMs or `./sandbox --postgres` install it.
    public static Optional<PostgresBinaries> ofVersion(int major) {
        String version = Integer.toString(major);
        return Stream.of(
                        DEBIAN.resolve(version),
                        Path.of("/usr/pgsql-" + version),
                        Path.of("/opt/pgbaton-postgresql", version),
                        Path.of(System.getenv().getOrDefault("HOME", "/"), ".cache", "pgbaton-postgresql", version))
                .flatMap(home -> in(home.resolve("bin")).stream())
                .filter(found -> found.majorVersion() == major)
                .findFirst();
    }

    /// Like [#ofVersion], but skips the calling test, with the reason, if the version is not installed.
    public static PostgresBinaries assumeVersion(int major) {
        return ofVersion(major).orElseGet(() -> Assumptions.abort("PostgreSQL " + major + " is not installed; ./verify installs it if micromamba is available"));
    }

    /// Returns the conninfo parameters that verify the server's certificate against `caFile`. Before version 15,
    /// libpq cannot match a certificate to an IP address, so only the issuer is verified.
    public String tlsConninfo(Path caFile) {
        return " sslmode=" + (majorVersion >= 15 ? "verify-full" : "verify-ca") + " sslrootcert='" + caFile + "'";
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
