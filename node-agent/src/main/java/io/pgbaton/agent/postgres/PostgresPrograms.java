package io.pgbaton.agent.postgres;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Runs PostgreSQL's command-line programs with a timeout.
public final class PostgresPrograms implements ServerStarter {

    private static final Pattern VERSION = Pattern.compile("\\(PostgreSQL\\) (\\d{1,4})");
    private static final Duration VERSION_TIMEOUT = Duration.ofSeconds(10);

    private static final Path DEBIAN = Path.of("/usr/lib/postgresql");

    private final Supplier<Optional<Path>> binaries;
    private final Map<String, String> environment;

    /// Null unless timeouts count only idle time.
    private final @Nullable BooleanSupplier cancelled;

    public PostgresPrograms(Optional<Path> binaries, Map<String, String> environment) {
        this(() -> binaries.or(() -> installed(Optional.empty())), environment, null);
    }

    private PostgresPrograms(
            Supplier<Optional<Path>> binaries, Map<String, String> environment, @Nullable BooleanSupplier cancelled) {
        this.cancelled = cancelled;
        this.binaries = binaries;
        this.environment = environment;
    }

    /// Unless `binaries` is set, uses the programs that match the data directory's version at the time of each
    /// call, because a newer version cannot start it.
    public static PostgresPrograms of(
            Optional<Path> binaries, DataDirectory directory, Map<String, String> environment) {
        return new PostgresPrograms(() -> binaries.or(() -> installed(directory.majorVersion())), environment, null);
    }

    /// Returns a copy with an extra environment variable. Unlike a command line, the environment is not visible to
    /// other users.
    public PostgresPrograms with(String variable, String value) {
        Map<String, String> more = new HashMap<>(environment);
        more.put(variable, value);
        return new PostgresPrograms(binaries, more, cancelled);
    }

    /// Returns a copy for long work. Its timeouts count only the time in which a program and its children are idle.
    /// A program is also killed when `cancelled` becomes true.
    public PostgresPrograms whileActive(BooleanSupplier cancelled) {
        return new PostgresPrograms(binaries, environment, cancelled);
    }

    /// A program's exit status and the last lines of its output.
    public record Result(int status, String output) {
        public boolean succeeded() {
            return status == 0;
        }

        public String lastLine() {
            return output.lines()
                    .filter(line -> !line.isBlank())
                    .reduce((_, line) -> line.strip())
                    .orElse("no output");
        }
    }

    @Override
    public Result run(List<String> command, Duration timeout) {
        return run(command, timeout, _ -> {});
    }

    /// Returns `command` with the program's full path.
    public List<String> resolve(List<String> command) {
        List<String> full = new ArrayList<>(command);
        full.set(
                0,
                binaries.get()
                        .map(directory -> directory.resolve(command.getFirst()).toString())
                        .orElse(command.getFirst()));
        return full;
    }

    /// Returns the major version of the programs, or 0 if it is unknown.
    public int majorVersion() {
        Matcher version = VERSION.matcher(
                run(List.of("pg_ctl", "--version"), VERSION_TIMEOUT).output());
        return version.find() ? Integer.parseInt(version.group(1)) : 0;
    }

    /// Returns the variables that are added to each program's environment.
    public Map<String, String> environment() {
        Map<String, String> all = new HashMap<>(environment);
        all.put("LC_ALL", "C");
        return all;
    }

    /// Runs a program and passes each output line to `eachLine`. A carriage return also ends a line, for progress
    /// reports.
    public Result run(List<String> command, Duration timeout, Consumer<String> eachLine) {
        try {
            Process process = start(command);
            process.getOutputStream().close();
            return finish(process, timeout, new Tail(eachLine));
        } catch (IOException e) {
            return new Result(-1, "cannot run " + resolve(command).getFirst() + ": " + e.getMessage());
        }
    }

    /// Starts a program whose output includes its errors. The caller must stop it.
    public Process start(List<String> command) throws IOException {
        return ChildProcesses.builder(resolve(command), environment()).start();
    }

    /// Returns why the program must be killed, or empty once it has exited.
    private Optional<String> await(Process process, Duration timeout) throws InterruptedException {
        if (cancelled == null) {
            return process.waitFor(timeout)
                    ? Optional.empty()
                    : Optional.of("timed out after " + timeout.toSeconds() + " s");
        }
        IdleTimer activity = new IdleTimer(() -> Stream.concat(Stream.of(process.toHandle()), process.descendants()));
        while (!process.waitFor(Duration.ofMillis(100))) {
            if (cancelled.getAsBoolean()) {
                return Optional.of("canceled");
            }
            if (activity.isIdleFor(timeout)) {
                return Optional.of("made no progress for " + timeout.toSeconds() + " s");
            }
        }
        return Optional.empty();
    }

    private Result finish(Process process, Duration timeout, Tail tail) {
        try {
            Thread reader = Thread.ofVirtual().start(() -> tail.read(process.inputReader(StandardCharsets.UTF_8)));
            Optional<String> failure = await(process, timeout);
            if (failure.isPresent()) {
                process.destroyForcibly();
            }
            // A daemon may keep the pipe open, so do not wait for the end of the output.
            reader.join(Duration.ofMillis(500));
            return failure.isEmpty()
                    ? new Result(process.exitValue(), tail.text())
                    : new Result(-1, tail.text() + "\n" + failure.get());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Result(-1, "interrupted");
        }
    }

    /// Finds the programs in Debian's location if they are not on `PATH`.
    private static Optional<Path> installed(Optional<Integer> major) {
        boolean onPath = Stream.of(System.getenv().getOrDefault("PATH", "").split(":"))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, "pg_ctl")));
        if (onPath) {
            return Optional.empty();
        }
        return selectVersion(DEBIAN, major);
    }

    /// Returns the programs of version `major`, or else the newest.
    static Optional<Path> selectVersion(Path installed, Optional<Integer> major) {
        try (Stream<Path> versions = Files.list(installed)) {
            return versions.filter(version -> Files.isExecutable(version.resolve("bin/pg_ctl")))
                    .max(Comparator.comparing((Path version) -> major.filter(wanted -> wanted == numberOf(version))
                                    .isPresent())
                            .thenComparingInt(PostgresPrograms::numberOf))
                    .map(version -> version.resolve("bin"));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static int numberOf(Path version) {
        String name = version.getFileName().toString();
        return name.matches("\\d{1,4}") ? Integer.parseInt(name) : 0;
    }

    private static final class Tail {
        private static final int MAX_LENGTH = 4_000;

        private final StringBuilder text = new StringBuilder();
        private final Consumer<String> eachLine;

        Tail(Consumer<String> eachLine) {
            this.eachLine = eachLine;
        }

        void read(Reader source) {
            StringBuilder line = new StringBuilder();
            try (BufferedReader reader = new BufferedReader(source)) {
                for (int c = reader.read(); c >= 0; c = reader.read()) {
                    if (c != '\n' && c != '\r') {
                        line.append((char) c);
                    } else if (!line.isEmpty()) {
                        append(line.toString());
                        line.setLength(0);
                    }
                }
            } catch (IOException e) {
                append("failed to read the output: " + e.getMessage());
            }
            if (!line.isEmpty()) {
                append(line.toString());
            }
        }

        private void append(String line) {
            synchronized (text) {
                text.append(line).append('\n');
                if (text.length() > MAX_LENGTH) {
                    text.delete(0, text.length() - MAX_LENGTH);
                }
            }
            eachLine.accept(line);
        }

        String text() {
            synchronized (text) {
                return text.toString();
            }
        }
    }
}
