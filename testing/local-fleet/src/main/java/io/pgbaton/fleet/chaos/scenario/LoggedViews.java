package io.pgbaton.fleet.chaos.scenario;

import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.kafka.CommittedReader;
import io.pgbaton.fleet.run.Fleet;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;

/// Follows the views in a decision log that may not exist yet. It keeps its connections, because repeated TLS
/// handshakes would slow down the recovery that it measures.
final class LoggedViews implements AutoCloseable {

    private static final Duration INTERVAL = Duration.ofMillis(500);

    private final CommittedReader log;
    private final Map<String, ClusterView> views = new HashMap<>();
    private boolean reading;

    LoggedViews(Fleet fleet) {
        this.log = new CommittedReader(fleet.login().kafka(), Topic.DECISIONS);
    }

    /// Waits briefly for new records, and returns the latest view of each cluster by name.
    Map<String, ClusterView> poll() {
        try {
            if (!reading) {
                log.seekToBeginning();
                reading = true;
            }
            for (ConsumerRecord<String, byte[]> record : log.poll(INTERVAL)) {
                if (JsonCodec.read(record.value(), Decision.class)
                        instanceof JsonCodec.Known<Decision>(Decision.ViewChanged changed)) {
                    views.put(record.key(), changed.view());
                }
            }
        } catch (FleetException | KafkaException _) {
            LockSupport.parkNanos(INTERVAL.toNanos());
        }
        return Map.copyOf(views);
    }

    @Override
    public void close() {
        log.close();
    }
}
