package io.pgbaton.simulation.time;

import java.util.ArrayDeque;
import java.util.Deque;

/// A simulated process. Killing it discards its pending steps. While it is suspended (SIGSTOP), due steps are held
/// and run when it resumes, so it can stall between any two steps.
public final class Program {

    private static final long SLICE = 200_000;

    private final Scheduler scheduler;
    private final HostClock clock;
    private final Chance chance;
    private final Deque<Runnable> held = new ArrayDeque<>();
    private int life;
    private boolean alive;
    private boolean stopped;
    private boolean hostStands;

    public Program(Scheduler scheduler, HostClock clock, Chance chance) {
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
        return stopped || hostStands;
    }

    public boolean isRunning() {
        return alive && !isStopped();
    }

    /// Returns a number that identifies the current run of this process.
    public int life() {
        return life;
    }

    public void start() {
        life++;
        alive = true;
    }

    public void kill() {
        life++;
        alive = false;
        stopped = false;
        held.clear();
    }

    public void stop() {
        stopped = alive;
    }

    public void goOn() {
        stopped = false;
        releaseIfRunning();
    }

    /// Suspends or resumes the process together with its host.
    public void hostStands(boolean still) {
        hostStands = still;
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
            later(wait, life, held.removeFirst());
        }
    }

    /// Schedules a step after `nanos` by this host's clock.
    public void after(long nanos, Runnable step) {
        later(clock.trueNanos(nanos), life, step);
    }

    /// Schedules the next step after a short random delay.
    public void then(Runnable step) {
        later(chance.step(), life, step);
    }

    private void later(long trueNanos, int ofLife, Runnable step) {
        scheduler.after(trueNanos, () -> run(ofLife, step));
    }

    private void run(int ofLife, Runnable step) {
        if (!alive || ofLife != life) {
            return;
        }
        if (isStopped()) {
            held.add(step);
        } else {
            step.run();
        }
    }

    /// Wraps the handler of an external input, such as a response, so that only the current run executes it.
    public Runnable taking(Runnable step) {
        int now = life;
        return () -> run(now, step);
    }
}
