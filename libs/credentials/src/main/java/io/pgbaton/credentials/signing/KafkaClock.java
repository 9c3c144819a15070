package io.pgbaton.credentials.signing;

import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Estimates the brokers' time from their latest acknowledgements. A record is valid only if it is appended soon
/// after it was signed, and host clocks can be off by days. The host's clock is used until the first
/// acknowledgement.
public final class KafkaClock {

    private static final String ANY_TOPIC = "";

    private final InstantSource clock;
    /// Milliseconds by which the brokers are ahead of this host: per partition, per topic and overall.
    private final Map<String, Long> offsets = new ConcurrentHashMap<>();

    public KafkaClock(InstantSource clock) {
        this.clock = clock;
    }

    /// Returns the Unix time in milliseconds on the partition's leader. `partition` is null if the producer chooses
    /// it.
    public long millis(String topic, @Nullable Integer partition) {
        Long partitionOffset = partition == null ? null : offsets.get(topic + "-" + partition);
        Long offset = partitionOffset == null ? offsets.getOrDefault(topic, offsets.get(ANY_TOPIC)) : partitionOffset;
        return clock.millis() + (offset == null ? 0 : offset);
    }

    /// Records that a record with the append time `millis` has just been acknowledged.
    public void onAcknowledged(String topic, int partition, long millis) {
        long offset = millis - clock.millis();
        offsets.put(topic + "-" + partition, offset);
        offsets.put(topic, offset);
        offsets.put(ANY_TOPIC, offset);
    }
}
