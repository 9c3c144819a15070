package io.pgbaton.simulation.runtime;

import java.util.List;
import java.util.SplittableRandom;

/// The source of all randomness in a simulation, derived from one seed.
public final class SeededRandom {

    private static final long MICROS = 1_000;
    private static final long MILLIS = 1_000_000;

    private final SplittableRandom random;

    public SeededRandom(long seed) {
        this.random = new SplittableRandom(seed);
    }

    public long between(long min, long max) {
        return min >= max ? min : random.nextLong(min, max + 1);
    }

    public long millis(long min, long max) {
        return between(min * MILLIS, max * MILLIS);
    }

    /// Returns true with a probability of 1 in `n`.
    public boolean onceIn(int n) {
        return random.nextInt(n) == 0;
    }

    public boolean percent(int percent) {
        return random.nextInt(100) < percent;
    }

    public <T> T of(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    /// Returns the delay between two steps of a process: usually microseconds, and occasionally a scheduler time
    /// slice.
    public long step() {
        return onceIn(50) ? between(MILLIS, 20 * MILLIS) : between(10 * MICROS, 300 * MICROS);
    }
}
