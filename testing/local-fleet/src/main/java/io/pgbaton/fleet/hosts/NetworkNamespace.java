package io.pgbaton.fleet.hosts;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.ProcessId;
import io.pgbaton.fleet.process.Signal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/// A named network namespace, as managed by `ip netns`.
public record NetworkNamespace(String name) {

    private static final Path NETNS_DIRECTORY = Path.of("/run/netns");
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    public Path file() {
        return NETNS_DIRECTORY.resolve(name);
    }

    /// Returns the prefix that runs a command in this namespace. It execs the command, so the PID does not change.
    public List<String> commandPrefix() {
        return List.of("nsenter", "--net=" + file(), "--");
    }

    /// Creates a thread in this namespace. Its sockets, child threads and child processes inherit the namespace.
    public Thread thread(String threadName, Runnable work) {
        return Thread.ofPlatform().daemon().name(threadName).unstarted(() -> {
            enter();
            work.run();
        });
    }

    /// Runs `work` on a thread in this namespace and returns its result.
    public <T> T call(Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        thread("in " + name, task).start();
        try {
            return task.get();
        } catch (ExecutionException e) {
            Throwable cause = e.getCause();
            if (cause instanceof FleetException known) {
                throw known;
            }
            throw new FleetException(
                    "Failed in namespace " + name + ": " + (cause == null ? e : cause).getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FleetException("Interrupted", e);
        }
    }

    /// Permanently moves the calling thread into this namespace.
    public void enter() {
        LinuxSyscalls.enterNetwork(file());
    }

    /// Returns all processes in this namespace, except this JVM.
    public List<ProcessId> processes() {
        return ExternalCommand.run(TIMEOUT, List.of("ip", "netns", "pids", name))
                .lines()
                .map(line -> Long.parseLong(line.strip()))
                .filter(pid -> pid != ProcessHandle.current().pid())
                .map(ProcessId::of)
                .flatMap(Optional::stream)
                .filter(ProcessId::isAlive)
                .toList();
    }

    /// Sends SIGKILL to all processes until none is left, because a process may fork just before it is killed.
    public void killAll() {
        boolean gone = Deadline.in(TIMEOUT).await(() -> {
            List<Long> pids = processes().stream().map(ProcessId::pid).toList();
            Signal.KILL.sendTo(pids);
            return pids.isEmpty();
        });
        if (!gone) {
            throw new FleetException("Some processes in " + name + " did not exit");
        }
    }
}
