package io.pgbaton.simulation.kafka;

import io.pgbaton.contracts.Topic;
import io.pgbaton.credentials.signing.KafkaClock;
import io.pgbaton.credentials.signing.PublishPermissions;
import io.pgbaton.credentials.signing.ReplayDetector;
import io.pgbaton.credentials.signing.SignedRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// Filters one topic's records for one reader with the production implementation of rule D3.
public final class SignatureFilter {

    private final Topic topic;
    private final ReplayDetector replays;
    private final boolean acceptsAll;

    SignatureFilter(Topic topic, KafkaClock clock, boolean acceptsAll) {
        this.topic = topic;
        this.replays = new ReplayDetector(clock);
        this.acceptsAll = acceptsAll;
    }

    public <R> List<R> of(SimulatedTopic.Batch<R> batch) {
        List<R> accepted = new ArrayList<>();
        for (SimulatedTopic.Stored<R> each : batch.stored()) {
            if (acceptsAll || isAuthorized(each)) {
                accepted.add(each.written().record());
            }
        }
        return accepted;
    }

    private boolean isAuthorized(SimulatedTopic.Stored<?> placed) {
        SignedValue.Signature signature = placed.written().signature();
        if (signature == null
                || !PublishPermissions.mayWrite(
                        signature.signer(), topic, placed.written().head(topic))) {
            return false;
        }
        SignedRecord record = new SignedRecord(
                topic.topicName(), 0, placed.offset(), Instant.ofEpochMilli(placed.millis()), null, null, null);
        return replays.problem(record, signature.signer().uri(), signature.stamp())
                .isEmpty();
    }
}
