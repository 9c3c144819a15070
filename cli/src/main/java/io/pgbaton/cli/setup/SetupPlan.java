package io.pgbaton.cli.setup;

import io.pgbaton.cli.host.HostCommand;
import io.pgbaton.cli.host.HostFiles;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.session.Session;
import io.pgbaton.credentials.JsonFile;
import io.pgbaton.credentials.PrivateFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/// The steps of a setup. Completed steps are recorded, so that a repeated command continues where it stopped
/// and keeps later edits. An interrupted step runs again, so each must be repeatable.
public final class SetupPlan {

    public static final Path DIRECTORY = HostFiles.ETC.resolve("setup");
    private static final Duration WAIT = Duration.ofMinutes(3);
    private static final Duration LOCK_WAIT = Duration.ofSeconds(30);
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

    private record Step(String id, String description, Runnable action) {}

    private final Session session;
    private final JsonFile<String[]> journal;
    private final List<Step> steps = new ArrayList<>();

    public SetupPlan(Session session, String name) {
        this.session = session;
        this.journal = new JsonFile<>(DIRECTORY.resolve(name + "-steps.json"), String[].class);
    }

    private List<String> done() {
        return journal.read().map(Arrays::asList).orElse(List.of());
    }

    public boolean isDone(String id) {
        return done().contains(id);
    }

    public void add(String id, String description, Runnable action) {
        if (!isDone(id)) {
            steps.add(new Step(id, description, action));
        }
    }

    /// Adds a step even if it has been completed before.
    public void repeat(String id, String description, Runnable action) {
        steps.add(new Step(id, description, action));
    }

    public void print() {
        session.result(steps.isEmpty() ? "This host is already set up." : "Plan:");
        for (int number = 1; number <= steps.size(); number++) {
            session.result("  " + number + ". " + steps.get(number - 1).description());
        }
    }

    /// Runs `setup` while no other setup can run on this host. It waits for as long as `control sync` can take.
    public static void exclusively(Runnable setup) {
        long deadline = System.nanoTime() + LOCK_WAIT.toNanos();
        while (!tryExclusively(setup)) {
            if (System.nanoTime() - deadline > 0) {
                throw CommandFailed.badConfig("another pgbaton setup is running on this host");
            }
            LockSupport.parkNanos(RETRY_INTERVAL.toNanos());
        }
    }

    /// Returns false if another setup is running.
    public static boolean tryExclusively(Runnable setup) {
        try (FileChannel file = PrivateFile.openLock(Path.of("/run/pgbaton-setup.lock"));
                FileLock lock = file.tryLock()) {
            if (lock != null) {
                setup.run();
            }
            return lock != null;
        } catch (IOException e) {
            throw CommandFailed.badConfig("cannot lock this host for the setup: " + e);
        }
    }

    /// Stores the choices that a repeated run must use.
    public static <T> void remember(JsonFile<T> file, T choices) {
        HostCommand.of("mkdir", "-p", "-m", "755", HostFiles.ETC).run();
        file.write(choices);
    }

    public void run() {
        steps.forEach(this::execute);
    }

    private void execute(Step step) {
        try {
            step.action().run();
        } catch (CommandFailed e) {
            throw new CommandFailed(
                    e.exitCode(),
                    "failed to " + step.description() + ": " + e.line() + ". Run this command again to continue");
        }
        journal.write(
                Stream.concat(done().stream(), Stream.of(step.id())).distinct().toArray(String[]::new));
        session.result("done: " + step.description());
    }

    /// Repeats `check` until it stops failing. After a timeout, the error points to the log of `unit`.
    public static void retry(String unit, Runnable check) {
        retryOrAdvise("see journalctl -u " + unit, check);
    }

    public static void retryOrAdvise(String advice, Runnable check) {
        long deadline = System.nanoTime() + WAIT.toNanos();
        while (true) {
            try {
                check.run();
                return;
            } catch (CommandFailed e) {
                if (System.nanoTime() - deadline > 0) {
                    throw new CommandFailed(e.exitCode(), e.line() + " (" + advice + ")");
                }
                LockSupport.parkNanos(RETRY_INTERVAL.toNanos());
            }
        }
    }
}
