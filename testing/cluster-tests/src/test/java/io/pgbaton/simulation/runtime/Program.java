package io.pgbaton.simulation.runtime;

import java.util.ArrayDeque;
import java.util.Deque;

/// A simulated process. Killing it discards its pending steps. While it is suspended (SIGSTOP), due steps are held
/// and run when it resumes, so it can stall between any two steps.
public final class Program {

    private static final long SLICE = 200_000;

    private final Scheduler scheduler;
    private final HostClock clock;
    private final SeededRandom chance;
    private final Deque<Runnable> held = new ArrayDeque<>();
    private int incarnation;
    private boolean alive;
    private boolean stopped;
    private boolean hostSuspended;

    public Program(Scheduler scheduler, HostClock clock, SeededRandom chance) {
        this.scheduler = scheduler;
        this.clock = clock;
        this.chance = chance;
    }

    public HostClock clock() {
        return clock;
    }

    public boolean isAlive() {
        return alive;
    }

    public boolean isStopped() {
        return stopped || hostSuspended;
    }

    public boolean isRunning() {
        return alive && !isStopped();
    }

    /// Returns a number that identifies the current run of this process.
    public int incarnation() {
        return incarnation;
    }

    public void start() {
        incarnation++;
        alive = true;
    }

    public void kill() {
        incarnation++;
        alive = false;
        stopped = false;
        held.clear();
    }

    public void stop() {
        stopped = alive;
    }

    public void resume() {
        stopped = false;
        releaseIfRunning();
    }

    /// Suspends or resumes the process together with its host.
    public void hostSuspended(boolean suspended) {
        hostSuspended = suspended;
        releaseIfRunning();
    }

    private void releaseIfRunning() {
        if (!isStopped()) {
            release();
        }
    }

    private void release() {
        long wait = 0;
        while (!held.isEmpty()) {
            wait += chance.between(0, SLICE);
            later(wait, incarnation, held.removeFirst());
        }
    }

    /// Schedules a step after `nanos` by this host's clock.
    public void after(long nanos, Runnable step) {
        later(clock.trueNanos(nanos), incarnation, step);
    }

    /// Schedules the next step after a short random delay.
    public void then(Runnable step) {
        later(chance.step(), incarnation, step);
    }

    private void later(long trueNanos, int ofIncarnation, Runnable step) {
        scheduler.after(trueNanos, () -> run(ofIncarnation, step));
    }

    private void run(int ofIncarnation, Runnable step) {
        if (!alive || ofIncarnation != incarnation) {
            return;
        }
        if (isStopped()) {
            held.add(step);
        } else {
            step.run();
        }
    }

    /// Wraps the handler of an external input, such as a response, so that only the current run executes it.
    public Runnable callback(Runnable step) {
        int now = incarnation;
        return () -> run(now, step);
    }
}
