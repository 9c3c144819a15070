package io.pgbaton.agent.concurrent;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/// Wakes up a waiting thread. A signal sent while no thread is waiting is remembered.
public final class WakeUp {

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition signalled = lock.newCondition();
    private boolean pending;

    public void signal() {
        lock.lock();
        try {
            pending = true;
            signalled.signalAll();
        } finally {
            lock.unlock();
        }
    }

    public void await(long millis) throws InterruptedException {
        lock.lock();
        try {
            long remainingNanos = TimeUnit.MILLISECONDS.toNanos(millis);
            while (!pending && remainingNanos > 0) {
                remainingNanos = signalled.awaitNanos(remainingNanos);
            }
            pending = false;
        } finally {
            lock.unlock();
        }
    }
}
