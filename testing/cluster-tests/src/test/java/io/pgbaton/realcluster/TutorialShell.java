package io.pgbaton.realcluster;

import static org.awaitility.Awaitility.await;

import io.pgbaton.fleet.plan.FleetDirectory;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.OsUser;
import io.pgbaton.fleet.process.Signal;
import io.pgbaton.fleet.process.TestDirectories;
import io.pgbaton.fleet.run.FleetShutdown;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// An interactive shell in a built checkout that belongs to the servers' OS user. It exits when a command fails.
final class TutorialShell {

    private static final Path REPOSITORY = Path.of("../..").toAbsolutePath().normalize();
    private static final Duration COPY_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration TIMEOUT = Duration.ofMinutes(6);
    private static final String DONE = "-- commands finished --";

    private final Path checkout;
    private final Path output;
    private final Process shell;
    private final Writer input;
    private int submitted;

    private TutorialShell(Path checkout, Process shell) {
        this.checkout = checkout;
        this.output = outputIn(checkout);
        this.shell = shell;
        this.input = shell.outputWriter(StandardCharsets.UTF_8);
    }

    static TutorialShell start(int port) throws IOException {
        // the servers' OS user may be unable to read the repository
        Path checkout = Files.createTempDirectory(Path.of("/var/tmp"), "pgbaton-guide-");
        Files.setPosixFilePermissions(checkout, PosixFilePermissions.fromString("rwxr-xr-x"));
        copyBuilt(checkout);
        OsUser user = OsUser.forServers();
        user.own(checkout);
        ProcessBuilder shell = new ProcessBuilder(user.command(List.of("bash", "-e", "-u", "-o", "pipefail")))
                .directory(checkout.toFile())
                .redirectErrorStream(true)
                .redirectOutput(outputIn(checkout).toFile());
        shell.environment().put("PORT", Integer.toString(port));
        shell.environment().put("JAVA_HOME", System.getProperty("java.home"));
        return new TutorialShell(checkout, shell.start());
    }

    /// Runs `lines`, waits until they finish or one fails, and returns all output since the start.
    String execute(String lines) throws IOException {
        submitted++;
        input.write(lines + "\necho '" + DONE + "'\n");
        input.flush();
        await().atMost(TIMEOUT).until(() -> done() || !shell.isAlive());
        return Files.readString(output);
    }

    /// Whether all submitted commands have finished.
    boolean done() throws IOException {
        return Files.readString(output).lines().filter(DONE::equals).count() == submitted;
    }

    /// Returns the password of the role `pgbaton` on the session's servers.
    String password() throws IOException {
        return Files.readString(checkout.resolve("try").resolve("password")).strip();
    }

    /// Returns the processes whose working directory is inside the checkout, except the shell.
    List<Long> processes() throws IOException {
        try (Stream<Path> all = Files.list(Path.of("/proc"))) {
            return all.filter(entry ->
                            Character.isDigit(entry.getFileName().toString().charAt(0)))
                    .filter(this::runsInCheckout)
                    .map(entry -> Long.valueOf(entry.getFileName().toString()))
                    .filter(pid -> pid != shell.pid())
                    .toList();
        }
    }

    /// Kills all processes and deletes all files, in any state.
    void close() throws IOException {
        shell.destroyForcibly();
        FleetDirectory broker = new FleetDirectory(checkout.resolve("try").resolve("kafka"));
        if (Files.exists(broker.state())) {
            FleetShutdown.of(broker).killAll();
        }
        await().atMost(Duration.ofSeconds(30)).until(() -> {
            Signal.KILL.sendTo(processes());
            return processes().isEmpty();
        });
        TestDirectories.delete(checkout);
        Files.deleteIfExists(output);
    }

    private boolean runsInCheckout(Path process) {
        try {
            return Files.readSymbolicLink(process.resolve("cwd")).startsWith(checkout);
        } catch (IOException e) {
            return false;
        }
    }

    private static Path outputIn(Path checkout) {
        return checkout.resolveSibling(checkout.getFileName() + ".out");
    }

    /// Copies the build output that `./sandbox` needs, without the sources.
    private static void copyBuilt(Path checkout) throws IOException {
        copy(REPOSITORY.resolve("sandbox"), checkout);
        copy(REPOSITORY.resolve("scripts"), checkout);
        Path fleet =
                Files.createDirectories(checkout.resolve("testing/local-fleet").resolve("target"));
        copy(REPOSITORY.resolve("testing/local-fleet/target/lib"), fleet);
        copyAll(REPOSITORY.resolve("testing/local-fleet/target"), "local-fleet-*.jar", fleet);
        Path unpacked = Files.createDirectories(checkout.resolve("distribution").resolve("target"));
        copyAll(REPOSITORY.resolve("distribution/target"), "pgbaton-*", unpacked);
        Files.createFile(Files.createDirectories(checkout.resolve("target")).resolve("built"));
    }

    private static void copyAll(Path directory, String glob, Path to) throws IOException {
        try (var entries = Files.newDirectoryStream(directory, glob)) {
            entries.forEach(entry -> copy(entry, to));
        }
    }

    private static void copy(Path from, Path to) {
        ExternalCommand.run(COPY_TIMEOUT, List.of("cp", "-rp", from.toString(), to.toString()));
    }
}
