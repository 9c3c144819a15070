package io.pgbaton.failover.run;

import io.pgbaton.failover.decide.state.DecisionResult;
import io.pgbaton.failover.evidence.MonotonicTime;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/// The transactions of one partition in one ownership epoch, one at a time. Decisions made during a transaction are
/// batched into the next one, so the loss of a zone needs a few transactions instead of one per cluster.
final class PartitionTransactions {

    private final int partition;
    private final long ownershipEpoch;
    private List<Pending> queued = new ArrayList<>();
    private List<Pending> inFlight = List.of();
    private Stage stage = Stage.IDLE;
    private OptionalLong awaitedEnd = OptionalLong.empty();

    PartitionTransactions(int partition, long ownershipEpoch) {
        this.partition = partition;
        this.ownershipEpoch = ownershipEpoch;
    }

    long ownershipEpoch() {
        return ownershipEpoch;
    }

    boolean isWriting() {
        return stage != Stage.IDLE;
    }

    private enum Stage {
        IDLE,
        WRITING,
        /// Committed, but not yet completely read back.
        READING_BACK,
        /// The outcome is unknown: read the decision log to its end, then decide again.
        READING_AGAIN
    }

    private record Pending(ClusterRun cluster, DecisionResult result, MonotonicTime since) {}

    void add(ClusterRun cluster, DecisionResult result, MonotonicTime since) {
        cluster.await(result);
        queued.add(new Pending(cluster, result, since));
    }

    void flush(Journal journal) {
        if (stage != Stage.IDLE || queued.isEmpty()) {
            return;
        }
        inFlight = queued;
        queued = new ArrayList<>();
        stage = Stage.WRITING;
        journal.write(
                partition,
                inFlight.stream()
                        .map(pending -> new Journal.Entry(
                                pending.result().decisions(), pending.result().events()))
                        .toList());
    }

    void settle(Journal.Outcome outcome, RecordSource bus, Meters meters, MonotonicTime now) {
        switch (outcome) {
            case Journal.Stored(int _, long decisionsEnd) -> {
                for (Pending pending : inFlight) {
                    meters.decided(now.since(pending.since()));
                    pending.result().events().forEach(meters::eventStored);
                }
                awaitedEnd = OptionalLong.of(decisionsEnd);
                stage = Stage.READING_BACK;
            }
            case Journal.Dropped _ -> {
                meters.dropped();
                awaitedEnd = OptionalLong.of(0);
                stage = Stage.READING_AGAIN;
            }
            case Journal.Uncertain _ -> {
                meters.dropped();
                awaitedEnd = bus.decisionsEnd(partition);
                stage = Stage.READING_AGAIN;
            }
        }
    }

    void release(RecordSource bus, MonotonicTime now) {
        if (stage == Stage.IDLE || stage == Stage.WRITING || !isReadBack(bus)) {
            return;
        }
        for (Pending pending : inFlight) {
            if (stage == Stage.READING_BACK) {
                pending.cluster().stored(now);
            } else {
                pending.cluster().discardAwaited(now);
            }
        }
        inFlight = List.of();
        stage = Stage.IDLE;
    }

    private boolean isReadBack(RecordSource bus) {
        if (awaitedEnd.isEmpty()) {
            awaitedEnd = bus.decisionsEnd(partition);
        }
        return awaitedEnd.isPresent() && bus.decisionsReadTo(partition) >= awaitedEnd.getAsLong();
    }
}
