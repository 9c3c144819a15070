package io.pgbaton.agent.concurrent;

import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the agent's periodic jobs one after another, on ticks that they share, so that an idle agent rarely wakes up.
///
/// A job may block on a hung server, a stalled disk or a lost peer. Two threads therefore take the ticks in turn, and
/// another is started whenever none is left to take the next tick. A blocked job delays the others by one tick. Virtual
/// threads would not do: a stalled disk pins their carriers, which the lease grants need.
public final class Scheduler {

    private static final long TICK_MILLIS = 250;

    private static final Logger LOG = LoggerFactory.getLogger(Scheduler.class);

    private final List<Job> jobs = new ArrayList<>();
    /// The tick for which each waiting thread waits.
    private final Set<Long> alarms = new HashSet<>();
    private final long origin = System.nanoTime();
    private boolean stopped;

    /// One run of a job. A failure is logged, and the job runs again after its interval.
    public interface Work {
        void run() throws IOException, SQLException, InterruptedException;
    }

    /// A periodic job. It never runs concurrently with itself.
    public static final class Job {
        private final String purpose;
        private final LongSupplier intervalMillis;
        private final Work work;
        private final LogThrottle warnings = new LogThrottle();
        private final boolean awaited;
        private volatile boolean reactive;
        private @Nullable Thread runner;
        private long dueAt;

        private Job(String purpose, LongSupplier intervalMillis, Work work, boolean awaited) {
            this.awaited = awaited;
            this.purpose = purpose;
            this.intervalMillis = intervalMillis;
            this.work = work;
        }

        /// Also runs the job after each [Scheduler#signal].
        public void alsoOnSignal() {
            reactive = true;
        }

        private void run() {
            try {
                work.run();
            } catch (IOException | SQLException | RuntimeException e) {
                if (!Thread.currentThread().isInterrupted()) {
                    warnings.failed(LOG, purpose, e);
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /// Runs `work` at the next tick, and then after each interval, at most once per tick. `purpose` completes the
    /// phrase "Failed to".
    public Job every(long intervalMillis, String purpose, Work work) {
        return every(() -> intervalMillis, purpose, work);
    }

    /// Takes the interval from `intervalMillis` after each run.
    public Job every(LongSupplier intervalMillis, String purpose, Work work) {
        return add(new Job(purpose, intervalMillis, work, true));
    }

    /// Like `every`, for a job that may block for a long time and cannot disturb the next agent. [#stop] does not
    /// return its thread.
    public Job watch(long intervalMillis, String purpose, Work work) {
        return watch(() -> intervalMillis, purpose, work);
    }

    public Job watch(LongSupplier intervalMillis, String purpose, Work work) {
        return add(new Job(purpose, intervalMillis, work, false));
    }

    private synchronized Job add(Job job) {
        jobs.add(job);
        if (alarms.isEmpty()) {
            addThread();
        }
        return job;
    }

    /// Runs the jobs that react to a signal immediately.
    public synchronized void signal() {
        jobs.stream().filter(job -> job.reactive).forEach(job -> job.dueAt = -1);
        notify();
    }

    /// Starts no further job, and interrupts the running ones. Returns the threads that the caller must wait for.
    public synchronized List<Thread> stop() {
        stopped = true;
        notifyAll();
        jobs.stream().flatMap(job -> Stream.ofNullable(job.runner)).forEach(Thread::interrupt);
        return jobs.stream()
                .filter(job -> job.awaited)
                .flatMap(job -> Stream.ofNullable(job.runner))
                .toList();
    }

    private void addThread() {
        long alarm = claimTick();
        Thread.ofPlatform().daemon().name("scheduler").start(() -> work(alarm));
    }

    private void work(long firstAlarm) {
        for (long alarm = firstAlarm; alarm > 0; alarm = claimTick()) {
            await(alarm);
            for (Job job = takeDue(); job != null; job = takeDue()) {
                job.run();
                finish(job, job.intervalMillis.getAsLong());
            }
        }
    }

    /// Returns 0 if the calling thread is not needed.
    private synchronized long claimTick() {
        if (stopped || alarms.size() >= 2) {
            return 0;
        }
        long next = lastTick() + TICK_MILLIS;
        long alarm = alarms.contains(next) ? next + TICK_MILLIS : next;
        alarms.add(alarm);
        return alarm;
    }

    @SuppressWarnings("WaitNotInLoop") // waking up early does no harm
    private synchronized void await(long alarm) {
        try {
            if (!stopped && jobs.stream().noneMatch(job -> job.dueAt < 0 && job.runner == null)) {
                wait(Math.max(1, alarm - now()));
            }
        } catch (InterruptedException _) {
            // A job has left this thread interrupted. The next one must start without that.
        }
        alarms.remove(alarm);
    }

    private synchronized @Nullable Job takeDue() {
        Job first = null;
        for (Job job : jobs) {
            first = job.runner == null && (first == null || job.dueAt < first.dueAt) ? job : first;
        }
        if (stopped || first == null || first.dueAt > now()) {
            return null;
        }
        first.runner = Thread.currentThread();
        first.dueAt = Long.MAX_VALUE;
        if (alarms.isEmpty()) {
            addThread();
        }
        return first;
    }

    private synchronized void finish(Job job, long intervalMillis) {
        job.runner = null;
        job.dueAt = Math.min(job.dueAt, lastTick() + Math.max(intervalMillis, TICK_MILLIS));
    }

    private long lastTick() {
        return now() / TICK_MILLIS * TICK_MILLIS;
    }

    private long now() {
        return (System.nanoTime() - origin) / 1_000_000;
    }
}
