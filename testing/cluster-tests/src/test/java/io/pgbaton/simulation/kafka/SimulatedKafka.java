package io.pgbaton.simulation.kafka;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.json.Placement;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.Report;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.credentials.signing.KafkaClock;
import io.pgbaton.simulation.runtime.Scheduler;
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
public final class SimulatedKafka {

    public static final String ADDRESS = "bus";

    private static final Placement PLACEMENT = new Placement(24);
    private static final int COPIED = 50;
    private static final long TRANSACTION_TIMEOUT = 15_000_000_000L;

    /// The broker's clock at the start of the simulation, in epoch milliseconds.
    private static final long START_MILLIS = 1_800_000_000_000L;

    private final Scheduler scheduler;
    private final Consumer<String> trace;
    private final InstantSource clock;
    private final SimulatedTopic<Report> heartbeats;
    private final SimulatedTopic<Decision> decisions;
    private final SimulatedTopic<Request> requests;
    private final SimulatedTopic<ClusterEvent> events;
    private final List<Consumer<Report>> overtaking = new ArrayList<>();
    private final ClusterId cluster;
    private final Options options;
    private boolean up = true;
    private int epoch;
    private @Nullable Transaction open;

    /// If `fences` is false, an older holder of the transactional ID can keep writing. If `acceptsAll` is true,
    /// readers do not check signatures.
    public record Options(boolean fences, boolean acceptsAll) {}

    /// `trace` receives each view that a service writes and each event that it commits.
    public SimulatedKafka(Scheduler scheduler, ClusterId cluster, Options options, Consumer<String> trace) {
        this.trace = trace;
        this.cluster = cluster;
        this.scheduler = scheduler;
        this.options = options;
        this.clock = () -> Instant.ofEpochMilli(START_MILLIS + scheduler.now() / 1_000_000);
        this.heartbeats = new SimulatedTopic<>(Topic.HEARTBEATS, cluster, clock);
        this.decisions = new SimulatedTopic<>(Topic.DECISIONS, cluster, clock);
        this.requests = new SimulatedTopic<>(Topic.REQUESTS, cluster, clock);
        this.events = new SimulatedTopic<>(Topic.EVENTS, cluster, clock);
    }

    /// Returns a filter for one reader.
    public SignatureFilter signatureFilter(SimulatedTopic<?> topic) {
        return new SignatureFilter(topic.topic(), new KafkaClock(clock), options.acceptsAll());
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
    public Runnable misplacedCopier(boolean everywhere) {
        Runnable reports = misplacedCopier(heartbeats, Report.class, everywhere);
        Runnable decided = misplacedCopier(decisions, Decision.class, everywhere);
        return () -> {
            reports.run();
            decided.run();
        };
    }

    private <R> Runnable misplacedCopier(SimulatedTopic<R> topic, Class<R> type, boolean everywhere) {
        List<R> accepted = topic.from(Math.max(0, topic.end() - COPIED), COPIED).records().stream()
                .filter(record -> everywhere || isAcceptedWhenMisplaced(record, type))
                .toList();
        return () -> accepted.forEach(topic::append);
    }

    /// Applies the production check that every reader uses.
    private <R> boolean isAcceptedWhenMisplaced(R record, Class<R> type) {
        byte[] key = cluster.name().getBytes(StandardCharsets.UTF_8);
        byte[] another = "another".getBytes(StandardCharsets.UTF_8);
        byte[] body = JsonCodec.write(record);
        return Stream.of(
                        PLACEMENT.read(key, PLACEMENT.partitionOf(key) + 1, body, type),
                        PLACEMENT.read(another, PLACEMENT.partitionOf(another), body, type),
                        PLACEMENT.read(null, PLACEMENT.partitionOf(key), body, type))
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
        if (options.fences()) {
            abort(open);
        }
        return ++epoch;
    }

    public boolean isFenced(int holder) {
        return options.fences() && holder != epoch;
    }

    /// Appends in a new transaction, or returns null if the producer is fenced. The broker aborts it after a
    /// timeout.
    public @Nullable Transaction begin(int holder, List<Decision> written) {
        if (isFenced(holder)) {
            return null;
        }
        abort(options.fences() ? open : null);
        Transaction begun = new Transaction();
        open = begun;
        for (Decision decision : written) {
            decisions.append(decision, begun);
            if (decision instanceof Decision.ViewChanged changed) {
                trace.accept("writes view " + changed.view().version() + ", " + changed.reason() + ": "
                        + changed.explanation());
            }
        }
        scheduler.after(TRANSACTION_TIMEOUT, () -> abort(begun));
        return begun;
    }

    /// Returns the offset after the transaction, or zero if it was already aborted.
    public int commit(Transaction transaction, List<ClusterEvent> published) {
        if (!transaction.isOver()) {
            transaction.commit();
            decisions.ended(transaction);
            published.forEach(event -> events.append(event));
            published.forEach(event -> trace.accept("emits: " + event.outcome().details()));
        }
        return transaction.isCommitted() ? decisions.size() : 0;
    }

    /// Simulates another client's open transaction, which blocks readers until it ends.
    public void holdReaders(long nanos) {
        Transaction foreign = new Transaction();
        decisions.ended(foreign);
        scheduler.after(nanos, () -> abort(foreign));
    }

    private void abort(@Nullable Transaction transaction) {
        if (transaction != null && !transaction.isOver()) {
            transaction.abort();
            decisions.ended(transaction);
        }
    }
}
