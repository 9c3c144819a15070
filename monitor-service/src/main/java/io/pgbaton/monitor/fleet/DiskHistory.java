package io.pgbaton.monitor.fleet;

import io.pgbaton.contracts.vitals.ServerVitals;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;

/// The free space on a server's file systems over the last hour, sampled every five minutes to predict when one
/// will be full. Immutable and bounded.
public final class DiskHistory {

    static final DiskHistory EMPTY = new DiskHistory(new long[0]);

    private static final int EVERY_SECONDS = 300;
    private static final int LOOKS = 12;
    private static final int SHORTEST_SECONDS = 1_800;
    /// Values per sample: the time, and the free bytes on the data and WAL volumes.
    private static final int WIDTH = 3;

    private final long[] looks;

    private DiskHistory(long[] looks) {
        this.looks = looks;
    }

    DiskHistory and(Instant at, ServerVitals vitals) {
        long data = free(vitals, 0);
        if (data < 0 || (looks.length > 0 && at.getEpochSecond() - looks[looks.length - WIDTH] < EVERY_SECONDS)) {
            return this;
        }
        int from = looks.length == LOOKS * WIDTH ? WIDTH : 0;
        long[] more = Arrays.copyOfRange(looks, from, looks.length + WIDTH);
        more[more.length - WIDTH] = at.getEpochSecond();
        more[more.length - WIDTH + 1] = data;
        more[more.length - WIDTH + 2] = free(vitals, 1);
        return new DiskHistory(more);
    }

    private static long free(ServerVitals vitals, int volume) {
        return vitals.volumes().size() > volume ? vitals.volumes().get(volume).free() : -1;
    }

    /// Whether the samples cover enough time for a prediction.
    public boolean tells(Instant now) {
        return looks.length > 0 && now.getEpochSecond() - looks[0] >= SHORTEST_SECONDS;
    }

    /// Returns the time until the volume at this index in [ServerVitals#volumes] is full, or empty if it is not
    /// filling. It uses the lower of the growth rates over the whole period and over its second half, so that a
    /// one-time write or recycled WAL is not mistaken for a trend.
    public Optional<Duration> fullIn(int volume, long free, Instant now) {
        if (!tells(now)) {
            return Optional.empty();
        }
        int middle = looks.length / WIDTH / 2 * WIDTH;
        double bytesPerSecond = Math.min(rate(0, volume, free, now), rate(middle, volume, free, now));
        return bytesPerSecond < 1 ? Optional.empty() : Optional.of(Duration.ofSeconds((long) (free / bytesPerSecond)));
    }

    private double rate(int look, int volume, long free, Instant now) {
        long seconds = now.getEpochSecond() - looks[look];
        long before = looks[look + 1 + volume];
        return before < 0 || seconds <= 0 ? 0 : (double) (before - free) / seconds;
    }
}
