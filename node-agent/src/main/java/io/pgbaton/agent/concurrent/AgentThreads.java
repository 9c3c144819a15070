package io.pgbaton.agent.concurrent;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// The agent's threads, divided into workers, which change state, and observers, which do not.
public final class AgentThreads {

    private static final Duration STOP_TIMEOUT = Duration.ofMillis(500);

    private final Scheduler scheduler = new Scheduler();
    private final List<Thread> workers = new CopyOnWriteArrayList<>();
    private final List<Thread> observers = new CopyOnWriteArrayList<>();

    public Scheduler scheduler() {
        return scheduler;
    }

    /// Starts a thread that controls the server, writes to the state directory or renews the lease.
    public void startWorker(String name, Runnable work) {
        workers.add(startDaemon(name, work));
    }

    /// Starts a read-only thread, which may block on the server for a long time.
    public void startObserver(String name, Runnable work) {
        observers.add(startDaemon(name, work));
    }

    private static Thread startDaemon(String name, Runnable work) {
        return Thread.ofPlatform().daemon().name(name).start(work);
    }

    public void interrupt() {
        workers.forEach(Thread::interrupt);
        observers.forEach(Thread::interrupt);
        workers.addAll(scheduler.stop());
    }

    /// Waits for the workers after [#interrupt], and returns whether all of them stopped in time.
    public boolean awaitWorkers() {
        return awaitTermination(workers);
    }

    public static boolean awaitTermination(Collection<Thread> threads) {
        return Pause.until(() -> threads.stream().noneMatch(Thread::isAlive), STOP_TIMEOUT, 2);
    }
}
