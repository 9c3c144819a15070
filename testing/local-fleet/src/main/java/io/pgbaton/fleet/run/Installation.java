package io.pgbaton.fleet.run;

import io.pgbaton.credentials.AtomicFiles;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.plan.FleetDirectory;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.OsUser;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The location of a fleet's executables. `distribution` is the unpacked distribution with `bin` and `lib`.
/// `fleetJars` is this JVM's class path, which the broker and the sinks use.
public record Installation(Path javaHome, Path distribution, String fleetJars) {

    private static final String ALL_PROGRAMS = "cli,agent,failover,monitor,notifier";

    /// The system property in which `./sandbox` passes the repository's path.
    private static final String REPOSITORY = "pgbaton.repository";

    public static Path repository() {
        String folder = System.getProperty(REPOSITORY);
        if (folder == null) {
            throw new FleetException("The repository path is not set. Start this command with ./sandbox.");
        }
        return Path.of(folder);
    }

    public static Installation find() {
        return new Installation(
                Path.of(System.getProperty("java.home")),
                distributionBelow(repository()),
                System.getProperty("java.class.path"));
    }

    /// Returns an installation that `user` can read. If necessary, for example for a repository under /root, copies
    /// it into the fleet's directory.
    public Installation accessibleTo(OsUser user, FleetDirectory folder) {
        if (!user.canAccess(javaHome.resolve("bin").resolve("java"))) {
            throw new FleetException("User " + user.name() + ", which runs the servers, cannot execute " + javaHome
                    + "/bin/java. Set JAVA_HOME to a JDK that all users can read.");
        }
        if (user.canAccess(distribution.resolve("bin").resolve("pgbaton"))) {
            return this;
        }
        Path jars = folder.programs().resolve("fleet");
        Path copied = folder.programs().resolve(distribution.getFileName());
        // Copy only once per fleet, because its running processes have these files open.
        if (!Files.isDirectory(jars)) {
            copy(distribution.toString(), TestDirectories.create(folder.programs()));
            TestDirectories.create(jars);
            for (String jar : fleetJars.split(":", -1)) {
                copy(jar, jars);
            }
        }
        return new Installation(javaHome, copied, jars + "/*");
    }

    /// Builds the caches of all components, or of those in the comma-separated system property `pgbaton.cached`.
    public boolean buildAotCaches() {
        return buildAotCaches(
                List.of(System.getProperty("pgbaton.cached", ALL_PROGRAMS).split(",", -1)));
    }

    /// Builds the ahead-of-time caches that are missing or older than their jars. A killed agent must restart
    /// within its lease, and class loading takes half of its startup time. Returns false if no cache was needed or
    /// the build failed. Components also work without a cache, but start more slowly.
    public boolean buildAotCaches(List<String> programs) {
        Path libraries = distribution.resolve("lib");
        List<String> stale = programs.stream()
                .filter(component -> !isUpToDate(
                        libraries.resolve(component).resolve(component + ".aot"), libraries.resolve(component)))
                .toList();
        if (stale.isEmpty() || !Files.isWritable(libraries.resolve("agent"))) {
            return false;
        }
        List<String> command = new ArrayList<>(List.of("env", "JAVA_HOME=" + javaHome, program("pgbaton-aot")));
        command.addAll(stale);
        return ExternalCommand.tryToRun(Duration.ofMinutes(5), command).status() == 0;
    }

    private static boolean isUpToDate(Path buildAotCaches, Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            if (!Files.exists(buildAotCaches)) {
                return false;
            }
            long cacheMillis = Files.getLastModifiedTime(buildAotCaches).toMillis();
            return files.allMatch(file -> file.toFile().lastModified() <= cacheMillis);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot list " + folder, e);
        }
    }

    /// Returns the same JDK and fleet tools with another distribution.
    public Installation withDistribution(Path other) {
        return new Installation(javaHome, other, fleetJars);
    }

    /// Uses a copy of another distribution, because an upgrade may change the old version's guard.
    public Installation withCopyOf(Path other, FleetDirectory folder) {
        Path copied = TestDirectories.create(folder.programs().resolve("older"));
        copy(other + "/.", copied);
        return withDistribution(copied);
    }

    /// Points `link` at this distribution atomically, as the upgrade procedure does.
    public void linkFrom(Path link) {
        if (Files.exists(Path.of(program("pgbaton-activate")))) {
            ExternalCommand.run(
                    Duration.ofMinutes(1),
                    List.of(program("pgbaton-activate"), link.toAbsolutePath().toString()));
            return;
        }
        Path next = link.resolveSibling(link.getFileName() + ".new");
        try {
            Files.createSymbolicLink(next, distribution);
            AtomicFiles.move(next, link);
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to link " + link + " to " + distribution, e);
        }
    }

    public String program(String name) {
        return distribution.resolve("bin").resolve(name).toString();
    }

    private static void copy(String from, Path to) {
        // Preserve timestamps, because an ahead-of-time cache is valid only for jars with the same modification
        // time.
        ExternalCommand.run(Duration.ofMinutes(2), List.of("cp", "-r", "--preserve=timestamps", from, to.toString()));
    }

    private static Path distributionBelow(Path repository) {
        Path target = repository.resolve("distribution").resolve("target");
        try (Stream<Path> entries = Files.isDirectory(target) ? Files.list(target) : Stream.empty()) {
            return entries.filter(
                            entry -> Files.isExecutable(entry.resolve("bin").resolve("pgbaton")))
                    .findFirst()
                    .orElseThrow(() -> new FleetException(
                            "The distribution is not built: " + target + "/pgbaton-*/bin/pgbaton does not exist"));
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot list " + target, e);
        }
    }

    /// Returns the command that runs a class of the `service-benchmarks` module on the class path of `service`.
    public List<String> benchmarkCommand(String service, String heap, String mainClass, Object... arguments) {
        Path jars = distribution.resolve("lib").resolve(service);
        String classPath = repository().resolve("testing/service-benchmarks/target/classes") + ":" + jars + "/app/*:"
                + jars + "/lib/main/*";
        return Stream.concat(
                        Stream.of(javaHome + "/bin/java", "-Xmx" + heap, "-cp", classPath, mainClass),
                        Stream.of(arguments).map(String::valueOf))
                .toList();
    }
}
