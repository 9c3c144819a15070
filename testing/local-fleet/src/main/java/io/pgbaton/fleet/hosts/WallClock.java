package io.pgbaton.fleet.hosts;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.process.ExternalCommand;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// A separate wall clock for one host, which can be shifted while its processes run. They preload a library
/// (`wall-clock.c`) that reads the offset from a file. The monotonic clock is unaffected, as after `date -s`.
///
/// libfaketime does not work for a JVM: it turns the deadlines of monotonic waits into past times, so the JVM
/// spins.
public final class WallClock {

    private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(30);
    private static final String SOURCE = "wall-clock.c";

    private final Path file;
    private final Path library;

    private WallClock(Path file, Path library) {
        this.file = file;
        this.library = library;
    }

    /// Returns the clock of `host`, whose files are in `directory`.
    public static WallClock of(NetworkHost host, Path directory) {
        return named(host.name(), directory);
    }

    public static WallClock named(String name, Path directory) {
        return new WallClock(directory.resolve(name + ".clock"), directory.resolve("wall-clock.so"));
    }

    /// Returns the reason why this machine does not support such clocks, or empty if it does.
    public static Optional<String> missing() {
        ExternalCommand.Result compiler =
                ExternalCommand.tryToRun(COMMAND_TIMEOUT, List.of("sh", "-c", "command -v cc"));
        return compiler.status() == 0
                ? Optional.empty()
                : Optional.of("separate clocks require a C compiler: install gcc");
    }

    /// Compiles the library that all clocks in `directory` share.
    public static void prepare(Path directory) {
        Path source = directory.resolve(SOURCE);
        try (InputStream text = WallClock.class.getResourceAsStream(SOURCE)) {
            Files.copy(Objects.requireNonNull(text), source, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new FleetException("Cannot write " + source + ": " + e.getMessage(), e);
        }
        String library = directory.resolve("wall-clock.so").toString();
        ExternalCommand.run(
                COMMAND_TIMEOUT, List.of("cc", "-O2", "-shared", "-fPIC", "-o", library, source.toString(), "-ldl"));
    }

    /// Returns the prefix that runs a command with this clock. The PID does not change.
    public List<String> commandPrefix() {
        return List.of("env", "LD_PRELOAD=" + library, "PGBATON_CLOCK=" + file);
    }

    /// Sets the host's clock `offset` ahead of the real time, or behind it if `offset` is negative.
    public void jump(Duration offset) {
        // Update the file in place with one write, because every process has it mapped.
        ByteBuffer seconds = ByteBuffer.allocate(Long.BYTES).order(ByteOrder.nativeOrder());
        seconds.putLong(offset.toSeconds()).flip();
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            channel.write(seconds, 0);
        } catch (IOException e) {
            throw new FleetException("Cannot set the clock " + file + ": " + e.getMessage(), e);
        }
    }

    /// Whether this clock has been set up.
    public boolean exists() {
        return Files.exists(file);
    }

    public void reset() {
        jump(Duration.ZERO);
    }
}
