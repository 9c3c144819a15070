package io.pgbaton.simulation.bus;

import io.pgbaton.contracts.Topic;
import io.pgbaton.credentials.record.BusClock;
import io.pgbaton.credentials.record.ReplayWatch;
import io.pgbaton.credentials.record.SignedRecord;
import io.pgbaton.credentials.record.SpeakingRights;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// Filters one topic's records for one reader with the production implementation of rule D3.
public final class Hearing {

    private final Topic topic;
    private final ReplayWatch replays;
    private final boolean heedsAll;

    Hearing(Topic topic, BusClock clock, boolean heedsAll) {
        this.topic = topic;
        this.replays = new ReplayWatch(clock);
        this.heedsAll = heedsAll;
    }

    public <R> List<R> of(SimulatedTopic.Batch<R> batch) {
        List<R> heard = new ArrayList<>();
        for (SimulatedTopic.Placed<R> each : batch.placed()) {
            if (heedsAll || counts(each)) {
                heard.add(each.written().record());
            }
        }
        return heard;
    }

    private boolean counts(SimulatedTopic.Placed<?> placed) {
        Written.Signature signature = placed.written().signature();
        if (signature == null
                || !SpeakingRights.mayWrite(
                        signature.who(), topic, placed.written().head(topic))) {
            return false;
        }
        SignedRecord record = new SignedRecord(
                topic.topicName(), 0, placed.offset(), Instant.ofEpochMilli(placed.millis()), null, null, null);
        return replays.problem(record, signature.who().uri(), signature.stamp()).isEmpty();
    }
}
