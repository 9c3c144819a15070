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

/// The PostgreSQL server binaries installed on this machine.
public record PostgresBinaries(Path folder, int majorVersion) {

    /// The oldest version with all features that failover needs, including crash recovery in `pg_rewind`.
    public static final int OLDEST = 13;

    private static final Path DEBIAN = Path.of("/usr/lib/postgresql");
    private static final Pattern VERSION = Pattern.compile("\\(PostgreSQL\\) (\\d+)");

    /// Finds the binaries in `PG_BINDIR`, then on the PATH, then in the newest Debian installation.
    public static PostgresBinaries find() {
        String chosen = System.getenv("PG_BINDIR");
        if (chosen != null && !chosen.isBlank()) {
            return in(Path.of(chosen))
                    .orElseThrow(() -> new FleetException(
                            "PG_BINDIR is " + chosen + ", which has no PostgreSQL server binaries of version >= " + OLDEST));
        }
        return candidates().stream()
                .map(PostgresBinaries::in)
                .flatMap(Optional::stream)
                .findFirst()
                .orElseThrow(
                        () -> new FleetException("No PostgreSQL server binaries of version >= " + OLDEST + " found on the PATH or in "
                                + DEBIAN + "/*/bin. Install the postgresql package, or set PG_BINDIR."));
    }

    /// Returns the conninfo parameters that verify the server's certificate against `caFile`. Before version 15,
    /// libpq cannot match a certificate to an IP address, so only the issuer is verified.
    public String verifying(Path authorities) {
        return " sslmode=" + (majorVersion >= 15 ? "verify-full" : "verify-ca") + " sslrootcert='" + authorities + "'";
    }

    public String program(String name) {
        return folder.resolve(name).toString();
    }

    private static List<Path> candidates() {
        List<Path> folders = new ArrayList<>(Arrays.stream(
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
                        .forEach(path -> folders.add(path.resolve("bin")));
            } catch (IOException e) {
                throw new UncheckedIOException("Cannot list " + DEBIAN, e);
            }
        }
        return folders;
    }

    private static Optional<PostgresBinaries> in(Path folder) {
        if (!Stream.of("postgres", "initdb", "pg_ctl", "pg_basebackup", "pg_rewind")
                .allMatch(name -> Files.isExecutable(folder.resolve(name)))) {
            return Optional.empty();
        }
        String says = ExternalCommand.tryToRun(
                        Duration.ofSeconds(20),
                        List.of(folder.resolve("postgres").toString(), "--version"))
                .output();
        Matcher version = VERSION.matcher(says);
        return version.find() && Integer.parseInt(version.group(1)) >= OLDEST
                ? Optional.of(new PostgresBinaries(folder, Integer.parseInt(version.group(1))))
                : Optional.empty();
    }
}
