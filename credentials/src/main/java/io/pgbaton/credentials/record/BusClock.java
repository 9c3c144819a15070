package io.pgbaton.credentials.record;

import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Estimates the brokers' time from their latest acknowledgements. A record is valid only if it is appended soon
/// after it was signed, and host clocks can be off by days. The host's clock is used until the first
/// acknowledgement.
public final class BusClock {

    private static final String ANYWHERE = "";

    private final InstantSource clock;
    /// Milliseconds by which the brokers are ahead of this host: per partition, per topic and overall.
    private final Map<String, Long> ahead = new ConcurrentHashMap<>();

    public BusClock(InstantSource clock) {
        this.clock = clock;
    }

    /// Returns the Unix time in milliseconds on the partition's leader. `partition` is null if the producer chooses
    /// it.
    public long millis(String topic, @Nullable Integer partition) {
        Long there = partition == null ? null : ahead.get(topic + "-" + partition);
        Long by = there == null ? ahead.getOrDefault(topic, ahead.get(ANYWHERE)) : there;
        return clock.millis() + (by == null ? 0 : by);
    }

    /// Records that a record with the append time `millis` has just been acknowledged.
    public void heard(String topic, int partition, long millis) {
        long by = millis - clock.millis();
        ahead.put(topic + "-" + partition, by);
        ahead.put(topic, by);
        ahead.put(ANYWHERE, by);
    }
}
