package io.pgbaton.simulation.bus;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.json.Placement;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.Report;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.credentials.record.BusClock;
import io.pgbaton.simulation.time.Scheduler;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Simulates the Kafka cluster as a single endpoint that is up or down and keeps what it acknowledged. The decision
/// log's transactional ID belongs to the producer that initialized it last, and older producers are fenced.
public final class SimulatedBus {

    public static final String PLACE = "bus";

    private static final Placement PLACES = new Placement(24);
    private static final int COPIED = 50;
    private static final long TRANSACTION_TIMEOUT = 15_000_000_000L;

    /// The broker's clock at the start of the simulation, in epoch milliseconds.
    private static final long BEGAN = 1_800_000_000_000L;

    private final Scheduler scheduler;
    private final InstantSource clock;
    private final SimulatedTopic<Report> heartbeats;
    private final SimulatedTopic<Decision> decisions;
    private final SimulatedTopic<Request> requests;
    private final SimulatedTopic<ClusterEvent> events;
    private final List<Consumer<Report>> overtaking = new ArrayList<>();
    private final ClusterId cluster;
    private final Ways ways;
    private boolean up = true;
    private int epoch;
    private @Nullable Transaction open;

    /// If `fences` is false, an older holder of the transactional ID can keep writing. If `acceptsAll` is true,
    /// readers do not check signatures.
    public record Ways(boolean fences, boolean heedsAll) {}

    public SimulatedBus(Scheduler scheduler, ClusterId cluster, Ways ways) {
        this.cluster = cluster;
        this.scheduler = scheduler;
        this.ways = ways;
        this.clock = () -> Instant.ofEpochMilli(BEGAN + scheduler.now() / 1_000_000);
        this.heartbeats = new SimulatedTopic<>(Topic.HEARTBEATS, cluster, clock);
        this.decisions = new SimulatedTopic<>(Topic.DECISIONS, cluster, clock);
        this.requests = new SimulatedTopic<>(Topic.REQUESTS, cluster, clock);
        this.events = new SimulatedTopic<>(Topic.EVENTS, cluster, clock);
    }

    /// Returns a filter for one reader.
    public Hearing hearing(SimulatedTopic<?> topic) {
        return new Hearing(topic.topic(), new BusClock(clock), ways.heedsAll());
    }

    public ClusterId cluster() {
        return cluster;
    }

    /// Registers a reader that receives freeze responses ahead of the topic's order, which real Kafka never does.
    public void onAnswer(Consumer<Report> reader) {
        overtaking.add(reader);
    }

    /// Appends a report, and passes a freeze response to the readers that bypass the topic.
    public int append(Report report) {
        if (report instanceof FreezeAnswer) {
            List.copyOf(overtaking).forEach(reader -> reader.accept(report));
        }
        return heartbeats.append(report);
    }

    /// Returns an action that copies the cluster's latest records to a wrong key or partition each time it runs. If
    /// `everywhere` is true, readers accept misplaced records.
    public Runnable astray(boolean everywhere) {
        Runnable reports = astray(heartbeats, Report.class, everywhere);
        Runnable decided = astray(decisions, Decision.class, everywhere);
        return () -> {
            reports.run();
            decided.run();
        };
    }

    private <R> Runnable astray(SimulatedTopic<R> topic, Class<R> type, boolean everywhere) {
        List<R> heeded = topic.from(Math.max(0, topic.end() - COPIED), COPIED).records().stream()
                .filter(record -> everywhere || isHeededAstray(record, type))
                .toList();
        return () -> heeded.forEach(topic::append);
    }

    /// Applies the production check that every reader uses.
    private <R> boolean isHeededAstray(R record, Class<R> type) {
        byte[] key = cluster.name().getBytes(StandardCharsets.UTF_8);
        byte[] another = "another".getBytes(StandardCharsets.UTF_8);
        byte[] said = JsonCodec.write(record);
        return Stream.of(
                        PLACES.read(key, PLACES.partitionOf(key) + 1, said, type),
                        PLACES.read(another, PLACES.partitionOf(another), said, type),
                        PLACES.read(null, PLACES.partitionOf(key), said, type))
                .anyMatch(read -> read instanceof JsonCodec.Known<R>);
    }

    /// Kafka comes back empty. Producers of the old cluster cannot write to the new one.
    public void loseData() {
        abort(open);
        epoch++;
        List.of(heartbeats, decisions, requests, events).forEach(SimulatedTopic::lose);
    }

    public boolean isUp() {
        return up;
    }

    public void up(boolean now) {
        up = now;
    }

    public SimulatedTopic<Report> heartbeats() {
        return heartbeats;
    }

    public SimulatedTopic<Decision> decisions() {
        return decisions;
    }

    public SimulatedTopic<Request> requests() {
        return requests;
    }

    public SimulatedTopic<ClusterEvent> events() {
        return events;
    }

    /// Simulates `initTransactions`, which aborts the previous owner's open transaction and fences it (rule O1).
    public int takeOver() {
        if (ways.fences()) {
            abort(open);
        }
        return ++epoch;
    }

    public boolean isFenced(int holder) {
        return ways.fences() && holder != epoch;
    }

    /// Appends in a new transaction, or returns null if the producer is fenced. The broker aborts it after a
    /// timeout.
    public @Nullable Transaction begin(int holder, List<Decision> written) {
        if (isFenced(holder)) {
            return null;
        }
        abort(ways.fences() ? open : null);
        Transaction begun = new Transaction();
        open = begun;
        written.forEach(decision -> decisions.append(decision, begun));
        scheduler.after(TRANSACTION_TIMEOUT, () -> abort(begun));
        return begun;
    }

    /// Returns the offset after the transaction, or zero if it was already aborted.
    public int commit(Transaction transaction, List<ClusterEvent> told) {
        if (!transaction.isOver()) {
            transaction.commit();
            decisions.ended(transaction);
            told.forEach(event -> events.append(event));
        }
        return transaction.isCommitted() ? decisions.end() : 0;
    }

    /// Simulates another client's open transaction, which blocks readers until it ends.
    public void holdReaders(long nanos) {
        Transaction strange = new Transaction();
        decisions.ended(strange);
        scheduler.after(nanos, () -> abort(strange));
    }

    private void abort(@Nullable Transaction transaction) {
        if (transaction != null && !transaction.isOver()) {
            transaction.abort();
            decisions.ended(transaction);
        }
    }
}
