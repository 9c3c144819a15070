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

    private static final int INTERVAL_SECONDS = 300;
    private static final int MAX_SAMPLES = 12;
    private static final int MIN_SPAN_SECONDS = 1_800;
    /// Values per sample: the time, and the free bytes on up to three volumes.
    private static final int WIDTH = 4;

    private final long[] samples;

    private DiskHistory(long[] samples) {
        this.samples = samples;
    }

    DiskHistory withSample(Instant at, ServerVitals vitals) {
        long data = free(vitals, 0);
        if (data < 0
                || (samples.length > 0 && at.getEpochSecond() - samples[samples.length - WIDTH] < INTERVAL_SECONDS)) {
            return this;
        }
        int from = samples.length == MAX_SAMPLES * WIDTH ? WIDTH : 0;
        long[] more = Arrays.copyOfRange(samples, from, samples.length + WIDTH);
        more[more.length - WIDTH] = at.getEpochSecond();
        more[more.length - WIDTH + 1] = data;
        more[more.length - WIDTH + 2] = free(vitals, 1);
        more[more.length - WIDTH + 3] = free(vitals, 2);
        return new DiskHistory(more);
    }

    private static long free(ServerVitals vitals, int volume) {
        return vitals.volumes().size() > volume ? vitals.volumes().get(volume).free() : -1;
    }

    /// Whether the samples cover enough time for a prediction.
    public boolean hasEnoughData(Instant now) {
        return samples.length > 0 && now.getEpochSecond() - samples[0] >= MIN_SPAN_SECONDS;
    }

    /// Returns the time until the volume at this index in [ServerVitals#volumes] is full, or empty if it is not
    /// filling. It uses the lower of the growth rates over the whole period and over its second half, so that a
    /// one-time write or recycled WAL is not mistaken for a trend.
    public Optional<Duration> fullIn(int volume, long free, Instant now) {
        if (!hasEnoughData(now)) {
            return Optional.empty();
        }
        int middle = samples.length / WIDTH / 2 * WIDTH;
        double bytesPerSecond = Math.min(rate(0, volume, free, now), rate(middle, volume, free, now));
        return bytesPerSecond < 1 ? Optional.empty() : Optional.of(Duration.ofSeconds((long) (free / bytesPerSecond)));
    }

    private double rate(int sampleIndex, int volume, long free, Instant now) {
        long seconds = now.getEpochSecond() - samples[sampleIndex];
        long before = samples[sampleIndex + 1 + volume];
        return before < 0 || seconds <= 0 ? 0 : (double) (before - free) / seconds;
    }
}
