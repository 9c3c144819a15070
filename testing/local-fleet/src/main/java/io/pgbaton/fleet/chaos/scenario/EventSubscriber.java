package io.pgbaton.fleet.chaos.scenario;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.fleet.kafka.CommittedReader;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;

/// Collects the events published since a mistake was made, and deduplicates them by ID as a consumer of the public
/// topic would. Not thread-safe.
final class EventSubscriber implements AutoCloseable {

    private static final Duration POLL = Duration.ofMillis(50);

    private final CommittedReader reader;
    private final String cluster;
    private final Map<String, ClusterEvent> events = new LinkedHashMap<>();

    private EventSubscriber(CommittedReader reader, String cluster) {
        this.reader = reader;
        this.cluster = cluster;
    }

    /// Subscribes to new events, with the connection and authentication settings in `kafka`.
    static EventSubscriber since(Map<String, Object> kafka, String cluster) {
        return new EventSubscriber(CommittedReader.fromNow(kafka, Topic.EVENTS), cluster);
    }

    /// Waits for a deleted topic to be re-created, and reads it from the beginning.
    void restartFromBeginning() {
        reader.seekToBeginning();
    }

    EventDigest digest() {
        boolean more = true;
        while (more) {
            ConsumerRecords<String, byte[]> records = reader.poll(POLL);
            more = !records.isEmpty();
            for (ConsumerRecord<String, byte[]> record : records) {
                if (cluster.equals(record.key())
                        && JsonCodec.read(record.value(), ClusterEvent.class)
                                instanceof JsonCodec.Known<ClusterEvent>(ClusterEvent event)) {
                    events.putIfAbsent(event.id(), event);
                }
            }
        }
        return new EventDigest(List.copyOf(events.values()));
    }

    @Override
    public void close() {
        reader.close();
    }
}
