package io.pgbaton.kafka;

import io.pgbaton.credentials.signing.SignatureViolation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Counts records that failed signature verification, and logs each kind of violation at most once a minute.
public final class SignatureViolations implements SignatureViolation.Listener {

    private static final Logger LOG = LoggerFactory.getLogger(SignatureViolations.class);
    private static final long LOG_INTERVAL_NANOS = Duration.ofMinutes(1).toNanos();
    private static final long RECENT_NANOS = Duration.ofMinutes(10).toNanos();

    private final Map<Kind, Count> counts = new ConcurrentHashMap<>();
    private final List<SignatureViolation.Listener> listeners = new CopyOnWriteArrayList<>();

    /// The labels of a counter.
    public record Kind(String topic, SignatureViolation.Reason reason) {}

    private static final class Count {
        private long all;
        private long lastLogged = System.nanoTime() - LOG_INTERVAL_NANOS;
        private long last;
        private String lastDescription = "";

        /// Counts the record and returns whether it should be logged.
        synchronized boolean add(SignatureViolation record, long now) {
            all++;
            last = now;
            lastDescription = "the latest was for cluster \"" + record.cluster() + "\": " + record.details();
            if (now - lastLogged < LOG_INTERVAL_NANOS) {
                return false;
            }
            lastLogged = now;
            return true;
        }

        synchronized long all() {
            return all;
        }

        synchronized boolean isRecent(long now) {
            return now - last < RECENT_NANOS;
        }

        synchronized String lastDescription() {
            return lastDescription;
        }
    }

    /// Adds a listener for every violation. It runs on the consumer thread and must not block.
    public void addListener(SignatureViolation.Listener listener) {
        listeners.add(listener);
    }

    @Override
    public void refused(SignatureViolation record) {
        Count count = counts.computeIfAbsent(new Kind(record.topic(), record.reason()), _ -> new Count());
        if (count.add(record, System.nanoTime())) {
            LOG.warn(
                    "{} records on {} that failed signature verification ({}): {} so far; {}",
                    record.dropped() ? "Dropping" : "Accepting (because signatures = warn)",
                    record.topic(),
                    record.reason().word(),
                    count.all(),
                    count.lastDescription());
        }
        listeners.forEach(listener -> listener.refused(record));
    }

    public long count(Kind kind) {
        Count count = counts.get(kind);
        return count == null ? 0 : count.all();
    }

    public Map<Kind, Long> counts() {
        Map<Kind, Long> all = new TreeMap<>(Comparator.comparing(Kind::topic).thenComparing(Kind::reason));
        counts.forEach((kind, count) -> all.put(kind, count.all()));
        return all;
    }

    /// Returns one line for each kind of violation that occurred in the last ten minutes.
    public List<String> problems() {
        long now = System.nanoTime();
        List<String> problems = new ArrayList<>();
        counts().forEach((kind, all) -> {
            Count count = counts.get(kind);
            if (count != null && count.isRecent(now)) {
                problems.add(all + " records on " + kind.topic() + " failed signature verification ("
                        + kind.reason().word() + "); " + count.lastDescription());
            }
        });
        return problems;
    }
}
