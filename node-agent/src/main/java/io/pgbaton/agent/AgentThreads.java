package io.pgbaton.agent;

import io.pgbaton.agent.concurrent.Pause;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// The agent's threads, divided into workers, which change state, and observers, which do not.
final class AgentThreads {

    private static final Duration LAST_ACT = Duration.ofMillis(500);

    private final List<Thread> acting = new CopyOnWriteArrayList<>();
    private final List<Thread> looking = new CopyOnWriteArrayList<>();

    /// Starts a thread that controls the server, writes to the state directory or renews the lease.
    void act(String name, Runnable work) {
        acting.add(started(name, work));
    }

    /// Starts a read-only thread, which may block on the server for a long time.
    void look(String name, Runnable work) {
        looking.add(started(name, work));
    }

    private static Thread started(String name, Runnable work) {
        return Thread.ofPlatform().daemon().name(name).start(work);
    }

    void interrupt() {
        acting.forEach(Thread::interrupt);
        looking.forEach(Thread::interrupt);
    }

    /// Waits for the workers after [#interrupt], and returns whether all of them stopped in time.
    boolean actNoMore() {
        return haveEnded(acting);
    }

    static boolean haveEnded(Collection<Thread> threads) {
        return Pause.until(() -> threads.stream().noneMatch(Thread::isAlive), LAST_ACT, 2);
    }
}
